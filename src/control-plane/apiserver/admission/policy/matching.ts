import type { MatchResources, NamedRuleWithOperations, ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import type { RequestKind } from '../by-operation.ts';
import type { ReviewedObjects } from '../dynamic/review.ts';
import { matchedByRules, type Rules } from '../dynamic/rules.ts';
import { isSelected, type Selectors, selectorsOf } from '../dynamic/selectors.ts';
import type { DynamicSources, Equivalents } from '../dynamic/sources.ts';

/** Which requests a policy or binding applies to. */
export interface Constraints extends Rules, Selectors {
  /** If there are none, all requests match. */
  readonly rules: readonly NamedRuleWithOperations[];
  readonly excluded: readonly NamedRuleWithOperations[];
}

/** Prepares the constraints of a policy or binding. */
export function constraintsOf(resources: MatchResources = {}): Constraints {
  return {
    ...selectorsOf(resources),
    rules: resources.resourceRules ?? [],
    excluded: resources.excludeResourceRules ?? [],
    matchesEquivalent: resources.matchPolicy === 'Equivalent',
  };
}

/** True if a rule could match requests of this kind. Names are not checked yet. */
export function couldMatch(constraints: Constraints, request: RequestKind, equivalents: Equivalents): boolean {
  return constraints.rules.length === 0 || matchedByRules(constraints, request, equivalents) !== undefined;
}

/** The resource as the matching rule names it, or undefined. Kubernetes: policy/matching, Matcher.Matches. */
export function matchedDefinition(
  { namespaces, equivalents }: DynamicSources,
  constraints: Constraints,
  call: AdmissionCall,
  objects: ReviewedObjects,
): ResourceDefinition | undefined {
  const { rules, excluded, matchesEquivalent } = constraints;
  const hasName = ({ resourceNames = [] }: NamedRuleWithOperations) =>
    resourceNames.length === 0 || resourceNames.includes(call.objectName);
  const matchedBy = (named: readonly NamedRuleWithOperations[]) =>
    matchedByRules({ rules: named.filter(hasName), matchesEquivalent }, call, equivalents);
  if (!isSelected(constraints, namespaces, call, objects) || matchedBy(excluded) !== undefined) return undefined;
  return rules.length === 0 ? call.definition : matchedBy(rules);
}
