import {
  type Alias,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import type { Fix, Problem, TextRange } from '../problem.ts';

/** The key of a pair as text: the keys of JSON objects are strings, even if YAML reads a number. */
export const keyText = (pair: Pair | undefined): string => (isScalar(pair?.key) ? String(pair.key.value) : '');

/** The pair of a key in a map, or undefined. */
export function pairOf(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find((pair) => isScalar(pair.key) && keyText(pair) === key);
}

/** The node below a map at a path of keys. Undefined if a key is missing, or if something on the way is no map. */
export function valueOf(node: unknown, ...keys: readonly string[]): ParsedNode | undefined {
  let value = node;
  for (const key of keys) value = isMap(value) ? pairOf(value, key)?.value : undefined;
  return (value ?? undefined) as ParsedNode | undefined;
}

/** The plain value at a path of keys, as text. Undefined for null, a map or a list. */
export function textAt(node: unknown, ...keys: readonly string[]): string | undefined {
  const value = valueOf(node, ...keys);
  return isScalar(value) && value.value !== null ? String(value.value) : undefined;
}

/** Like textAt, but only for a string. */
export function stringAt(node: unknown, ...keys: readonly string[]): string | undefined {
  const value = valueOf(node, ...keys);
  return isScalar(value) && typeof value.value === 'string' ? value.value : undefined;
}

/** The maps in the list at a path of keys. */
export function mapsAt(node: unknown, ...keys: readonly string[]): readonly YAMLMap[] {
  const list = valueOf(node, ...keys);
  return isSeq(list) ? list.items.filter((item) => isMap(item)) : [];
}

/** True for `<<`, which takes the fields of another map. */
export const isMergeKey = (key: unknown): boolean => isScalar(key) && key.value === '<<' && key.type === 'PLAIN';

/** The package's own `resolve` walks the whole document for each alias. */
const anchored = new WeakMap<Alias, Node | undefined>();

/** Notes which node an alias names. */
export function linkAlias(alias: Alias, node: Node | undefined): void {
  anchored.set(alias, node);
}

/** The node itself, or the one that an alias names. */
export function resolved(node: unknown): Node | null {
  return ((isAlias(node) ? anchored.get(node) : node) ?? null) as Node | null;
}

/** The pairs of a map, with those that `<<` adds in its place. Nothing for a node that is no map. */
export function mergedPairs(given: unknown, seen = new Set<Node>()): readonly Pair[] {
  const node = resolved(given);
  if (!isMap(node) || seen.has(node)) return [];
  seen.add(node);
  return node.items.flatMap((pair): readonly Pair[] => {
    if (!isMergeKey(pair.key)) return [pair];
    const maps = isSeq(pair.value) ? pair.value.items.toReversed() : [pair.value];
    return maps.flatMap((map) => mergedPairs(map, seen));
  });
}

/** The key's own node in a map, or undefined. */
export function keyOf(map: YAMLMap, key: string): Scalar | undefined {
  return pairOf(map, key)?.key as Scalar | undefined;
}

/** A key or plain value, and the path that leads to it. */
export interface Target {
  readonly path: readonly (string | number)[];
  readonly range: TextRange;
}

/** The key or plain value at an offset. */
export function findTarget(
  node: Node | null,
  offset: number,
  path: readonly (string | number)[] = [],
): Target | undefined {
  if (isMap(node)) {
    for (const pair of node.items) {
      if (!isScalar(pair.key)) continue;
      const below = [...path, keyText(pair)];
      const key = rangeOf(pair.key);
      if (contains(key, offset)) return { path: below, range: key };
      const found = findTarget(pair.value as Node | null, offset, below);
      if (found !== undefined) return found;
    }
  } else if (isSeq(node)) {
    for (const [index, item] of node.items.entries()) {
      const found = findTarget(item as Node | null, offset, [...path, index]);
      if (found !== undefined) return found;
    }
  } else if (isScalar(node)) {
    const range = rangeOf(node);
    if (contains(range, offset)) return { path, range };
  }
  return undefined;
}

const contains = (range: TextRange, offset: number) =>
  offset >= range.start && offset <= range.end && range.end > range.start;

/** The parser's range of a block scalar includes the line breaks after it. */
const blockLengths = new WeakMap<Scalar, number>();

/** Notes where the last word of a block scalar ends. */
export function trimBlock(node: Scalar, text: string): void {
  blockLengths.set(node, text.slice(node.range?.[0], node.range?.[1]).trimEnd().length);
}

/** True for a scalar after `|` or `>`. */
export const isBlockScalar = (node: unknown): boolean => isScalar(node) && node.type?.startsWith('BLOCK') === true;

/** The scalar, alias or pair of brackets with which a value ends. */
export function lastNodeOf(node: unknown): Node | undefined {
  if (isMap(node) && !node.flow) return lastNodeOf(node.items.at(-1)?.value);
  return isSeq(node) && !node.flow ? lastNodeOf(node.items.at(-1)) : ((node ?? undefined) as Node | undefined);
}

/** The place of a node's value in the document. For a map or list, only its first line. */
export function rangeOf(node: Node): TextRange {
  const [start, end] = node.range ?? [0, 0];
  if (isAlias(node)) return { start, end };
  if (isScalar(node)) return { start, end: start + (blockLengths.get(node) ?? end - start) };
  const first = isMap(node) ? node.items[0]?.key : isSeq(node) ? node.items[0] : undefined;
  const firstEnd = (first as Node | null | undefined)?.range?.[1];
  return { start, end: firstEnd ?? Math.min(end, start + 1) };
}

/** An error at a node. */
export function errorAt(node: Node, code: Problem['code'], message: string, fix?: Fix): Problem {
  return { range: rangeOf(node), severity: 'error', code, message, fix };
}
