import {
  controllerOf,
  type DaemonSet,
  daemonTolerations,
  type Node,
  type Pod,
  podCondition,
  pods,
} from '../../../kubernetes/api/index.ts';
import type { Simulation } from '../../../control-plane/scheduler/index.ts';

/** Less important pods get no new node. Kubernetes: --expendable-pods-priority-cutoff. */
const priorityMin = -10;

/** What the autoscaler may work with. */
export interface Supply {
  /** The names of the nodes that exist or are coming. */
  readonly nodeNames: readonly string[];
  /** How many more nodes are allowed. */
  readonly room: number;
  /** The nodes that could be added, in order. */
  readonly candidates: readonly Node[];
  readonly daemonSets: readonly DaemonSet[];
}

export interface ScaleUp {
  readonly nodeNames: readonly string[];
  /** The pods that would run on the new nodes. */
  readonly helped: readonly Pod[];
  /** The pods for which no node is added, and why. */
  readonly refused: ReadonlyMap<Pod, string>;
}

/** True if the scheduler has found no node for the pod, and a new node is worth a try. */
export function wantsNode(pod: Pod): boolean {
  return (
    !pod.spec.nodeName &&
    !pod.status?.nominatedNodeName &&
    pod.metadata.deletionTimestamp === undefined &&
    podCondition(pod, 'PodScheduled')?.reason === 'Unschedulable' &&
    controllerOf(pod)?.kind !== 'DaemonSet' &&
    (pod.spec.priority ?? 0) >= priorityMin
  );
}

/**
 * Finds the nodes to add: each pod goes on the first node where it fits. Changes the simulation. Kubernetes:
 * cluster-autoscaler, BinpackingNodeEstimator.
 */
export function planScaleUp(
  simulation: Simulation,
  pending: readonly Pod[],
  supply: Supply,
  zoneCount: number,
): ScaleUp {
  const plan = { nodeNames: [] as string[], helped: [] as Pod[], refused: new Map<Pod, string>() };
  /** Adds a node with the pod on it. Returns why that does not work. */
  const addNodeFor = (pod: Pod): string | undefined => {
    let why: string | undefined = 'max node group size reached';
    if (plan.nodeNames.length >= supply.room) return why;
    const free = supply.candidates.filter(({ metadata }) => !plan.nodeNames.includes(metadata.name));
    // New nodes differ only in their zone.
    for (const node of free.slice(0, zoneCount)) {
      const { name } = node.metadata;
      const daemons = addNewNode(simulation, node, supply.daemonSets);
      why = simulation.place(pod, [name]);
      if (why === undefined) return void plan.nodeNames.push(name);
      for (const daemon of daemons) simulation.take(daemon);
      simulation.removeNode(name);
    }
    return why;
  };
  for (const pod of pending) {
    if (simulation.place(pod, supply.nodeNames) === undefined) continue;
    const why = simulation.place(pod, plan.nodeNames) && addNodeFor(pod);
    if (why === undefined) plan.helped.push(pod);
    else plan.refused.set(pod, why);
  }
  return plan;
}

/** Adds a node to the simulation, with the pods that DaemonSets would start on it. Returns these pods. */
function addNewNode(simulation: Simulation, node: Node, daemonSets: readonly DaemonSet[]): readonly Pod[] {
  const { name } = node.metadata;
  simulation.setNode(node);
  return daemonSets
    .map(({ metadata, spec: { template } }) => {
      const spec = template.spec as Pod['spec'];
      return pods.strategy.defaults({
        metadata: { ...metadata, labels: template.metadata?.labels ?? {}, name: `${metadata.name}/${name}` },
        spec: { ...spec, tolerations: daemonTolerations(spec) },
      } as Pod);
    })
    .filter((pod) => simulation.place(pod, [name]) === undefined);
}
