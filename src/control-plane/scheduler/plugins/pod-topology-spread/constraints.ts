import {
  labelHostname,
  labelZone,
  type Pod,
  requiredNodeAffinity,
  type Selector,
  tolerates,
  type TopologySpreadConstraint,
} from '../../../../kubernetes/api/index.ts';
import { selectorKey, selectorWithKeys } from '../../cache/affinity-terms.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { Domains, Tally } from '../../cache/domain-counts.ts';

/** A topology spread constraint with its defaults filled in and its selector compiled. */
export interface SpreadConstraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly minDomains: number;
  readonly selector: Selector;
  readonly honorsAffinity: boolean;
  readonly honorsTaints: boolean;
}

/** The constraints of a pod that are hard (DoNotSchedule) or soft (ScheduleAnyway). */
export function constraintsOf(
  pod: Pod,
  whenUnsatisfiable: 'DoNotSchedule' | 'ScheduleAnyway',
): readonly SpreadConstraint[] {
  const all = pod.spec.topologySpreadConstraints;
  if (all === undefined || all.length === 0) return none;
  return all
    .filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
    .map((constraint) => compile(pod, constraint));
}

const none: readonly SpreadConstraint[] = [];

function compile(pod: Pod, constraint: TopologySpreadConstraint): SpreadConstraint {
  return {
    maxSkew: constraint.maxSkew,
    topologyKey: constraint.topologyKey,
    minDomains: constraint.minDomains ?? 1,
    selector: selectorWithKeys(pod, constraint),
    honorsAffinity: constraint.nodeAffinityPolicy !== 'Ignore',
    honorsTaints: constraint.nodeTaintsPolicy === 'Honor',
  };
}

/** The constraints for pods without their own. Kubernetes: podtopologyspread, systemDefaultConstraints. */
export function systemDefaultConstraints(selector: Selector): readonly SpreadConstraint[] {
  const by = (topologyKey: string, maxSkew: number) => ({
    maxSkew,
    topologyKey,
    minDomains: 1,
    selector,
    honorsAffinity: true,
    honorsTaints: false,
  });
  return [by(labelHostname, 3), by(labelZone, 5)];
}

/** The key of the last counter. The pods of a workload come one after another, so it is rarely built again. */
let last: { readonly selector?: Selector; readonly namespace?: string | undefined; readonly key: string } = { key: '' };

/** Counts the pods of a pod's group. Terminating pods don't count, and an empty selector counts none. */
export function countMatching(table: NodeTable, { metadata: { namespace } }: Pod, selector: Selector): Tally {
  if (last.selector !== selector || last.namespace !== namespace)
    last = { selector, namespace, key: `spread|${namespace}|${selectorKey(selector)}` };
  return table.counters.get(
    last.key,
    selector,
    ({ pod: { metadata } }) =>
      metadata.namespace === namespace && metadata.deletionTimestamp === undefined && !selector.empty,
  );
}

/**
 * The domains of a constraint, with only the nodes that count: they have all required labels, and the pod's node
 * affinity and tolerations allow them, if the constraint honours these. Kubernetes: matchNodeInclusionPolicies.
 */
export function countedDomains(
  table: NodeTable,
  pod: Pod,
  { topologyKey, honorsAffinity, honorsTaints }: SpreadConstraint,
  required: readonly SpreadConstraint[],
): Domains {
  const { nodeSelector, affinity, tolerations } = pod.spec;
  const keys = required.map((other) => other.topologyKey).filter((key) => key !== topologyKey);
  const isAllowed = honorsAffinity ? requiredNodeAffinity(pod) : undefined;
  if (keys.length === 0 && isAllowed === undefined && !honorsTaints) return table.domains(topologyKey);
  const terms = isAllowed && [nodeSelector, affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution];
  return table.domains(JSON.stringify([topologyKey, keys, terms, honorsTaints && tolerations]), (row) => {
    const node = table.node(row);
    const counts =
      keys.every((key) => table.label(row, key) !== undefined) &&
      isAllowed?.(node) !== false &&
      !(
        honorsTaints &&
        node.spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(tolerations, taint))
      );
    return counts ? table.label(row, topologyKey) : undefined;
  });
}
