import type { PolicyRule } from '../../../kubernetes/api/index.ts';
import type { AuthorizationAttributes } from '../attributes.ts';

/** True if a rule allows the request. Kubernetes: rbac.RuleAllows. */
export function ruleAllows(rule: PolicyRule, attributes: AuthorizationAttributes): boolean {
  const { verb, path } = attributes;
  return path === undefined ? allowsResource(rule, attributes) : allowsNonResource(rule, verb, path);
}

function allowsResource(rule: PolicyRule, attributes: AuthorizationAttributes): boolean {
  const { verb, group = '', resource = '', subresource = '', name } = attributes;
  return (
    hasOrAll(rule.verbs, verb) &&
    hasOrAll(rule.apiGroups, group) &&
    resourceMatches(rule.resources, resource, subresource) &&
    resourceNameMatches(rule.resourceNames, name)
  );
}

function allowsNonResource(rule: PolicyRule, verb: string, path: string): boolean {
  if (!hasOrAll(rule.verbs, verb)) return false;
  return (rule.nonResourceURLs ?? []).some(
    (url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, ''))),
  );
}

function hasOrAll(list: readonly string[] | undefined, wanted: string): boolean {
  return list !== undefined && (list.includes(wanted) || list.includes('*'));
}

function resourceMatches(resources: readonly string[] | undefined, resource: string, subresource: string): boolean {
  if (resources === undefined) return false;
  const combined = subresource === '' ? resource : `${resource}/${subresource}`;
  for (const each of resources) {
    if (each === '*' || each === combined) return true;
    if (subresource !== '' && each === `*/${subresource}`) return true;
  }
  return false;
}

function resourceNameMatches(names: readonly string[] | undefined, name: string | undefined): boolean {
  return names === undefined || names.length === 0 || names.includes(name ?? '');
}
