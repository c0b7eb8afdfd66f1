import { isMap, isScalar, isSeq, type Node, type Scalar } from 'yaml';
import type { FieldChange } from '../../../kubernetes/health/index.ts';
import { pairOf } from '../documents/nodes.ts';
import { parseYaml } from '../documents/parse-yaml.ts';
import { stringifyObject } from '../documents/stringify.ts';
import { applyEdits, type TextEdit } from '../problem.ts';
import { type FieldLines, fillField, insertField, removeField, replaceField, replaceValue } from './field-edits.ts';
import { withLineEndsOf } from './line-ends.ts';

/**
 * Changes fields in the text of one document. Comments and the layout of everything else stay as they are. A change
 * whose parents are of another type than its path says is left out.
 */
export function changeFields(text: string, changes: readonly FieldChange[]): string {
  return changes.reduce((before, { path, value }) => {
    const edit = editFor(before, parseYaml(before).contents, path, value);
    return edit === undefined ? before : applyEdits(before, [withLineEndsOf(before, edit)]);
  }, text);
}

function editFor(
  text: string,
  node: Node | null,
  [key, ...rest]: readonly (string | number)[],
  value: unknown,
): TextEdit | undefined {
  if (isSeq(node)) {
    const item = typeof key === 'number' ? (node.items[key] as Node | undefined) : undefined;
    return item === undefined ? undefined : editFor(text, item, rest, value);
  }
  if (!isMap(node) || typeof key !== 'string') return undefined;
  const pair = pairOf(node, key);
  if (pair === undefined) {
    const last = node.items.at(-1)?.key as Scalar | undefined;
    const lines = linesOf(key, nested(rest, value));
    return value === undefined
      ? undefined
      : insertField(text, node, lines, last === undefined ? undefined : String(last.value));
  }
  const old = pair.value as Node | null;
  if (rest.length > 0) {
    if (old !== null && !(isScalar(old) && old.value === null)) return editFor(text, old, rest, value);
    const [next = '', ...below] = rest;
    return value === undefined ? undefined : fillField(text, pair.key as Scalar, linesOf(next, nested(below, value)));
  }
  if (value === undefined) return removeField(text, pair.key as Scalar);
  if (isScalar(old) && old.value !== null && typeof value !== 'object') return replaceValue(old, asText(value, old));
  return replaceField(text, pair, linesOf(key, value));
}

/** A value below a path of fields that do not exist yet. */
const nested = (path: readonly (string | number)[], value: unknown): unknown =>
  path.reduceRight((inner, key) => ({ [key]: inner }), value);

function linesOf(key: string | number, value: unknown): FieldLines {
  const [first = '', ...below] = stringifyObject({ [key]: value })
    .trimEnd()
    .split('\n');
  return [first, ...below];
}

/** A string keeps its quotes. */
function asText(value: unknown, old: Scalar): string {
  if (typeof value === 'string' && old.type === 'QUOTE_DOUBLE') return JSON.stringify(value);
  if (typeof value === 'string' && old.type === 'QUOTE_SINGLE') return `'${value.replaceAll("'", "''")}'`;
  return stringifyObject(value).trimEnd();
}
