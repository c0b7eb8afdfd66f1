import { controllerOf, newStatusError, resourceRefs } from '../../../../kubernetes/api/index.ts';
import {
  type ClusterLookup,
  findDifferences,
  hasPortabilityRule,
  type PortabilityRules,
} from '../../../../kubernetes/portability/index.ts';
import { warn } from '../../call.ts';
import type { AdmissionPlugin } from '../chain.ts';
import type { DynamicSources } from '../dynamic/sources.ts';

/**
 * Refuses what a real cluster would refuse or the lab can't do, and sends the notes to clients outside this process.
 * Upstream has no such plugin.
 */
export function portability(rules: PortabilityRules, { cacheOf }: Pick<DynamicSources, 'cacheOf'>): AdmissionPlugin {
  const objectsOf = (kind: Parameters<ClusterLookup['list']>[0]) =>
    cacheOf(resourceRefs[kind].group, resourceRefs[kind].resource).objects;
  const cluster: ClusterLookup = {
    get: (kind, namespace, name) => objectsOf(kind).get(namespace ?? '', name)?.object,
    list: (kind) => objectsOf(kind).list({}),
  };
  return {
    name: 'Portability',
    handles: (definition, operation, subresource) =>
      !subresource && (operation === 'CREATE' || operation === 'UPDATE') && hasPortabilityRule(rules, definition),
    validate(call, object, old) {
      // A controller's pods and ReplicaSets have the differences of a template that was admitted.
      if (object === undefined || (!call.untrusted && controllerOf(object) !== undefined)) return;
      const found = findDifferences(rules, call.definition, object, cluster);
      if (found.length === 0) return;

      // An object that was stored with a refused setting can still be changed, and so be repaired or deleted.
      const stored = old === undefined ? [] : findDifferences(rules, call.definition, old, cluster);
      const refusal = found.find((each) => each.class !== 'note' && !stored.some(({ text }) => text === each.text));
      if (refusal !== undefined) throw newStatusError(400, 'BadRequest', refusal.text);
      if (call.untrusted) for (const { text } of found) warn(call, text);
    },
  };
}
