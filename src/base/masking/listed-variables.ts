// Finds the passwords in a list such as a container's `env`, where a name and its value are two fields.
import { spansOf } from './read-value.ts';
import { isSecretName } from './secret-names.ts';
import type { Span } from './spans.ts';
import { type OutlineNode, readOutline } from './yaml-outline.ts';

const commentSign = /^([ \t]*)#/gm;

const isKey = (node: OutlineNode | undefined, name: string): boolean =>
  node?.type === 'key' && node.value.content.toLowerCase() === name;

/** Finds the `value` of each `name` that says "secret", also if it is commented out or has a dash of its own. */
export function findListedVariables(text: string): readonly Span[] {
  if (!/\bvalue\b/i.test(text)) return [];
  return [...new Set([text, text.replace(commentSign, '$1 ')])].flatMap((each) => {
    const nodes = readOutline(each);
    const names = namesOfValues(nodes.filter(({ type }) => type === 'key'));
    const secretNames = new Set([...new Set(names.values())].filter(saysSecret));
    return nodes.flatMap(({ type, parent, value }) => {
      const name = parent && names.get(parent);
      // Below a value, an uncommented line is a comment's prose.
      const isValue = type === 'scalar' && (each === text || parent?.scalar === value);
      return isValue && name && secretNames.has(name) ? spansOf(value) : [];
    });
  });
}

function saysSecret({ scalar, parent }: OutlineNode): boolean {
  const name = scalar?.content ?? '';
  return !isKey(parent, 'metadata') && /^[\w.-]{1,200}$/.test(name) && isSecretName(name);
}

/** For each key `value`, its key `name`: the one in the same map, or else a neighbour that has no value. */
function namesOfValues(keys: readonly OutlineNode[]): ReadonlyMap<OutlineNode, OutlineNode> {
  const names = new Map<OutlineNode, OutlineNode>();
  const maps = new Map<OutlineNode | undefined, { name?: OutlineNode; waiting: OutlineNode[] }>();
  for (const key of keys.filter((each) => isKey(each, 'name') || isKey(each, 'value'))) {
    const map = maps.get(key.parent) ?? { waiting: [] };
    maps.set(key.parent, map);
    if (isKey(key, 'value')) {
      if (map.name) names.set(key, map.name);
      else map.waiting.push(key);
    } else if (map.waiting.length === 0) map.name = key;
    else for (const value of map.waiting.splice(0)) names.set(value, key);
  }

  const taken = new Set(names.values());
  for (const [at, key] of keys.entries()) {
    if (!isKey(key, 'value') || names.has(key)) continue;
    const neighbours = keys.slice(Math.max(0, at - 1), at + 2).filter((each) => isKey(each, 'name'));
    const name = neighbours.find((each) => !taken.has(each)) ?? neighbours[0];
    if (name === undefined) continue;
    names.set(key, name);
    taken.add(name);
  }
  return names;
}
