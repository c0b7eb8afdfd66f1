/** The place of one document in a file, without its `---` line. */
export interface Chunk {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Three dashes with only blanks or a comment after them. In joined files, a byte order mark may come first. */
const separator = /(?<![^\n])\ufeff?---([^\S\n]*)(?:#[^\n]*)?(?:\n|$)/g;
const firstSeparator = new RegExp(`^${separator.source}`);

/**
 * Splits a file into its documents as kubectl does: at its `---` lines, even inside a block scalar, and between JSON
 * objects at its start. So no parser is needed, and an edit changes only one document.
 */
export function splitDocuments(text: string): readonly Chunk[] {
  const chunks: Chunk[] = [];
  let start = 0;
  const cut = (end: number, next: number): void => {
    if (end > start || chunks.length > 0) chunks.push({ start, end, text: text.slice(start, end) });
    start = next;
  };
  if (startsWithJson(text)) for (const next of laterJsonObjects(text)) cut(next, next);
  // A line with a pasted space stays in the next document, where it is marked.
  for (const { 0: line, 1: blanks = '', index } of text.matchAll(separator))
    cut(index, /[^ \t\r]/.test(blanks) ? index : index + line.length);
  chunks.push({ start, end: text.length, text: text.slice(start) });
  return chunks;
}

/** True if kubectl tries to read a file as JSON. */
export const startsWithJson = (text: string): boolean => /^\s*\{/.test(text);

/** A document's text with spaces in place of a `---` line that it has kept. */
export function withoutSeparator(text: string): string {
  return text.replace(firstSeparator, (line) => line.replace(/[^\r\n]/g, ' '));
}

/** The offsets of the objects that follow the first one of a JSON file. */
function* laterJsonObjects(text: string): Generator<number> {
  const gap = /\s*(?=\{)/y;
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '\n' && text.startsWith('---', at + 1)) return;
    if (character === '"') isInString = !isInString;
    else if (isInString) at += character === '\\' && text[at + 1] !== '\n' ? 1 : 0;
    else if (character === '{') depth++;
    else if (character === '}' && --depth === 0) {
      gap.lastIndex = at + 1;
      if (!gap.test(text)) return;
      yield gap.lastIndex;
    }
  }
}
