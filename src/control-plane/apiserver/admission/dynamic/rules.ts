import type { ResourceDefinition, RuleWithOperations } from '../../../../kubernetes/api/index.ts';
import type { AdmissionOperation } from '../../call.ts';
import type { RequestKind } from '../by-operation.ts';
import type { Equivalents } from './sources.ts';

/** The rules of a webhook or policy. */
export interface Rules {
  readonly rules: readonly RuleWithOperations[];
  /** True if a rule also matches other versions and groups of its resource. */
  readonly matchesEquivalent: boolean;
}

/**
 * The resource as the first matching rule names it, or undefined. The request's own version is preferred; the others
 * are tried in the order in which they are served.
 */
export function matchedByRules(
  { rules, matchesEquivalent }: Rules,
  request: RequestKind,
  equivalents: Equivalents,
): ResourceDefinition | undefined {
  const { definition, operation, subresource = '' } = request;
  if (rules.some((rule) => matchesRule(rule, definition, operation, subresource))) return definition;
  if (!matchesEquivalent || rules.length === 0) return undefined;
  const others = equivalents(definition).filter(
    (other) =>
      other !== definition && (subresource === '' || other.subresources.some(({ name }) => name === subresource)),
  );
  for (const rule of rules) {
    const found = others.find((other) => matchesRule(rule, other, operation, subresource));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Kubernetes: webhook/predicates/rules, Matcher. */
function matchesRule(
  rule: RuleWithOperations,
  definition: ResourceDefinition,
  operation: AdmissionOperation,
  subresource: string,
): boolean {
  return (
    matchesScope(rule.scope, definition) &&
    includes(rule.operations, operation) &&
    includes(rule.apiGroups, definition.group) &&
    includes(rule.apiVersions, definition.version) &&
    (rule.resources ?? []).some((entry) => matchesResource(entry, definition.resource, subresource))
  );
}

/** A Namespace counts as cluster-scoped, although requests for it have its name as their namespace. */
function matchesScope(scope: string | undefined, { namespaced }: ResourceDefinition): boolean {
  return scope === undefined || scope === '*' || (scope === 'Namespaced') === namespaced;
}

function includes(items: readonly string[] | undefined, wanted: string): boolean {
  return items !== undefined && (items.includes('*') || items.includes(wanted));
}

function matchesResource(entry: string, resource: string, subresource: string): boolean {
  const slash = entry.indexOf('/');
  const first = slash < 0 ? entry : entry.slice(0, slash);
  const second = slash < 0 ? '' : entry.slice(slash + 1);
  return (first === '*' || first === resource) && (second === '*' || second === subresource);
}
