import { addTo } from '../../../../base/index.ts';
import type { KubernetesObject, MatchResources, ParamKind, ParamRef } from '../../../../kubernetes/api/index.ts';
import { ByOperation, type RequestKind } from '../by-operation.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { type Constraints, constraintsOf, couldMatch } from './matching.ts';

/** A validating or mutating policy. */
export type AnyPolicy = KubernetesObject & {
  readonly spec: { readonly matchConstraints?: MatchResources; readonly paramKind?: ParamKind };
};

/** A binding of a validating or mutating policy. */
export type AnyBinding = KubernetesObject & {
  readonly spec: {
    readonly policyName?: string;
    readonly matchResources?: MatchResources;
    readonly paramRef?: ParamRef;
    readonly validationActions?: readonly string[];
  };
};

export interface BindingHook {
  readonly binding: AnyBinding;
  readonly constraints: Constraints;
}

/** A policy with its bindings and its compiled expressions. */
export interface PolicyHook<P extends AnyPolicy, C> {
  readonly policy: P;
  readonly constraints: Constraints;
  readonly bindings: readonly BindingHook[];
  readonly compiled: C;
}

const none: readonly never[] = Object.freeze([]);

/**
 * Returns a function that gives the policies with bindings that could match a request, sorted by name. It finds them
 * only once for each kind of request, and compiles each version of a policy once. Kubernetes: generic.policySource.
 */
export function policySource<P extends AnyPolicy, C>(
  { cacheOf, equivalents }: DynamicSources,
  type: 'mutating' | 'validating',
  compile: (policy: P) => C,
): (request: RequestKind) => readonly PolicyHook<P, C>[] {
  const policies = cacheOf('admissionregistration.k8s.io', `${type}admissionpolicies`);
  const bindings = cacheOf('admissionregistration.k8s.io', `${type}admissionpolicybindings`);
  const compiledPolicies = new WeakMap<P, C>();
  let hooks: readonly PolicyHook<P, C>[] | undefined;
  const readHooks = () => {
    const byPolicy = new Map<string, BindingHook[]>();
    for (const binding of bindings.objects.list({}) as AnyBinding[])
      addTo(byPolicy, binding.spec.policyName ?? '', {
        binding,
        constraints: constraintsOf(binding.spec.matchResources),
      });
    return (policies.objects.list({}) as P[]).flatMap((policy) => {
      const own = byPolicy.get(policy.metadata.name);
      if (own === undefined) return [];
      const compiled = compiledPolicies.get(policy) ?? compile(policy);
      compiledPolicies.set(policy, compiled);
      return { policy, constraints: constraintsOf(policy.spec.matchConstraints), bindings: own, compiled };
    });
  };
  const known = new ByOperation((request) =>
    (hooks ??= readHooks()).filter(({ constraints }) => couldMatch(constraints, request, equivalents)),
  );
  const forget = (): void => {
    hooks = undefined;
    known.forget();
  };
  policies.onChange(forget);
  bindings.onChange(forget);
  return (request) => (bindings.objects.size === 0 ? none : known.get(request));
}
