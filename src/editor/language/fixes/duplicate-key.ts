import { isMap, isSeq, type Node, type Pair, type Scalar, type YAMLMap } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { blockAt, lineEndOf, lineStartOf } from '../documents/lines.ts';
import { keyText } from '../documents/nodes.ts';
import { type Fix, insertion } from '../problem.ts';
import { removeField } from './field-edits.ts';

/**
 * The fix for a key that is there twice: two maps or lists become one, and otherwise the second field is removed.
 * `start` is the offset of the second key.
 */
export function fixDuplicateKey(document: ManifestDocument, start: number, translate: Translate): Fix | undefined {
  const map = findOwner(document.yaml.contents, start);
  const second = map?.items.find((pair) => startOf(pair) === start);
  const first = map?.items.find((pair) => keyText(pair) === keyText(second) && startOf(pair) !== start);
  if (map === undefined || second === undefined || first === undefined || map.flow === true) return undefined;
  const { text } = document;
  const removal = removeField(text, second.key as Scalar);
  const from = blockAt(text, start);
  const to = blockAt(text, startOf(first));
  const columnOf = ({ value }: Pair): number => {
    const at = (value as Node | null)?.range?.[0] ?? 0;
    return at - lineStartOf(text, at);
  };
  const isAligned = from.column === to.column && columnOf(first) === columnOf(second);
  const isCopy = text.slice(from.start, from.end).trim() === text.slice(to.start, to.end).trim();
  if (isCopy || !isAligned || !canMerge(first.value, second.value))
    return { title: translate('Remove the second {0}', keyText(second)), edits: [removal], isManual: !isCopy };
  const below = text.slice(lineEndOf(text, start) + 1, from.end);
  const newText = below.endsWith('\n') ? below : `${below}\n`;
  return {
    title: translate('Move everything into the first {0}', keyText(second)),
    edits: [insertion(to.end, newText), removal],
    // Two lists of words, such as two commands, seldom make one.
    isManual: isSeq(second.value) && !second.value.items.every(isMap),
  };
}

/** True for two lists, and for two maps without common keys. */
function canMerge(first: unknown, second: unknown): boolean {
  if (isSeq(first) && isSeq(second)) return first.flow !== true && second.flow !== true;
  if (!isMap(first) || !isMap(second) || first.flow === true || second.flow === true) return false;
  const keys = new Set(first.items.map(keyText));
  return second.items.every((pair) => !keys.has(keyText(pair)));
}

function findOwner(node: Node | null, start: number): YAMLMap | undefined {
  if (!isMap(node) && !isSeq(node)) return undefined;
  if (isMap(node) && node.items.some((pair) => startOf(pair) === start)) return node;
  for (const item of node.items) {
    const below = findOwner((isMap(node) ? (item as Pair).value : item) as Node | null, start);
    if (below !== undefined) return below;
  }
  return undefined;
}

const startOf = (pair: Pair): number => (pair.key as Node | null)?.range?.[0] ?? -1;
