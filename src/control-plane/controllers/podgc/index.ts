import {
  hasReason,
  isNodeReady,
  isPodReady,
  isPodTerminal,
  observedGenerationOf,
  nodes,
  type Pod,
  pods,
  taintOutOfService,
} from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { byNode, disruptionTarget, podsWithNodeIndex } from '../shared/pods.ts';
import { strategicStatus } from '../shared/patch-options.ts';

/** Kubernetes: gcCheckPeriod, quarantineTime, --terminated-pod-gc-threshold. */
const checkMs = 20_000;
const quarantineMs = 40_000;
const terminatedPodsMax = 12_500;

const byEnd = 'podGarbage';

/**
 * Deletes pods that nobody else deletes: pods on nodes that no longer exist, deleted pods that never got a node, and
 * the oldest ended pods if there are too many. Kubernetes: pkg/controller/podgc.
 */
export const startPodGarbageCollector: StartController = (context) => {
  const { client, clock, informers } = context;
  const wiring = new Wiring(context);
  const podClient = client.resource(pods);
  const podInformer = podsWithNodeIndex(informers);
  const nodeInformer = informers.informer(nodes);
  podInformer.addIndex(byEnd, (pod) =>
    isPodTerminal(pod) ? 'terminal' : pod.metadata.deletionTimestamp !== undefined ? 'terminating' : undefined,
  );
  /** Nodes that pods refer to but that don't exist, and when this was first seen. */
  const missingSinceMs = new Map<string, number>();
  void Promise.all([podInformer.waitForSync(), nodeInformer.waitForSync()]).then(() =>
    wiring.repeat('collect', checkMs, collect),
  );
  return wiring;

  async function collect(): Promise<void> {
    await collectTerminated();
    await collectOutOfService();
    await collectOrphaned();
    for (const pod of podInformer.lister.byIndex(byEnd, 'terminating'))
      if ((pod.spec.nodeName ?? '') === '') await forceDelete(pod);
  }

  async function collectTerminated(): Promise<void> {
    const surplus = podInformer.lister.countByIndex(byEnd, 'terminal') - terminatedPodsMax;
    if (surplus <= 0) return;
    const created = (pod: Pod) => pod.metadata.creationTimestamp;
    const oldest = podInformer.lister
      .byIndex(byEnd, 'terminal')
      .sort((a, b) => (created(a) < created(b) ? -1 : 1))
      .slice(0, surplus);
    for (const pod of oldest) await forceDelete(pod);
  }

  async function collectOutOfService(): Promise<void> {
    for (const pod of podInformer.lister.byIndex(byEnd, 'terminating')) {
      const node = nodeInformer.lister.getByKey(pod.spec.nodeName ?? '');
      const isOutOfService = node?.spec.taints?.some(({ key }) => key === taintOutOfService) && !isNodeReady(node);
      if (isOutOfService && !isPodReady(pod)) await forceDelete(pod);
    }
  }

  /** Deletes the pods of nodes that have long been missing, if the API server confirms that the node is gone. */
  async function collectOrphaned(): Promise<void> {
    const nowMs = clock.nowMs();
    const names = [...podInformer.lister.indexValues(byNode)].filter(
      (name) => name !== '' && nodeInformer.lister.getByKey(name) === undefined,
    );
    for (const name of missingSinceMs.keys()) if (!names.includes(name)) missingSinceMs.delete(name);
    for (const name of names) {
      const sinceMs = missingSinceMs.get(name) ?? nowMs;
      missingSinceMs.set(name, sinceMs);
      if (nowMs - sinceMs < quarantineMs || !(await isGone(name))) continue;
      for (const pod of podInformer.lister.byIndex(byNode, name))
        await forceDelete(pod, 'PodGC: node no longer exists');
    }
  }

  async function isGone(nodeName: string): Promise<boolean> {
    try {
      await client.resource(nodes).get({ name: nodeName });
      return false;
    } catch (error) {
      return hasReason(error, 'NotFound');
    }
  }

  /** Marks a running pod as Failed before the deletion. Kubernetes: markFailedAndDeletePodWithCondition. */
  async function forceDelete(pod: Pod, disruption?: string): Promise<void> {
    const { uid } = pod.metadata;
    if (!isPodTerminal(pod)) {
      const condition = disruption && disruptionTarget(pod, 'DeletionByPodGC', disruption, clock.nowMs());
      const status = { phase: 'Failed', ...observedGenerationOf(pod), ...(condition && { conditions: [condition] }) };
      const patched = await unlessGone(podClient.patch(pod.metadata, { metadata: { uid }, status }, strategicStatus));
      if (patched === undefined) return;
    }
    await unlessGone(podClient.delete(pod.metadata, { gracePeriodSeconds: 0, preconditions: { uid } })).catch(
      (error: unknown) => context.onError(pod.metadata.name, error),
    );
  }
};
