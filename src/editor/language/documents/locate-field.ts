import { isMap, isScalar, isSeq, type Node } from 'yaml';
import type { TextRange } from '../problem.ts';
import type { ManifestDocument } from './document.ts';
import { firstContentOf, lineEndOf } from './lines.ts';
import { rangeOf, resolved } from './nodes.ts';

/**
 * Finds the place of a field that the server's error names: its value, or else its key, or else the nearest parent that
 * exists. Reads the forms that the API server writes: spec.containers[0].image, metadata.labels[a.b/c],
 * spec.nodeSelector.kubernetes.io/os, and server-side apply's .spec.containers[name="web"].image.
 */
export function locateField(document: ManifestDocument, field: string): TextRange {
  const start = firstContentOf(document.text)?.start ?? 0;
  const { node, parentKey } = walk(document.yaml.contents, pathOf(field), undefined);
  if (isScalar(node) && node.range !== null && node.range !== undefined && node.range[1] > node.range[0])
    return rangeOf(node);
  return parentKey === undefined
    ? { start, end: Math.max(start + 1, lineEndOf(document.text, start)) }
    : rangeOf(parentKey);
}

/** Finds the value of such a field. Returns undefined if it is not there. */
export function nodeAt(document: ManifestDocument, field: string): Node | undefined {
  const { node, rest } = walk(document.yaml.contents, pathOf(field), undefined);
  return rest === '' ? (node ?? undefined) : undefined;
}

const pathOf = (field: string) => field.replace(/^\.|^<nil>$/, '');

interface Place {
  /** The deepest node on the path that exists. */
  readonly node: Node | null;
  /** The key of this node, or the first key of the item that it is. */
  readonly parentKey: Node | undefined;
  /** What is left of the path below this node. */
  readonly rest: string;
}

function walk(given: Node | null, rest: string, parentKey: Node | undefined): Place {
  const node = resolved(given);
  const here: Place = { node, parentKey, rest };
  if (rest === '' || node === null) return here;
  if (isMap(node)) {
    let best: { readonly key: Node; readonly value: Node | null; readonly rest: string } | undefined;
    for (const pair of node.items) {
      if (!isScalar(pair.key)) continue;
      const after = afterKey(rest, String(pair.key.value));
      if (after !== undefined && (best === undefined || after.length < best.rest.length))
        best = { key: pair.key, value: pair.value as Node | null, rest: after };
    }
    return best === undefined ? here : walk(best.value, best.rest, best.key);
  }
  if (isSeq(node)) {
    const match = /^\[([^\]]*)\]\.?/.exec(rest);
    const item = match === null ? undefined : findItem(node.items as readonly Node[], match[1] ?? '');
    if (match === null || item === undefined) return here;
    const firstKey = isMap(item) ? item.items[0]?.key : undefined;
    return walk(item, rest.slice(match[0].length), isScalar(firstKey) ? firstKey : parentKey);
  }
  return here;
}

/** Returns the rest of a path after its first key. Returns undefined if the path does not start with this key. */
function afterKey(path: string, key: string): string | undefined {
  if (path.startsWith(`[${key}]`)) return path.slice(key.length + 2).replace(/^\./, '');
  if (!path.startsWith(key)) return undefined;
  const next = path[key.length];
  if (next === undefined) return '';
  if (next === '.') return path.slice(key.length + 1);
  return next === '[' ? path.slice(key.length) : undefined;
}

/** Finds a list item by its index, or by its fields as in `name="web",port=80`. */
function findItem(items: readonly Node[], selector: string): Node | undefined {
  if (/^\d+$/.test(selector)) return items[Number(selector)];
  const wanted = [...selector.matchAll(/(\w+)=("[^"]*"|[^,]+)/g)].map(
    (match) => [match[1] ?? '', (match[2] ?? '').replace(/^"|"$/g, '')] as const,
  );
  if (wanted.length === 0) return items.find((item) => isScalar(item) && JSON.stringify(item.value) === selector);
  return items.find(
    (item) =>
      isMap(item) &&
      wanted.every(([key, value]) => {
        const given: unknown = item.get(key);
        return String(given ?? (key === 'protocol' ? 'TCP' : '')) === value;
      }),
  );
}
