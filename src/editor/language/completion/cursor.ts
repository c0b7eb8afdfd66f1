import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { type ManifestDocument, type ManifestHeader, parseManifestDocument } from '../documents/document.ts';
import { lineEndOf } from '../documents/lines.ts';
import { keyText } from '../documents/nodes.ts';
import type { TextRange } from '../problem.ts';
import { flowContextOf } from './flow-context.ts';

/** The place in a document where the user writes. */
export interface Cursor {
  readonly position: 'key' | 'value';
  /** The path from the root to the map that gets the key, or to the value. */
  readonly path: readonly (string | number)[];
  /** The other keys of the same map. */
  readonly siblings: ReadonlySet<string>;
  /** The text that a suggestion replaces. */
  readonly replace: TextRange;
  /** True if a `:` follows already. A key is then written without one. */
  readonly hasColon: boolean;
  /** In a list item that has only its dash: how far the key stands from the line's indentation. Otherwise 0. */
  readonly dashWidth: number;
  /** True inside `{ }` or `[ ]`. */
  readonly isInFlow?: true;
  /** The quote that opens the word under the cursor, or an empty string. */
  readonly quote: string;
  readonly header: Pick<ManifestHeader, 'apiVersion' | 'kind'>;
  /** True if the document has no other text. */
  readonly documentIsEmpty: boolean;
  /** The document with a placeholder in place of the word under the cursor. */
  readonly document: ManifestDocument;
}

/** Replaces the word under the cursor while the document is parsed. No manifest contains this word. */
const placeholder = 'drydockCursorPlaceholder';
/** How far from the cursor the ends of a word in brackets are searched. */
const wordLengthMax = 300;

/** True for the word that stands at the cursor in `Cursor.document`. */
export const isCursorPlaceholder = (word: unknown): boolean => word === placeholder;

/**
 * Finds the place in the document tree for an offset, even if the document is only half written. It replaces the word
 * under the cursor by a placeholder, parses the document, and looks for the placeholder. Returns undefined inside
 * comments and block scalars.
 */
export function findCursor(text: string, offset: number): Cursor | undefined {
  const inFlow = findInFlow(text, offset);
  if (inFlow !== undefined) return inFlow;
  const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
  const before = text.slice(lineStart, offset);
  const after = text.slice(offset, lineEndOf(text, offset)).replace(/\r$/, '');

  const key = /^(\s*(?:-\s+)*)([\w./-]*)$/.exec(before);
  if (key !== null) {
    const start = lineStart + (key[1] ?? '').length;
    const rest = /^([\w./-]*)(\s*:(?=\s|$))?/.exec(after);
    const end = offset + (rest?.[1] ?? '').length;
    const hasColon = rest?.[2] !== undefined;
    if (!hasColon && after.slice((rest?.[1] ?? '').length).trim() !== '') return undefined;
    const probe = `${text.slice(0, start)}${placeholder}${hasColon ? '' : ': '}${text.slice(end)}`;
    return lookUp(text, probe, {
      position: 'key',
      replace: { start, end },
      hasColon,
      dashWidth: (key[1] ?? '').trimStart().length,
    });
  }
  const value =
    /^(\s*(?:-\s+)*["']?[\w./-]+["']?\s*:\s+)(["']?[^#"'{}[\]]*)$/.exec(before) ??
    /^(\s*-\s+)["'][\w./*-]*$/.exec(before);
  if (value !== null) {
    const start = lineStart + (value[1] ?? '').length;
    const end = offset + (/^[^#\r\n]*/.exec(after)?.[0] ?? '').trimEnd().length;
    return lookUp(text, `${text.slice(0, start)}${placeholder}${text.slice(end)}`, {
      position: 'value',
      replace: { start, end },
      hasColon: false,
      dashWidth: 0,
    });
  }
  return undefined;
}

/** A key or a value inside `{ }` or `[ ]`. Neither its quote nor the brackets have to be closed yet. */
function findInFlow(text: string, offset: number): Cursor | undefined {
  const typed = /["']?[\w./*:@-]*$/.exec(text.slice(Math.max(0, offset - wordLengthMax), offset))?.[0] ?? '';
  const after = text.slice(offset, offset + wordLengthMax);
  const rest = (typed === '' ? /^["']?(?::?[\w./*@-])*["']?/ : /^(?::?[\w./*@-])*["']?/).exec(after)?.[0] ?? '';
  const replace = { start: offset - typed.length, end: offset + rest.length };
  const head = text.slice(0, replace.start) + placeholder;
  const tail = text.slice(replace.end);
  const flow = /[{[]/.test(head) ? flowContextOf(head + tail, placeholder) : undefined;
  if (flow === undefined) return undefined;

  const { position, missingBrackets } = flow;
  const hasColon = position === 'key' && /^ *:/.test(tail);
  const colon = position === 'key' && !hasColon ? ': ' : '';
  const comma = /^\s*[:,}\]]/.test(tail) ? '' : ',';
  const probe = head + colon + comma + tail.replace(/(?= #)|$/m, missingBrackets);
  return lookUp(text, probe, { position, replace, hasColon, dashWidth: 0, isInFlow: true });
}

function lookUp(
  text: string,
  probe: string,
  known: Pick<Cursor, 'position' | 'replace' | 'hasColon' | 'dashWidth' | 'isInFlow'>,
): Cursor | undefined {
  const document = parseManifestDocument(probe);
  const root = document.yaml.contents;
  if (!isMap(root)) return undefined;
  const found = find(root, []);
  if (found === undefined) return undefined;
  const keys = root.items.map(keyText);
  // the value that the user is just writing does not count yet
  const written = (value: string | undefined) => (value === placeholder ? undefined : value);
  return {
    ...known,
    ...found,
    document,
    quote: /^["']/.exec(text.slice(known.replace.start, known.replace.end))?.[0] ?? '',
    header: { apiVersion: written(document.header.apiVersion), kind: written(document.header.kind) },
    documentIsEmpty: found.path.length === 0 && known.position === 'key' && keys.every((key) => key === placeholder),
  };
}

interface Found {
  readonly path: readonly (string | number)[];
  readonly siblings: ReadonlySet<string>;
}

function find(node: Node | null, path: readonly (string | number)[]): Found | undefined {
  if (isMap(node)) {
    const keys = node.items.map(keyText);
    for (const [index, pair] of node.items.entries()) {
      const key = keys[index] ?? '';
      const value = pair.value as Node | null;
      if (key === placeholder) return { path, siblings: new Set(keys.toSpliced(index, 1)) };
      if (isScalar(value) && value.value === placeholder)
        return { path: [...path, key], siblings: new Set(keys.toSpliced(index, 1)) };
      const below = find(value, [...path, key]);
      if (below !== undefined) return below;
    }
  } else if (isSeq(node)) {
    for (const [index, item] of node.items.entries()) {
      if (isScalar(item) && item.value === placeholder) return { path: [...path, index], siblings: new Set() };
      const below = find(item as Node, [...path, index]);
      if (below !== undefined) return below;
    }
  }
  return undefined;
}
