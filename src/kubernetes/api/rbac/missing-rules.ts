import type { PolicyRule } from '../types.ts';

/**
 * Finds the wanted rights that the held rules do not give. Each result has only one verb, group, resource and name.
 * Kubernetes: component-helpers auth/rbac/validation, Covers.
 */
export function missingRules(held: readonly PolicyRule[], wanted: readonly PolicyRule[]): readonly PolicyRule[] {
  return wanted.flatMap(takeApart).filter((single) => !held.some((rule) => covers(rule, single)));
}

function takeApart({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule): PolicyRule[] {
  const singles: PolicyRule[] = [];
  for (const group of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        if (resourceNames.length === 0) singles.push({ verbs: [verb], apiGroups: [group], resources: [resource] });
        for (const name of resourceNames)
          singles.push({ verbs: [verb], apiGroups: [group], resources: [resource], resourceNames: [name] });
      }
    }
  }
  for (const url of nonResourceURLs) for (const verb of verbs) singles.push({ verbs: [verb], nonResourceURLs: [url] });
  return singles;
}

function covers(held: PolicyRule, single: PolicyRule): boolean {
  if (!hasAll(held.verbs, single.verbs)) return false;
  if (single.nonResourceURLs !== undefined)
    return single.nonResourceURLs.every((url) => coversUrl(held.nonResourceURLs ?? [], url));
  if (
    !hasAll(held.apiGroups ?? [], single.apiGroups ?? []) ||
    !(single.resources ?? []).every((resource) => coversResource(held.resources ?? [], resource))
  )
    return false;
  const names = held.resourceNames ?? [];
  if (names.length === 0) return true;
  return single.resourceNames !== undefined && single.resourceNames.every((name) => names.includes(name));
}

function hasAll(held: readonly string[], wanted: readonly string[]): boolean {
  return held.includes('*') || wanted.every((item) => held.includes(item));
}

function coversResource(held: readonly string[], wanted: string): boolean {
  if (held.includes('*') || held.includes(wanted)) return true;
  const slash = wanted.indexOf('/');
  return slash >= 0 && held.includes(`*${wanted.slice(slash)}`);
}

function coversUrl(held: readonly string[], wanted: string): boolean {
  return held.some(
    (url) => url === '*' || url === wanted || (url.endsWith('*') && wanted.startsWith(url.slice(0, -1))),
  );
}
