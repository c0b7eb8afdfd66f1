import { type Node, namespaces, type Pod } from '../../kubernetes/api/index.ts';
import type { Disposable } from '../../base/index.ts';
import { type Client, type InformerFactory, objectKey } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { NodeTable } from './cache/node-table.ts';
import { podInfoOf } from './cache/pod-info.ts';
import { VolumeCache } from './cache/volume-cache.ts';
import { prepareFilters } from './framework/filters.ts';
import { type Profile, rejectionOn } from './framework/interface.ts';
import { defaultProfile } from './framework/plugins-and-weights.ts';

/** Makes simulations that use the scheduler's own filters. */
export interface Simulator extends Disposable {
  /** Starts from these nodes, with the pods that are bound to them. */
  simulate(nodes: readonly Node[], pods: readonly Pod[]): Promise<Simulation>;
}

/** For the cluster autoscaler. Kubernetes: cluster-autoscaler/simulator. */
export function createSimulator(informers: InformerFactory, client: Client, clock: Clock): Simulator {
  const volumes = new VolumeCache(informers, client, clock);
  const { lister } = informers.informer(namespaces);
  const profile = defaultProfile({
    volumes,
    defaultSelector: () => undefined, // only scores use it
    namespaceLabels: (namespace) => lister.getByKey(namespace)?.metadata.labels,
  });
  return {
    dispose: () => volumes.dispose(),
    async simulate(nodes, pods) {
      await Promise.all(pods.flatMap((pod) => volumes.loadFor(pod) ?? []));
      const simulation = new Simulation(profile);
      for (const node of nodes) simulation.setNode(node);
      for (const pod of pods) if (pod.spec.nodeName) simulation.put(pod, pod.spec.nodeName);
      return simulation;
    },
  };
}

/** A cluster on paper, in which nodes and pods can be moved. */
export class Simulation {
  private readonly table = new NodeTable();
  private readonly profile: Profile;

  constructor(profile: Profile) {
    this.profile = profile;
  }

  setNode(node: Node): void {
    this.table.setNode(node);
  }

  removeNode(name: string): void {
    this.table.removeNode(name);
  }

  /** Puts a pod on a node, whether it fits or not. */
  put(pod: Pod, nodeName: string): void {
    this.table.addPod(podInfoOf(pod), nodeName);
  }

  take(pod: Pod): void {
    this.table.removePod(objectKey(pod));
  }

  /**
   * Puts a pod that is on no node on the first of these nodes where it fits. Returns undefined if there is one, and
   * otherwise why the last one refuses it.
   */
  place(pod: Pod, nodeNames: readonly string[]): string | undefined {
    const { nodeName: _, ...spec } = pod.spec;
    const info = podInfoOf({ ...pod, spec });
    const { check } = prepareFilters(this.table, info, this.profile, []);
    let reasons: readonly string[] = ['no nodes available'];
    for (const name of nodeNames) {
      const row = this.table.rowOf(name);
      if (row === undefined) continue;
      const rejection = rejectionOn(check, row);
      if (rejection === undefined) return void this.table.addPod(info, name);
      reasons = rejection.reasons;
    }
    return reasons.join(', ');
  }
}
