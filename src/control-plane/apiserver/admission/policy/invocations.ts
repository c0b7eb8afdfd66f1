import { type KubernetesObject, type ResourceDefinition, StatusError } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import type { AdmissionCall } from '../../call.ts';
import type { ReviewedObjects } from '../dynamic/review.ts';
import { matchedDefinition } from './matching.ts';
import { collectParams, ConfigurationError, paramResource } from './params.ts';
import type { AnyBinding, AnyPolicy, PolicyHook } from './policy-source.ts';
import type { DynamicSources } from '../dynamic/sources.ts';

/** A binding that matches the request, and its parameters. */
export interface Invocation<H> {
  readonly hook: H;
  readonly binding: AnyBinding | undefined;
  readonly matched: ResourceDefinition;
  /** Why it can't be evaluated, if so. */
  readonly failure?: string;
  readonly params: readonly (KubernetesObject | null)[];
}

/** The bindings of a policy that match a request. Those whose parameters must be read first are promises. */
export function invocationsOf<H extends PolicyHook<AnyPolicy, unknown>>(
  sources: DynamicSources,
  hook: H,
  call: AdmissionCall,
  objects: ReviewedObjects,
): readonly (Invocation<H> | Promise<Invocation<H>>)[] {
  const matched = matchedDefinition(sources, hook.constraints, call, objects);
  if (matched === undefined) return [];
  const { spec } = hook.policy;
  let resource: ResourceDefinition | undefined;
  try {
    resource = paramResource(sources, spec.paramKind);
  } catch (error) {
    return [
      { hook, binding: undefined, matched, params: [], failure: `failed to configure policy: ${messageOf(error)}` },
    ];
  }
  return hook.bindings.flatMap(({ binding, constraints }): readonly (Invocation<H> | Promise<Invocation<H>>)[] => {
    if (matchedDefinition(sources, constraints, call, objects) === undefined) return [];
    const failed = (error: unknown): Invocation<H> => {
      if (!(error instanceof ConfigurationError) && !(error instanceof StatusError)) throw error;
      return { hook, binding, matched, params: [], failure: `failed to configure binding: ${messageOf(error)}` };
    };
    try {
      const params = collectParams(sources, resource, binding.spec.paramRef, call.namespace);
      return [
        params instanceof Promise
          ? params.then((found) => ({ hook, binding, matched, params: found }), failed)
          : { hook, binding, matched, params },
      ];
    } catch (error) {
      return [failed(error)];
    }
  });
}

/** True if an invocation needs no waiting: it has its parameters, and wants the version of the request. */
export function isReady<H>(invocation: Invocation<H> | Promise<Invocation<H>>, { definition }: AdmissionCall): boolean {
  return !(invocation instanceof Promise) && invocation.matched === definition;
}

/** The name of the object in a policy's refusal. */
export function shownName({ objectName }: AdmissionCall, object: KubernetesObject | undefined): string {
  return objectName || object?.metadata?.name || object?.metadata?.generateName || 'Unknown';
}
