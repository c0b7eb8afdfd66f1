import type { PlacedDocument } from './document.ts';
import { editDocument } from './reparse-document.ts';
import { lineEndOf, lineStartOf } from './lines.ts';
import { startsWithJson } from './split.ts';
import type { TextEdit } from '../problem.ts';

/**
 * The documents of a file after an edit. Only one document is read again. Undefined if the edit may change how the file
 * is split; then the whole text must be read.
 */
export function editFile(documents: readonly PlacedDocument[], edit: TextEdit): readonly PlacedDocument[] | undefined {
  const { range, newText } = edit;
  const index = documents.findIndex((placed) => range.start >= placed.start && range.end <= placed.end);
  const placed = documents[index];
  if (placed === undefined) return undefined;
  const isLast = index === documents.length - 1;
  if (range.end === placed.end && !isLast) return undefined; // it touches the line with the three dashes
  const start = range.start - placed.start;
  const end = range.end - placed.start;
  const { text } = placed.document;
  const first = lineStartOf(text, start);
  const lines = text.slice(first, start) + newText + text.slice(end, lineEndOf(text, end));
  if (/^\ufeff?---/m.test(lines) || /^\ufeff?---/m.test(text.slice(first, lineEndOf(text, end)))) return undefined;
  // JSON objects follow each other without a line between them, and a kept `---` line may no longer be kept.
  const mayBeJson = index === 0 && (startsWithJson(text) || startsWithJson(lines));
  if (mayBeJson || documents[index - 1]?.end === placed.start) return undefined;
  const by = newText.length - (range.end - range.start);
  const document = editDocument(placed.document, { range: { start, end }, newText });
  return documents.map((other, at) =>
    at < index || (at > index && by === 0)
      ? other
      : at === index
        ? { start: placed.start, end: placed.end + by, document }
        : { ...other, start: other.start + by, end: other.end + by },
  );
}
