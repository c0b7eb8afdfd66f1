import { type PolicyDirection, selectsPod } from '../../kubernetes/api/index.ts';
import type { Labels, PolicyItem } from './graph-item.ts';

/** The NetworkPolicies by their namespace. */
export type Policies = ReadonlyMap<string, readonly PolicyItem[]>;

/** Sorts policies by their namespace. */
export function indexPolicies(items: Iterable<PolicyItem>): Policies {
  const policies = new Map<string, PolicyItem[]>();
  for (const item of items) {
    const { namespace = '' } = item;
    if (policies.get(namespace)?.push(item) === undefined) policies.set(namespace, [item]);
  }
  return policies;
}

/** The policies that select a pod, or the pods of a workload. */
export function policiesOf(
  policies: Policies,
  { namespace = '', labels }: { readonly namespace?: string; readonly labels: Labels },
): readonly PolicyItem[] {
  return policies.get(namespace)?.filter(({ spec }) => selectsPod(spec, labels)) ?? [];
}

/** True if one of the policies limits this direction. */
export const limits = (policies: readonly PolicyItem[], direction: PolicyDirection): boolean =>
  policies.some(({ spec }) => spec.policyTypes?.includes(direction));
