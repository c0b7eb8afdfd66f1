import {
  type QuotaEvaluator,
  quotaEvaluatorOf,
  type ResourceDefinition,
  type ResourceQuota,
} from '../../../../kubernetes/api/index.ts';
import type { Transport } from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { AdmissionOperation } from '../../call.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { ByNamespace } from '../by-namespace.ts';
import type { AdmissionPlugin } from '../chain.ts';
import type { LimitedResource } from './check-request.ts';
import { Charges } from './update-quotas.ts';

export interface ResourceQuotaSources {
  readonly quotas: ResourceCache;
  readonly clock: Clock;
  /** Must not be used before the first request. */
  transport(): Transport;
}

/** Keeps a namespace within its quotas. This plugin runs last. Kubernetes: admission/plugin/resourcequota. */
export function resourceQuota(
  { quotas, clock, transport }: ResourceQuotaSources,
  limited: readonly LimitedResource[] = [],
): AdmissionPlugin {
  const byNamespace = new ByNamespace<ResourceQuota>(quotas);
  // A WeakMap, because kinds can be removed.
  const evaluators = new WeakMap<ResourceDefinition, { readonly evaluator: QuotaEvaluator | undefined }>();
  const evaluatorOf = (definition: ResourceDefinition): QuotaEvaluator | undefined => {
    let known = evaluators.get(definition);
    if (known === undefined) {
      known = { evaluator: quotaEvaluatorOf(definition.group, definition.resource) };
      evaluators.set(definition, known);
    }
    return known.evaluator;
  };
  const charges = new Charges(
    {
      quotasOf: (namespace) => byNamespace.get(namespace),
      updateStatus: (quota) =>
        transport().request({
          verb: 'update',
          group: '',
          version: 'v1',
          resource: 'resourcequotas',
          subresource: 'status',
          namespace: quota.metadata.namespace ?? '',
          name: quota.metadata.name,
          body: quota,
        }),
    },
    clock,
    limited,
  );
  return {
    name: 'ResourceQuota',
    handles: (definition, operation, subresource) =>
      definition.namespaced && mayCost(evaluatorOf(definition), operation, subresource),
    validate(call, object, old) {
      if (limited.length === 0 && byNamespace.get(call.namespace).length === 0) return undefined;
      const evaluator = evaluatorOf(call.definition);
      if (evaluator === undefined || object === undefined) return undefined;
      if (
        call.operation === 'UPDATE' &&
        (old === undefined || evaluator.updates?.admitted(call.subresource ?? '', object, old) !== true)
      )
        return undefined;
      return charges.charge({ call, evaluator, object, old });
    },
  };
}

/** Kubernetes: each evaluator's Handles. */
function mayCost(
  evaluator: QuotaEvaluator | undefined,
  operation: AdmissionOperation,
  subresource: string | undefined,
): boolean {
  if (evaluator === undefined) return false;
  if (operation === 'CREATE') return subresource === undefined;
  if (operation !== 'UPDATE' || evaluator.updates === undefined) return false;
  return subresource === undefined || evaluator.updates.subresources.includes(subresource);
}
