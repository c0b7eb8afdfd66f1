import type { Disposable } from '../../../base/index.ts';
import { isPodReady, type Lease, leases, type Node, nodes, pods } from '../../../kubernetes/api/index.ts';
import { objectReference, reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { byNode, podsWithNodeIndex } from '../shared/pods.ts';
import { swapTaints } from '../shared/taints.ts';
import { NoExecuteTainter } from './no-execute-taints.ts';
import { noScheduleTaints } from './no-schedule-taints.ts';
import { NodeHealth, readyCondition, unknownConditions } from './node-health.ts';
import { keepSeries, observe } from '../shared/metrics.ts';
import { countZones } from './metrics.ts';
import { nodesByZone } from './zones.ts';

/** Kubernetes: --node-monitor-period. */
const monitorMs = 5000;

/** Marks nodes that are silent, and taints nodes by their conditions. Kubernetes: pkg/controller/nodelifecycle. */
export function startNodeLifecycleController(context: ControllerContext): Disposable {
  const { client, clock, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const nodeClient = client.resource(nodes);
  const nodeInformer = informers.informer(nodes);
  const leaseInformer = informers.informer(leases, { namespace: 'kube-node-lease' });
  const podInformer = podsWithNodeIndex(informers);
  const health = new Map<string, NodeHealth>();
  const noExecute = new NoExecuteTainter(context);
  /** Nodes whose pods are already marked as not ready. */
  const markedNotReady = new Set<string>();
  let haveZonesChanged = true;

  loop.on(nodeInformer, {
    onAdd(node) {
      health.set(node.metadata.name, new NodeHealth(node));
      haveZonesChanged = true;
      loop.enqueue(node);
    },
    onUpdate(old, node) {
      health.get(node.metadata.name)?.see(node);
      haveZonesChanged ||= old.metadata.labels !== node.metadata.labels;
      if (old.status?.conditions !== node.status?.conditions || old.spec !== node.spec) loop.enqueue(node);
    },
    onDelete(node) {
      health.delete(node.metadata.name);
      haveZonesChanged = true;
      markedNotReady.delete(node.metadata.name);
    },
  });
  const seeLease = (old: Lease | undefined, { metadata, spec }: Lease) => {
    const known = health.get(metadata.name);
    if (known !== undefined && spec.renewTime !== undefined && spec.renewTime !== old?.spec.renewTime)
      known.hasNews = true;
  };
  loop.on(leaseInformer, { onAdd: (lease) => seeLease(undefined, lease), onUpdate: seeLease });
  for (const gauge of countZones(context.metrics, () => nodeInformer.lister.list())) loop.add(gauge);
  loop.run(taintByConditions, { concurrency: 8 });
  void Promise.all([nodeInformer.waitForSync(), leaseInformer.waitForSync(), podInformer.waitForSync()]).then(() =>
    loop.repeat('monitor', monitorMs, monitor),
  );
  return loop;

  /** Kubernetes: monitorNodeHealth. */
  async function monitor(lateMs: number): Promise<void> {
    // The time when this process itself stood still (a laptop slept) does not count as silence of the nodes.
    if (lateMs > monitorMs)
      for (const known of health.values()) if (known.probeMs !== undefined) known.probeMs += lateMs;
    const startedMs = clock.elapsedMs();
    const observed: Node[] = [];
    let isUntroubled = true;
    for (const known of health.values()) {
      const { node } = known;
      if (known.probeMs === undefined) tellOfRegistration(node);
      const isSilent = known.probe(clock);
      isUntroubled &&= known.isUntroubled && !isSilent;
      try {
        const isAlive = known.ready === 'True' && !isSilent;
        if (isAlive && markedNotReady.size > 0) markedNotReady.delete(node.metadata.name);
        const checked = isAlive ? node : await markNotReady(node, isSilent);
        if (checked !== undefined) observed.push(checked);
      } catch (error) {
        context.onError(node.metadata.name, error);
      }
    }
    observe(context, 'node_collector_update_all_nodes_health_duration_seconds', clock.elapsedMs() - startedMs);
    if (haveZonesChanged) {
      const zones = Array.from(nodesByZone(nodeInformer.lister.list()).keys(), (zone) => ({ zone }));
      keepSeries(context, 'node_collector_evictions_total', zones);
      haveZonesChanged = false;
    }
    if (isUntroubled && !noExecute.allZonesDown) return;
    await noExecute.taint(observed, () => {
      // The cluster has recovered from a total failure: each node gets a full grace period again.
      for (const known of health.values()) if (known.probeMs !== undefined) known.probeMs = clock.elapsedMs();
    });
  }

  /** Returns the node with its current conditions. If the node has been silent, they are Unknown. */
  async function markNotReady(node: Node, isSilent: boolean): Promise<Node | undefined> {
    const { name } = node.metadata;
    let current = node;
    const wasReady = readyCondition(node)?.status === 'True';
    if (isSilent) {
      const conditions = unknownConditions(node, clock.nowMs());
      if (conditions !== node.status?.conditions) {
        const written = await unlessGone(nodeClient.updateStatus({ ...node, status: { ...node.status, conditions } }));
        if (written === undefined) return undefined;
        current = written;
      }
    }
    if (readyCondition(current) === undefined) return current;
    if (wasReady) tell(node, 'NodeNotReady', `Node ${name} status is now: NodeNotReady`);
    if (!markedNotReady.has(name)) {
      await markPodsNotReady(name);
      markedNotReady.add(name);
    }
    return current;
  }

  /** Kubernetes: controllerutil.MarkPodsNotReady. */
  async function markPodsNotReady(nodeName: string): Promise<void> {
    for (const pod of podInformer.lister.byIndex(byNode, nodeName)) {
      if (!isPodReady(pod)) continue;
      const conditions = (pod.status?.conditions ?? []).map((condition) =>
        condition.type === 'Ready' ? { ...condition, status: 'False' } : condition,
      );
      await unlessGone(client.resource(pods).updateStatus({ ...pod, status: { ...pod.status, conditions } })).catch(
        (error: unknown) => context.onError(nodeName, error),
      );
      recorder.event(objectReference(pods, pod), 'Warning', 'NodeNotReady', 'Node is not ready');
    }
  }

  function tellOfRegistration(node: Node): void {
    const { name } = node.metadata;
    tell(node, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`);
  }

  function tell(node: Node, reason: string, message: string): void {
    recorder.event(objectReference(nodes, node), 'Normal', reason, message);
  }

  async function taintByConditions(name: string): Promise<ReconcileResult> {
    const node = nodeInformer.lister.getByKey(name);
    if (node === undefined) return reconciled;
    const { wanted, surplus } = noScheduleTaints(node);
    await unlessGone(swapTaints(nodeClient, node, wanted, surplus, clock.nowMs()));
    return reconciled;
  }
}
