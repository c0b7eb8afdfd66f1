import { isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import { isMergeKey, keyText, mergedPairs, resolved } from '../documents/nodes.ts';

/** Keys and list indices. */
export type NodePath = readonly (string | number)[];

/** Aliases can repeat a long list in every item of another. */
const itemsMax = 200;

/** The node at a path. Unlike `valueOf`, it follows aliases and merges. */
export function followPath(start: unknown, ...path: NodePath): Node | null {
  let node = resolved(start);
  for (const step of path) {
    if (typeof step === 'number') node = resolved(isSeq(node) ? node.items[step] : undefined);
    else node = resolved(pairsOf(node).findLast((pair) => keyText(pair) === step)?.value);
  }
  return node;
}

/** Few maps have a merge, and the others need no copy. */
const pairsOf = (node: Node | null): readonly Pair[] =>
  isMap(node) && !node.items.some(({ key }) => isMergeKey(key)) ? node.items : mergedPairs(node);

/** The plain value at a path, as a string. */
export function scalarAt(start: unknown, ...path: NodePath): string | undefined {
  const node = followPath(start, ...path);
  return isScalar(node) && node.value !== null ? String(node.value) : undefined;
}

/** The first 200 maps of the list at a path. */
export function itemsAt(start: unknown, ...path: NodePath): readonly YAMLMap[] {
  const list = followPath(start, ...path);
  return isSeq(list)
    ? list.items
        .slice(0, itemsMax)
        .map(resolved)
        .filter((item) => isMap(item))
    : [];
}
