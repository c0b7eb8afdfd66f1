import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  Pair,
  type Scalar,
  type YAMLError,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import type { TextEdit } from '../problem.ts';
import { type ManifestDocument, parseManifestDocument, withTree } from './document.ts';
import { lineEndOf, lineStartOf } from './lines.ts';
import { keyText } from './nodes.ts';
import { parseYaml } from './parse-yaml.ts';

/** Shorter documents are parsed as a whole, which is quick enough. */
const charactersMin = 8 * 1024;

/**
 * The document after an edit. In a long document, only the field around the edit is parsed again. The result takes over
 * the tree of the old document, which must not be used any more. The tree is the same as if everything had been parsed,
 * except for a field that YAML cannot read: while somebody types, most keys leave such a field.
 */
export function editDocument(document: ManifestDocument, { range, newText }: TextEdit): ManifestDocument {
  const text = document.text.slice(0, range.start) + newText + document.text.slice(range.end);
  const by = newText.length - (range.end - range.start);
  const lines = text.slice(lineStartOf(text, range.start), lineEndOf(text, range.end + by));
  const endsDocument = /^(\.\.\.|---|%)/m.test(lines);
  const { unread } = document;
  const hasOtherErrors = unread === undefined && document.yaml.errors.length > 0;
  if (text.length < charactersMin || endsDocument || hasOtherErrors || document.hasAnchors)
    return parseManifestDocument(text);
  const steps = stepsTo(document, range);
  for (let depth = steps.length - 1; depth >= 0; depth--) {
    const step = steps[depth];
    if (step === undefined || !isMap(step.node) || step.end - step.start > text.length / 2) continue;
    if (unread !== undefined && (unread.start < step.start || unread.end > step.end)) continue;
    const parsed = parseFields(text, step.start, step.end + by);
    if (parsed === undefined || repeatsKey(step.node, step.index, parsed.fields)) continue;
    const edited = withTree(document, text, replaceFields(steps.slice(0, depth + 1), parsed.fields, by), parsed.errors);
    return parsed.errors.length === 0 ? edited : { ...edited, unread: { start: step.start, end: step.end + by } };
  }
  return parseManifestDocument(text);
}

/** One level on the way to an edit: the item of a map or list that contains it, with the item's place in the text. */
interface Step {
  readonly node: YAMLMap | YAMLSeq;
  readonly index: number;
  readonly start: number;
  readonly end: number;
}

function stepsTo({ text, yaml }: ManifestDocument, range: TextEdit['range']): readonly Step[] {
  const steps: Step[] = [];
  let node = yaml.contents as Node | null;
  let end = text.length;
  while ((isMap(node) || isSeq(node)) && node.flow !== true) {
    const { items } = node;
    const index = lastFrom(items, range.start);
    const start = startOf(items[index]);
    if (start === undefined || start > range.start) break;
    const next = startOf(items[index + 1]);
    if (next !== undefined) end = lineStartOf(text, next);
    if (range.end >= end && end < text.length) break; // the edit also changes the next item's line
    steps.push({ node, index, start, end });
    const item = items[index];
    node = (isMap(node) ? (item as Pair).value : item) as Node | null;
  }
  return steps;
}

/**
 * Parses the fields of a map between two offsets, with their indentation. Undefined if they can't stand alone. With
 * errors, the first field stands for all, so that the next edit parses them together again.
 */
function parseFields(
  text: string,
  start: number,
  end: number,
): { readonly fields: readonly Pair[]; readonly errors: readonly YAMLError[] } | undefined {
  const column = start - lineStartOf(text, start);
  const lines = ' '.repeat(column) + text.slice(start, end);
  // A line further left belongs to a map above. The parser would take it for another document, and drop it.
  if (column > 0 && new RegExp(`^ {0,${column - 1}}[^ #\\r\\n]`, 'm').test(lines)) return undefined;
  if (/[^ -]/.test(text.slice(start - column, start))) return undefined; // e.g. the ? of a long key
  const { contents, errors } = parseYaml(lines);
  if (!isMap(contents) || contents.flow === true || startOf(contents.items[0]) !== column) return undefined;
  if (errors.some(({ code }) => code === 'DUPLICATE_KEY')) return undefined; // its fix needs both fields
  if (errors.length > 0 && column === 0) return undefined; // it may hide apiVersion and kind
  const fields = errors.length > 0 ? contents.items.slice(0, 1) : contents.items;
  if (fields.some((pair) => !isScalar(pair.key) || pair.key.value === null)) return undefined;
  const by = start - column;
  for (const error of errors) error.pos = [error.pos[0] + by, error.pos[1] + by];
  if (hasAnchors(contents)) return undefined;
  for (const pair of fields) shiftItem(pair, by);
  return { fields, errors };
}

function repeatsKey(map: YAMLMap, index: number, fields: readonly Pair[]): boolean {
  const added = new Set(fields.map(keyText));
  added.delete(keyText(map.items[index]));
  return added.size > 0 && map.items.some((pair) => added.has(keyText(pair)));
}

/**
 * Replaces the field at the end of the steps. Maps and lists that contain it are replaced too, so that nobody takes
 * them for unchanged. What stands behind it moves.
 */
function replaceFields(steps: readonly Step[], fields: readonly Pair[], by: number): Node {
  let result: Node | undefined;
  for (const { node, index } of steps.toReversed()) {
    for (let after = index + 1; by !== 0 && after < node.items.length; after++) {
      shiftItem(node.items[after], by);
    }
    const old = node.items[index];
    const items = node.items as unknown[];
    if (result === undefined) items.splice(index, 1, ...fields);
    else items[index] = isMap(node) ? new Pair((old as Pair).key, result) : result;
    const copy = isMap(node) ? new YAMLMap() : new YAMLSeq();
    copy.items = items as never[];
    const others = result === undefined ? besidesText.get(node)?.filter((pair) => pair !== old) : undefined;
    if (others?.length === 0) besidesText.set(copy, fields.filter(hasNoText));
    const [start = 0, valueEnd = 0, nodeEnd = 0] = node.range ?? [];
    copy.range = [start, valueEnd + by, nodeEnd + by];
    result = copy;
  }
  return result as Node;
}

/** How far the items of a map or list still have to move. */
const behind = Symbol('behind');
type Movable = Pick<Node, 'range'> & { items?: unknown[]; [behind]?: number };

/** Moves a field or a node. What a map or list contains moves only when somebody reads it. */
function shiftItem(item: unknown, by: number): void {
  if (item instanceof Pair) {
    shiftItem(item.key, by);
    return shiftItem(item.value, by);
  }
  const node = item as Movable | null;
  if (!node?.range) return;
  node.range[0] += by;
  node.range[1] += by;
  node.range[2] += by;
  if (node[behind] !== undefined) node[behind] += by;
  else if (node.items !== undefined) shiftLater(node, node.items, by);
}

function shiftLater(node: Movable, items: readonly unknown[], by: number): void {
  node[behind] = by;
  const get = () => {
    if (node[behind]) for (const item of items) shiftItem(item, node[behind]);
    node[behind] = 0;
    return items;
  };
  Object.defineProperty(node, 'items', { get });
}

function hasAnchors(item: unknown): boolean {
  if (item instanceof Pair) return hasAnchors(item.key) || hasAnchors(item.value);
  if (!isNode(item)) return false;
  return isAlias(item) || item.anchor !== undefined || (!isScalar(item) && item.items.some(hasAnchors));
}

const besidesText = new WeakMap<object, readonly Pair[]>();
const hasNoText = ({ value }: Pair) => typeof (value as Scalar | null)?.value !== 'string';

/** The fields of a map whose values are not strings. A ConfigMap may have many thousands, so edits keep this up to date. */
export function fieldsBesidesText(map: YAMLMap): readonly Pair[] {
  const fields = besidesText.get(map) ?? map.items.filter(hasNoText);
  besidesText.set(map, fields);
  return fields;
}

/** The last item that starts at an offset or before it. */
function lastFrom(items: readonly unknown[], offset: number): number {
  let low = 0;
  let high = items.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((startOf(items[middle]) ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

function startOf(item: unknown): number | undefined {
  const node = item instanceof Pair ? item.key : item;
  return (node as Node | null | undefined)?.range?.[0];
}
