import type { ReadOptions, WrittenNode } from './parser.ts';
import { createParser } from './read-yaml.ts';
import type { YamlValue } from './values.ts';
import type { Mark } from './yaml-error.ts';

/** A position as an editor counts it: lines and UTF-16 columns from 1, without a byte order mark. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
  /** The index in the text as it was given. */
  readonly offset: number;
}

/** The characters from `start` up to `end`. */
export interface TextExtent {
  readonly start: TextPosition;
  readonly end: TextPosition;
}

/**
 * Where a field is written. Its own position is the first character of a scalar. For any other value, it is the key, or
 * else where the value begins. An alias or a merge key leads to the place of the anchor.
 */
export interface YamlField extends TextPosition {
  readonly key: TextPosition | undefined;
  /** With its quotes, or the header of its block, and without a tag or an anchor. Undefined for an empty value. */
  readonly scalar: TextExtent | undefined;
  /** The first alias on the way to the field. If there is one, an edit of the field changes other fields too. */
  readonly alias: TextPosition | undefined;
}

/** A document that knows where its fields are written. */
export interface LocatedYaml {
  readonly value: YamlValue;
  /** Undefined if the document has no such field. The empty path gives the start of the document's value. */
  fieldAt(path: readonly (string | number)[]): YamlField | undefined;
}

/** Reads the first document of a text as `readYaml` does, with the places of its fields. Throws a YamlError. */
export function locateYaml(text: string, options: ReadOptions = {}): LocatedYaml {
  return locateYamlPart(text, 0, positionFinder(text), options);
}

/** Locates a document that begins at `start` of a longer text. positionOf: of that text. */
export function locateYamlPart(
  part: string,
  start: number,
  positionOf: (offset: number) => TextPosition,
  options: ReadOptions,
): LocatedYaml {
  const parser = createParser(part, { ...options, locates: true });
  const value = parser.readDocument() ?? null;
  const root = parser.lastNode;
  // YAML has more line breaks than an editor has.
  const lineStarts = lineStartsOf(part, /\r\n?|[\n\x85\u2028\u2029]/g);
  const offsetOf = ({ line, column }: Mark): number => (lineStarts[line] ?? part.length) + column;
  const locate = (mark: Mark | undefined) => mark && positionOf(start + offsetOf(mark));

  function extentOf(node: WrittenNode): TextExtent | undefined {
    if (node.start === undefined || node.end === undefined) return undefined;
    const from = offsetOf(node.start);
    const { length } = part.slice(from, offsetOf(node.end)).replace(/(?<![ \t\r\n])[ \t\r\n]+$/, '');
    return { start: positionOf(start + from), end: positionOf(start + from + length) };
  }

  function fieldAt(path: readonly (string | number)[]): YamlField | undefined {
    let node = root;
    let alias: Mark | undefined;
    for (const step of path) {
      node = node?.children?.get(String(step));
      alias ??= node?.alias;
    }
    if (node === undefined) return undefined;
    const scalar = extentOf(node);
    const key = locate(node.key);
    const position = scalar?.start ?? key ?? locate(node.start);
    return position && { ...position, key, scalar, alias: locate(alias) };
  }
  return { value, fieldAt };
}

/** Makes a function that gives the position of an offset in a text. */
export function positionFinder(text: string): (offset: number) => TextPosition {
  const starts = lineStartsOf(text, /\r\n?|\n/g);
  return (offset) => {
    let low = 0;
    for (let high = starts.length; high - low > 1;) {
      const middle = (low + high) >> 1;
      if ((starts[middle] as number) <= offset) low = middle;
      else high = middle;
    }
    return { line: low + 1, column: offset - (starts[low] as number) + 1, offset };
  };
}

function lineStartsOf(text: string, breaks: RegExp): readonly number[] {
  const first = text.startsWith('\ufeff') ? 1 : 0;
  return [first, ...Array.from(text.matchAll(breaks), (found) => found.index + found[0].length)];
}
