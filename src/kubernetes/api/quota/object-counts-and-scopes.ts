import type { KubernetesObject } from '../meta.ts';
import type { ResourceQuota, ScopedResourceSelectorRequirement } from '../types.ts';
import { addAmounts, type Amounts, countOf, maskAmounts, zero } from './resource-list.ts';

/**
 * Computes how much of a quota the objects of one resource use. Pure.
 * Kubernetes: apiserver/pkg/quota/v1, Evaluator.
 */
export interface QuotaEvaluator {
  /** Selects the names in a quota to which objects of this resource count. */
  matchingResources(names: readonly string[]): readonly string[];
  /** undefined if this resource has no scopes. Then quotas with scopes never match. */
  readonly matchesScope:
    | ((selector: ScopedResourceSelectorRequirement, object: KubernetesObject) => boolean)
    | undefined;
  /** If a quota limits these names: the error for missing values, such as "must specify cpu for: a". */
  lacks?(names: readonly string[], object: KubernetesObject): string | undefined;
  usage(object: KubernetesObject, nowMs: number): Amounts;
  /** For resources whose usage can change in an update. Without it, only creations and deletions count. */
  readonly updates?: {
    /** True if admission must check an update. subresource '' means the object itself. */
    admitted(subresource: string, next: KubernetesObject, old: KubernetesObject): boolean;
    /** True if an update frees some quota, so that the controller must count again. */
    replenishes(next: KubernetesObject, old: KubernetesObject, nowMs: number): boolean;
    readonly subresources: readonly string[];
  };
}

/**
 * The name for a number of objects: count/deployments.apps, count/pods.
 * Kubernetes: ObjectCountQuotaResourceNameFor.
 */
export function objectCountName(group: string, resource: string): string {
  return group === '' ? `count/${resource}` : `count/${resource}.${group}`;
}

/**
 * Counts objects under the general name, and under an old alias if there is one.
 * Kubernetes: NewObjectCountEvaluator.
 */
export function objectCountEvaluator(group: string, resource: string, alias?: string): QuotaEvaluator {
  const names = alias === undefined ? [objectCountName(group, resource)] : [objectCountName(group, resource), alias];
  const usage = new Map(names.map((name) => [name, countOf(1)]));
  return {
    matchingResources: (given) => given.filter((name) => names.includes(name)),
    matchesScope: undefined,
    usage: () => usage,
  };
}

/** Converts a quota's scopes to selectors. */
export function scopeSelectorsOf({ spec }: ResourceQuota): readonly ScopedResourceSelectorRequirement[] {
  const scopes = (spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' }));
  return [...scopes, ...(spec?.scopeSelector?.matchExpressions ?? [])];
}

/**
 * True if a selector matches a value. undefined means that the key is missing.
 * Kubernetes: labels.Requirement.Matches.
 */
export function selectorMatches(
  { operator, values = [] }: ScopedResourceSelectorRequirement,
  value: string | undefined,
): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    default:
      return value === undefined;
  }
}

/** True if an object matches all scopes of a quota. */
export function inScope(evaluator: QuotaEvaluator, quota: ResourceQuota, object: KubernetesObject): boolean {
  return scopeSelectorsOf(quota).every((selector) => evaluator.matchesScope?.(selector, object) ?? false);
}

/** The objects of one resource in a namespace, with their evaluator. */
export interface CountedObjects {
  readonly evaluator: QuotaEvaluator;
  objects(): Iterable<KubernetesObject>;
}

/** Adds up how much of a quota the objects of a namespace use. Kubernetes: quota.CalculateUsage. */
export function usageOf(quota: ResourceQuota, counted: Iterable<CountedObjects>, nowMs: number): Amounts {
  const hard = Object.keys(quota.spec?.hard ?? {});
  let used: Amounts = new Map();
  for (const { evaluator, objects } of counted) {
    const names = evaluator.matchingResources(hard);
    if (names.length === 0) continue;
    used = addAmounts(new Map(names.map((name) => [name, zero])), used);
    for (const object of objects()) {
      if (inScope(evaluator, quota, object))
        used = addAmounts(used, maskAmounts(evaluator.usage(object, nowMs), names));
    }
  }
  return used;
}
