import {
  compileSelector,
  labelHostname,
  labelZone,
  newRequirement,
  type Pod,
  requiredNodeAffinity,
  type Selector,
  selectorOf,
  tolerates,
  type TopologySpreadConstraint,
} from '../../../api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { PodCounter } from '../../cache/pod-counters.ts';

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
  let selector = selectorOf(constraint.labelSelector);
  const labels = pod.metadata.labels ?? {};
  const keys = (constraint.matchLabelKeys ?? []).filter((key) => labels[key] !== undefined);
  if (keys.length > 0)
    selector = compileSelector([
      ...selector.requirements,
      ...keys.map((key) => newRequirement(key, 'in', [labels[key] ?? ''])),
    ]);
  return {
    maxSkew: constraint.maxSkew,
    topologyKey: constraint.topologyKey,
    minDomains: constraint.minDomains ?? 1,
    selector,
    honorsAffinity: constraint.nodeAffinityPolicy !== 'Ignore',
    honorsTaints: constraint.nodeTaintsPolicy === 'Honor',
  };
}

/** The constraints for pods without their own. Kubernetes: podtopologyspread, systemDefaultConstraints. */
export function systemDefaultConstraints(selector: Selector): readonly SpreadConstraint[] {
  const common = { minDomains: 1, selector, honorsAffinity: true, honorsTaints: false };
  return [
    { maxSkew: 3, topologyKey: labelHostname, ...common },
    { maxSkew: 5, topologyKey: labelZone, ...common },
  ];
}

/** Counts the pods in a namespace that match a selector, by row. */
export function countMatching(table: NodeTable, namespace: string | undefined, selector: Selector): PodCounter {
  return table.counters.get(
    `spread|${namespace}|${selector.toString()}`,
    ({ pod }) => pod.metadata.namespace === namespace && selector.matches(pod.metadata.labels),
  );
}

/** Tests if a constraint counts a node. Returns undefined if it counts all. Kubernetes: matchNodeInclusionPolicies. */
export function nodeInclusion(
  pod: Pod,
  table: NodeTable,
  constraint: SpreadConstraint,
): ((row: number) => boolean) | undefined {
  const affinity = constraint.honorsAffinity ? requiredNodeAffinity(pod) : undefined;
  if (affinity === undefined && (!constraint.honorsTaints || table.taintedCount === 0)) return undefined;
  const { tolerations } = pod.spec;
  return (row) => {
    const node = table.node(row);
    if (affinity !== undefined && !affinity(node)) return false;
    if (!constraint.honorsTaints) return true;
    return !(node.spec.taints ?? []).some(
      (taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(tolerations, taint),
    );
  };
}
