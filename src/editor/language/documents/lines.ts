import type { TextEdit, TextRange } from '../problem.ts';

/** A field or list item with everything below it, as whole lines. */
export interface Block extends TextRange {
  /** The column of its first character. */
  readonly column: number;
}

export const lineStartOf = (text: string, offset: number): number =>
  offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;

/** The offset after a line's last character, without its line break. */
export function lineEndOf(text: string, offset: number): number {
  const end = text.indexOf('\n', offset);
  return end < 0 ? text.length : end;
}

/** The first line from an offset on that has more than spaces and comments. */
export function contentLineFrom(text: string, offset: number): number | undefined {
  for (let start = lineStartOf(text, offset); start < text.length; start = lineEndOf(text, start) + 1)
    if (/^[ \t]*[^\s#]/.test(text.slice(start, lineEndOf(text, start)))) return start;
  return undefined;
}

/** One line of a text. Its range leaves out the blanks at both ends. */
export interface Line extends TextRange {
  readonly content: string;
  readonly lineStart: number;
  /** The start of the next line, or the end of the text. */
  readonly next: number;
}

/** The lines of a text that are not blank. */
export function* linesOf(text: string): Generator<Line> {
  for (let lineStart = 0; lineStart < text.length;) {
    const next = Math.min(text.length, lineEndOf(text, lineStart) + 1);
    const rest = text.slice(lineStart, next).trimStart();
    const [start, content] = [next - rest.length, rest.trimEnd()];
    if (content !== '') yield { start, end: start + content.length, content, lineStart, next };
    lineStart = next;
  }
}

/** The first line of a document that is more than a comment or a mark of its start or end. */
export function firstContentOf(text: string): Line | undefined {
  for (const line of linesOf(text)) if (!/^(?:(?:---|\.\.\.)\s*)?(?:#|$)/.test(line.content)) return line;
  return undefined;
}

/**
 * The block that starts on an offset's line. It only looks at the indentation, so it also works in a text that is not
 * valid YAML.
 */
export function blockAt(text: string, offset: number): Block {
  const start = lineStartOf(text, offset);
  const first = text.slice(start, lineEndOf(text, start)).trimEnd();
  const column = indentOf(first);
  const ownsItems = /^\s*[^\s-][^#]*:\s*(#.*)?$/.test(first); // its list may have the same indentation
  let end = Math.min(text.length, lineEndOf(text, start) + 1);
  // At the end of a text without a last line break, contentLineFrom finds the last line again.
  while (end < text.length) {
    const next = contentLineFrom(text, end);
    if (next === undefined) break;
    const line = text.slice(next, lineEndOf(text, next));
    const isBelow = indentOf(line) > column || (ownsItems && indentOf(line) === column && /^\s*-(\s|$)/.test(line));
    if (!isBelow) break;
    end = Math.min(text.length, lineEndOf(text, next) + 1);
  }
  return { start, end, column };
}

/** The edits that could mend a block's indentation, for each place above that it could belong to, nearest first. */
export function reindentations(text: string, offset: number): readonly TextEdit[] {
  const block = blockAt(text, offset);
  const body = text.slice(block.start, block.end);
  const firstEnd = body.indexOf('\n') + 1;
  const moved = (column: number, lines: string) =>
    lines.replace(/^[ \t]*(?=\S)/gm, (indent) => ' '.repeat(Math.max(0, indent.length + column - block.column)));
  return openColumns(text, block.start)
    .filter((column) => column !== block.column)
    .sort((a, b) => Math.abs(a - block.column) - Math.abs(b - block.column))
    .flatMap((column) => {
      const whole = { range: { start: block.start, end: block.end }, newText: moved(column, body) };
      if (firstEnd === 0 || firstEnd === body.length) return [whole];
      const firstLine = { start: block.start, end: block.start + firstEnd };
      const alone = { range: firstLine, newText: moved(column, body.slice(0, firstEnd)) };
      // the usual two spaces below the first line show if the lines below are right already
      const below = indentOf(body.slice(firstEnd));
      return Math.abs(below - column - 2) < Math.abs(below - block.column - 2) ? [alone, whole] : [whole, alone];
    });
}

/** The columns at which a line can start without breaking the lines above it. */
function openColumns(text: string, lineStart: number): readonly number[] {
  const columns = new Set<number>();
  let least = Number.POSITIVE_INFINITY;
  for (let end = lineStart - 1; end > 0 && least > 0; end = lineStartOf(text, end) - 1) {
    const line = text.slice(lineStartOf(text, end), end).replace(/\r$/, '');
    if (/^\s*(#|$)/.test(line)) continue;
    const dashes = /^ *(- +)*/.exec(line)?.[0] ?? '';
    if (columns.size === 0 && /(:|\s[|>][-+]?)\s*(#.*)?$/.test(line)) columns.add(dashes.length + 2);
    for (const column of [dashes.length, indentOf(line)]) {
      if (column >= least) continue;
      columns.add(column);
      least = column;
    }
  }
  return [...columns];
}

/** The number of spaces and tabs at the start of a line. */
export const indentOf = (line: string): number => /^[ \t]*/.exec(line)?.[0].length ?? 0;
