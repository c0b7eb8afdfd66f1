import { isYamlMap } from '../../formats/index.ts';
import { type Entry, isBelow, scanEntries } from './documents/entries.ts';
import { readDocument } from './documents/read-document.ts';
import { splitDocuments } from './documents/split.ts';

/**
 * One row of the outline. It is below the nearest row before it with a smaller depth. Rows are tuples because a long
 * file has tens of thousands, which go from one process to another after each edit.
 */
export type SymbolRow = [
  depth: number,
  kind: 'manifest' | 'map' | 'list' | 'value',
  name: string,
  detail: string,
  start: number,
  nameEnd: number,
  end: number,
];

/** The outline of one document. The offsets of its rows count from `offset`. */
export interface DocumentRows {
  readonly offset: number;
  readonly rows: readonly SymbolRow[];
}

/** The rows of each document in the last outline, by the document's text. */
export interface SymbolCache {
  documents?: ReadonlyMap<string, readonly SymbolRow[]>;
}

interface Branch {
  readonly entry: Entry;
  readonly children: Branch[];
  end: number;
}

const depthMax = 64;
const nameLengthMax = 80;
/** The fields that tell the items of a list apart, the best first. */
const namingKeys = ['name', 'host', 'path', 'key', 'type', 'port', 'containerPort'];

/**
 * The outline of a file, also of a half-typed one: each manifest as `Deployment web`, with its fields below it. If there
 * are more than rowsMax rows, the deepest levels are left out.
 */
export function listSymbols(text: string, rowsMax: number, cache: SymbolCache = {}): readonly DocumentRows[] {
  const known = new Map<string, readonly SymbolRow[]>();
  const documents = splitDocuments(text).flatMap((chunk) => {
    const rows = cache.documents?.get(chunk.text) ?? rowsOfDocument(chunk.text);
    known.set(chunk.text, rows);
    return rows.length === 0 ? [] : [{ offset: chunk.start, rows }];
  });
  cache.documents = known;
  return upperLevels(documents.slice(0, rowsMax), rowsMax);
}

function rowsOfDocument(source: string): readonly SymbolRow[] {
  // A copy, because cached slices would keep each version of the whole file in memory.
  const text = ` ${source}`.slice(1);
  const fields = growBranches(text);
  if (fields[0] === undefined) return [];
  const name = shortened(manifestName(fields) || fields[0].entry.key?.trim() || '-');
  const namespace = valueIn(childOf(fields, 'metadata')?.children, 'namespace');
  const rows: SymbolRow[] = [[0, 'manifest', name, shortened(namespace), 0, 0, text.length]];
  addRows(fields, 1, rows);
  return rows;
}

function growBranches(text: string): readonly Branch[] {
  const roots: Branch[] = [];
  const open: Branch[] = [];
  let above: Entry | undefined;
  /** Ends the branches that `next` is not below. A line with only indentation counts: the cursor is there after Enter. */
  const close = (next: Entry | undefined): void => {
    const end = above?.end ?? 0;
    const gapEnd = next?.lineStart ?? text.length;
    const blanks = gapEnd - end > 2 ? [...text.slice(end, gapEnd).matchAll(/^( +)(?:#.*)?$/gm)] : undefined;
    for (let last = open.at(-1); last !== undefined; last = open.at(-1)) {
      if (next !== undefined && last.entry.value === '' && isBelow(next, last.entry) && open.length < depthMax) return;
      const { column } = last.entry;
      const blank = blanks?.findLast(([, indent = '']) => indent.length > column);
      last.end = blank === undefined ? end : end + blank.index + blank[0].length;
      open.pop();
    }
  };
  for (const entry of scanEntries(text)) {
    close(entry);
    const branch: Branch = { entry, children: [], end: entry.end };
    (open.at(-1)?.children ?? roots).push(branch);
    open.push(branch);
    above = entry;
  }
  close(undefined);
  return roots;
}

function addRows(branches: readonly Branch[], depth: number, rows: SymbolRow[]): void {
  for (const [index, { entry, children, end }] of branches.entries()) {
    const { key, value, lineStart, column, keyEnd } = entry;
    const kind = children[0] === undefined ? 'value' : children[0].entry.key === undefined ? 'list' : 'map';
    const shown = /^[|>]/.test(value) ? '' : value;
    const name =
      key === undefined
        ? nameInBrackets(shown) || unquoted(shown) || itemName(children) || String(index)
        : key.trim() || '""';
    const detail = key === undefined ? '' : shortened(shown);
    rows.push([depth, kind, shortened(name), detail, lineStart + column, keyEnd, end]);
    if (kind !== 'value') addRows(children, depth + 1, rows);
  }
}

function manifestName(fields: readonly Branch[]): string {
  const { children, entry } = childOf(fields, 'metadata') ?? {};
  const name = valueIn(children, 'name') || valueIn(children, 'generateName') || nameInBrackets(entry?.value ?? '');
  return `${valueIn(fields, 'kind')} ${name}`.trim();
}

/** `{name: web}` → `web`. Empty for any other value. */
function nameInBrackets(value: string): string {
  const read = value.startsWith('{') ? readDocument(value) : undefined;
  const name = read !== undefined && 'value' in read && isYamlMap(read.value) ? read.value['name'] : undefined;
  return typeof name === 'string' ? name.trim() : '';
}

function itemName(fields: readonly Branch[]): string {
  const key = namingKeys.find((one) => valueIn(fields, one) !== '');
  if (childOf(fields, 'metadata') !== undefined) return manifestName(fields);
  return key === undefined ? valueIn(fields[0]?.children, 'name') : valueIn(fields, key);
}

function upperLevels(documents: readonly DocumentRows[], rowsMax: number): readonly DocumentRows[] {
  if (documents.reduce((count, { rows }) => count + rows.length, 0) <= rowsMax) return documents;
  const depths = new Uint8Array(documents.flatMap(({ rows }) => rows.map(([depth]) => depth))).sort();
  const firstLeftOut = depths[rowsMax] ?? depthMax;
  return documents.map(({ offset, rows }) => ({ offset, rows: rows.filter(([depth]) => depth < firstLeftOut) }));
}

const childOf = (branches: readonly Branch[] | undefined, key: string): Branch | undefined =>
  branches?.find(({ entry }) => entry.key === key);
const valueIn = (branches: readonly Branch[] | undefined, key: string): string =>
  unquoted(childOf(branches, key)?.entry.value ?? '');
const unquoted = (value: string): string => (/^(["']).*\1$/.test(value) ? value.slice(1, -1) : value).trim();
const shortened = (name: string): string => (name.length > nameLengthMax ? `${name.slice(0, nameLengthMax)}…` : name);
