import { keepDigits } from '../../../formats/index.ts';
import { scanEntries } from '../documents/entries.ts';
import { readDocument } from '../documents/read-document.ts';
import { splitDocuments, startsWithJson } from '../documents/split.ts';
import { applyEdits } from '../problem.ts';
import { layOutDocument } from './lay-out-document.ts';

/**
 * Format Document. It changes only white space. A file with a syntax error, a template and JSON stay as they are, and so
 * does a document for which kubectl's reader would give another value afterwards.
 */
export function formatFile(text: string, isInChart: boolean): string {
  if (text.startsWith('\ufeff') && text[1] !== '\ufeff') return `\ufeff${formatFile(text.slice(1), isInChart)}`;
  // A template can be valid YAML, and still count its spaces: {{ .Files.Get "a" | indent 4 }}.
  if (startsWithJson(text) || (text.includes('{{') && (isInChart || /\bn?indent \d/.test(text)))) return text;
  const chunks = splitDocuments(text);
  const values = chunks.map((chunk) => valueAsJson(chunk.text));
  if (values.includes(undefined)) return text;
  const style = { listIndent: listIndentOf(text), lineBreak: text.includes('\r\n') ? '\r\n' : '\n' };
  const edits = chunks.flatMap((chunk, index) => {
    const newText = layOutDocument(chunk.text, style);
    return newText !== chunk.text && valueAsJson(newText) === values[index] ? [{ range: chunk, newText }] : [];
  });
  return applyEdits(text, edits);
}

/** Undefined for a document with a syntax error. */
function valueAsJson(text: string): string | undefined {
  const read = readDocument(text, keepDigits);
  if ('error' in read) return undefined;
  return JSON.stringify(read.value, (_, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value));
}

/** kubectl puts a list at the column of its key, and many people indent it. The file's majority decides. */
function listIndentOf(text: string): number {
  const entries = scanEntries(text);
  let votes = 0;
  for (const [index, { key, value, column }] of entries.entries()) {
    const next = entries[index + 1];
    if (key !== undefined && value === '' && next !== undefined && next.key === undefined && next.column >= column)
      votes += next.column > column ? 1 : -1;
  }
  return votes < 0 ? 0 : 2;
}
