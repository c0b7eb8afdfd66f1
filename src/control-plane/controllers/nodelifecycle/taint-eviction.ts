import type { Disposable } from '../../../base/index.ts';
import { nodes, type Pod, pods, type Taint, tolerates } from '../../../kubernetes/api/index.ts';
import { objectKey, objectReference, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';
import { byNode, disruptionTarget, podsWithNodeIndex } from '../shared/pods.ts';
import { strategicStatus } from '../shared/patch-options.ts';
import { count, observe } from '../shared/metrics.ts';

interface PlannedEviction {
  readonly createdMs: number;
  readonly atMs: number;
  readonly timer: Disposable;
}

/**
 * The wait before a pod is evicted from a node that had its taint already, and before a failed eviction is tried again.
 * The pod's controller may put the next pod on the same node, and without a pause the two would never rest.
 */
const pauseMs = 1000;

/**
 * Deletes pods that do not or no longer tolerate a NoExecute taint of their node. Kubernetes:
 * pkg/controller/tainteviction.
 */
export function startTaintEvictionController(context: ControllerContext): Disposable {
  const { client, clock, informers, recorder } = context;
  const wiring = new Wiring(context);
  const podClient = client.resource(pods);
  const podInformer = podsWithNodeIndex(informers);
  /** NoExecute taints by node. Nodes without them are not in the map, so most pod events need only one look-up. */
  const taintsOf = new Map<string, readonly Taint[]>();
  const planned = new Map<string, PlannedEviction>();

  count(context, 'taint_eviction_controller_pod_deletions_total', {}, 0);
  wiring.on(informers.informer(nodes), {
    onAdd: (node) => nodeTainted(node.metadata.name, node.spec.taints),
    onUpdate(old, node) {
      if (old.spec.taints !== node.spec.taints) nodeTainted(node.metadata.name, node.spec.taints);
    },
    onDelete: (node) => taintsOf.delete(node.metadata.name),
  });
  wiring.on(podInformer, {
    onAdd: podSeen,
    onUpdate(old, pod) {
      if (old.spec.nodeName !== pod.spec.nodeName || old.spec.tolerations !== pod.spec.tolerations) podSeen(pod);
    },
    onDelete: (pod) => cancel(objectKey(pod)),
  });
  wiring.add({
    dispose() {
      for (const { timer } of planned.values()) timer.dispose();
      planned.clear();
    },
  });
  return wiring;

  function nodeTainted(name: string, all: readonly Taint[] | undefined): void {
    const taints = (all ?? []).filter((taint) => taint.effect === 'NoExecute');
    if (taints.length === 0 && !taintsOf.has(name)) return;
    if (taints.length === 0) taintsOf.delete(name);
    else taintsOf.set(name, taints);
    for (const pod of podInformer.lister.byIndex(byNode, name)) judge(pod, taints);
  }

  function podSeen(pod: Pod): void {
    const taints = taintsOf.get(pod.spec.nodeName ?? '');
    if (taints !== undefined) judge(pod, taints, pauseMs);
  }

  /** Kubernetes: processPodOnNode. */
  function judge(pod: Pod, taints: readonly Taint[], waitMsMin = 0): void {
    const key = objectKey(pod);
    if (taints.length === 0) return cancelWithEvent(pod, key);
    const used = taints.map((taint) => pod.spec.tolerations?.find((toleration) => tolerates([toleration], taint)));
    if (used.some((toleration) => toleration === undefined)) {
      cancel(key);
      return plan(pod, key, clock.elapsedMs(), clock.elapsedMs() + waitMsMin);
    }
    const seconds = used.flatMap((toleration) =>
      toleration?.tolerationSeconds === undefined ? [] : [Math.max(0, toleration.tolerationSeconds)],
    );
    if (seconds.length === 0) return cancelWithEvent(pod, key);
    const limitMs = Math.max(waitMsMin, Math.min(...seconds) * 1000);
    const before = planned.get(key);
    const createdMs = before?.createdMs ?? clock.elapsedMs();
    if (before !== undefined) {
      if (createdMs + limitMs === before.atMs) return;
      cancelWithEvent(pod, key);
    }
    plan(pod, key, createdMs, createdMs + limitMs);
  }

  function plan(pod: Pod, key: string, createdMs: number, atMs: number): void {
    const timer = clock.schedule(atMs - clock.elapsedMs(), () => {
      planned.delete(key);
      evict(pod).catch((error: unknown) => {
        context.onError(key, error);
        const now = podInformer.lister.getByKey(key);
        const isStillDue = now?.metadata.uid === pod.metadata.uid && taintsOf.has(pod.spec.nodeName ?? '');
        if (isStillDue && !planned.has(key) && !wiring.isDisposed)
          plan(now, key, createdMs, clock.elapsedMs() + pauseMs);
      });
    });
    planned.set(key, { createdMs, atMs, timer });
  }

  function cancel(key: string): boolean {
    const eviction = planned.get(key);
    eviction?.timer.dispose();
    return planned.delete(key);
  }

  function cancelWithEvent(pod: Pod, key: string): void {
    if (cancel(key)) tell(pod, `Cancelling deletion of Pod ${key}`);
  }

  function tell(pod: Pod, message: string): void {
    recorder.event(objectReference(pods, pod), 'Normal', 'TaintManagerEviction', message);
  }

  async function evict(pod: Pod): Promise<void> {
    const startedMs = clock.elapsedMs();
    tell(pod, `Marking for deletion Pod ${objectKey(pod)}`);
    const message = 'Taint manager: deleting due to NoExecute taint';
    const status = { conditions: [disruptionTarget(pod, 'DeletionByTaintManager', message, clock.nowMs())] };
    const { uid } = pod.metadata;
    const patched = await unlessGone(podClient.patch(pod.metadata, { metadata: { uid }, status }, strategicStatus));
    const deleted = patched && (await unlessGone(podClient.delete(pod.metadata, { preconditions: { uid } })));
    if (deleted === undefined) return;
    count(context, 'taint_eviction_controller_pod_deletions_total');
    observe(context, 'taint_eviction_controller_pod_deletion_duration_seconds', clock.elapsedMs() - startedMs);
  }
}
