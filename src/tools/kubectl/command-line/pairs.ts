import { canonicalQuantity } from '../../../kubernetes/api/index.ts';

/**
 * Splits arguments such as `pods web a=b c-` into resources and changes. Throws with upstream's text. Kubernetes:
 * cmdutil.GetResourcesAndPairs.
 */
export function splitPairs(
  args: readonly string[],
  noun: string,
): { readonly resources: string[]; readonly pairs: string[] } {
  const resources: string[] = [];
  const pairs: string[] = [];
  for (const arg of args) {
    if (/^[^=]+=|.-$/s.test(arg)) pairs.push(arg);
    else if (pairs.length === 0) resources.push(arg);
    else throw new Error(`all resources must be specified before ${noun} changes: ${arg}`);
  }
  return { resources, pairs };
}

/** The keys to set with their values, and the keys to remove. */
export interface MapChanges {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

/** Reads `a=b`, and `a-` where that is allowed. Throws with upstream's text. Kubernetes: cmdutil.ParsePairs. */
export function readPairs(pairs: readonly string[], noun: string, canRemove: boolean): MapChanges {
  const set = new Map<string, string>();
  const remove: string[] = [];
  const wrong: string[] = [];
  for (const pair of pairs) {
    const at = pair.indexOf('=');
    if (at > 0) set.set(pair.slice(0, at), pair.slice(at + 1));
    else if (canRemove && /.-$/s.test(pair)) remove.push(pair.slice(0, -1));
    else wrong.push(pair);
  }
  if (wrong.length > 0) throw new Error(`invalid ${noun} format: ${wrong.join(', ')}`);
  return { set: Object.fromEntries(set), remove };
}

/** Reads `a=b,c=d`. Throws with upstream's text. Kubernetes: kubectl/pkg/generate, ParseLabels. */
export function readLabels(text: string): Readonly<Record<string, string>> {
  const labels = new Map<string, string>();
  for (const pair of text.split(',')) {
    const [key, value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0) throw new Error(`unexpected label spec: ${pair}`);
    if (key === '') throw new Error('unexpected empty label key');
    labels.set(key as string, value);
  }
  return Object.fromEntries(labels);
}

/** Reads `cpu=1,memory=1Gi`. Throws with upstream's texts. Kubernetes: populateResourceListV1. */
export function readQuantities(list: string): Readonly<Record<string, string>> {
  const pairs = list === '' ? [] : list.split(',');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [name, quantity, ...more] = pair.split('=');
      if (quantity === undefined || more.length > 0)
        throw new Error(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      return [name, canonicalQuantity(quantity)];
    }),
  );
}
