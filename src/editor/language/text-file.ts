import type { TextRange } from './problem.ts';
import type { LineRange } from './requests.ts';

/** A place in a text as line and UTF-16 column, both from 0. */
export interface Place {
  readonly line: number;
  readonly character: number;
}

/** A text that can convert offsets to lines and back. */
export interface TextFile {
  readonly text: string;
  /** A part of the text. It does not join the pieces of a long one. */
  slice(range: TextRange): string;
  offsetAt(place: Place): number;
  placeAt(offset: number): Place;
  rangeAt(range: TextRange): LineRange;
  /** The text after a change. Without a range, the change replaces the whole text. */
  withChange(change: { readonly range?: LineRange; readonly text: string }): TextFile;
}

/** A changed text stays in pieces until somebody reads it, or there are so many. Joining a long one takes time. */
const piecesMax = 64;

/** Makes a TextFile. It looks for line starts when they are first needed. */
export const createTextFile = (text: string): TextFile => fromPieces([text], text.length);

function fromPieces(given: readonly string[], length: number, knownStarts?: Uint32Array): TextFile {
  let pieces = given.length > piecesMax ? [given.join('')] : given;
  let lineStarts = knownStarts;
  const starts = () => (lineStarts ??= findLineStarts(file.text));
  const slice = (start: number, end: number) => {
    let at = 0;
    return pieces.map((piece) => {
      const first = at;
      at += piece.length;
      return piece.slice(Math.max(0, start - first), Math.max(0, end - first));
    });
  };
  const file: TextFile = {
    get text() {
      if (pieces.length > 1) pieces = [pieces.join('')];
      return pieces[0] ?? '';
    },
    slice: ({ start, end }) => slice(start, end).join(''),
    offsetAt({ line, character }) {
      const lines = starts();
      const start = lines[line];
      if (start === undefined) return line < 0 ? 0 : length;
      return Math.min(start + character, lines[line + 1] ?? length);
    },
    placeAt(offset) {
      const lines = starts();
      let low = 0;
      let high = lines.length - 1;
      while (low < high) {
        const middle = (low + high + 1) >> 1;
        if ((lines[middle] ?? 0) <= offset) low = middle;
        else high = middle - 1;
      }
      return { line: low, character: Math.min(offset, length) - (lines[low] ?? 0) };
    },
    rangeAt: ({ start, end }) => ({ start: file.placeAt(start), end: file.placeAt(end) }),
    withChange(change) {
      if (change.range === undefined) return createTextFile(change.text);
      const start = file.offsetAt(change.range.start);
      const end = file.offsetAt(change.range.end);
      const by = change.text.length - (end - start);
      const lines = starts();
      const before = file.placeAt(start).line + 1;
      const after = file.placeAt(end).line + 1;
      const inserted = findLineStarts(change.text).slice(1);
      const next = new Uint32Array(before + inserted.length + lines.length - after);
      next.set(lines.subarray(0, before));
      for (const [index, at] of inserted.entries()) next[before + index] = at + start;
      for (let from = after, to = before + inserted.length; from < lines.length; from++, to++)
        next[to] = (lines[from] ?? 0) + by;
      return fromPieces([...slice(0, start), change.text, ...slice(end, length)].filter(Boolean), length + by, next);
    },
  };
  return file;
}

function findLineStarts(text: string): Uint32Array {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return Uint32Array.from(starts);
}
