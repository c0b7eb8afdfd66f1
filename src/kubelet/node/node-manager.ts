import { type Disposable, DisposableStore, jsonEqual } from '../../base/index.ts';
import {
  formatMicroTime,
  hasReason,
  type Lease,
  leases,
  type Node,
  type NodeCondition,
  nodes,
} from '../../api/index.ts';
import type { Client, EventRecorder, WatchSink } from '../../client/index.ts';
import type { Clock } from '../../world/index.ts';
import { buildNodeStatus, newNode, type NodeFacts, nodeLabels, nodeReference } from './node-status.ts';

/**
 * Registers a node, and updates its status and its Lease. Kubernetes: kubelet_node_status.go and
 * component-helpers/lease.
 */
export interface NodeManager extends Disposable {
  /** Resolves when the Node object is Ready. */
  readonly ready: Promise<void>;
  /** The newest version of the Node that the API server sent. */
  readonly node: Node | undefined;
  /** Writes the status now if it has changed, not only at the next period. */
  reportSoon(): void;
}

export interface NodeManagerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly recorder: EventRecorder;
  readonly facts: () => NodeFacts;
  readonly onError?: (error: unknown) => void;
}

/**
 * Kubernetes: nodeStatusUpdateFrequency and nodeStatusReportFrequency. The node's Lease lasts 40 s and is renewed every
 * 10 s.
 */
const statusPeriodMs = 10_000;
const reportPeriodMs = 300_000;
const leaseSeconds = 40;
const leaseRenewMs = 10_000;
/** The time between attempts to register. Kubernetes: registerWithAPIServer, 100 ms, doubled up to 7 s. */
const registerRetryMsInitial = 100;
const registerRetryMsMax = 7_000;
const leaseNamespace = 'kube-node-lease';

/** Starts to register the node, and retries until it succeeds. */
export function startNodeManager({ client, clock, recorder, facts, onError }: NodeManagerOptions): NodeManager {
  const store = new DisposableStore();
  const nodeClient = client.resource(nodes);
  const leaseClient = client.resource(leases);
  const { name } = facts().settings;
  const stopped = new AbortController();
  store.add({ dispose: () => stopped.abort() });
  let node: Node | undefined;
  let lease: Lease | undefined;
  let reportedMs = 0;
  let isDeleted = false;
  /** The last facts and status that were found to agree. They share their parts with the next, so comparing is cheap. */
  let agreed: { readonly facts: NodeFacts; readonly status: Node['status'] } | undefined;
  let extraReport: Disposable | undefined;
  store.add({ dispose: () => extraReport?.dispose() });
  /** While it is open, it keeps `node` up to date. */
  let watch: Disposable | undefined;
  const endWatch = () => {
    watch?.dispose();
    watch = undefined;
  };
  store.add({ dispose: endWatch });

  const tell = (reason: string, message: string) => recorder.event(nodeReference(name), 'Normal', reason, message);
  const every = (periodMs: number, run: () => Promise<void>) => {
    let timer: Disposable | undefined;
    store.add({ dispose: () => timer?.dispose() });
    const next = () => {
      if (!store.isDisposed) timer = clock.schedule(periodMs, tick);
    };
    const failed = (error: unknown) => {
      onError?.(error);
      next();
    };
    const tick = () => void run().then(next, failed);
    next();
  };

  const register = async () => {
    for (let delayMs = registerRetryMsInitial; !store.isDisposed; delayMs = Math.min(delayMs * 2, registerRetryMsMax)) {
      try {
        try {
          node = await nodeClient.create(newNode(facts(), clock.nowMs()));
        } catch (error) {
          if (!hasReason(error, 'AlreadyExists')) throw error;
          node = await adopt(await nodeClient.get({ name }));
        }
        const bootId = node.status?.nodeInfo?.bootID;
        const isRebooted = bootId !== undefined && bootId !== '' && bootId !== facts().bootId;
        if (isRebooted)
          recorder.event(
            nodeReference(name),
            'Warning',
            'Rebooted',
            `Node ${name} has been rebooted, boot id: ${facts().bootId}`,
          );
        if (isRebooted || !saysReady(node)) await writeStatus();
        reportedMs = clock.elapsedMs();
        return;
      } catch (error) {
        onError?.(error);
        await clock.sleep(delayMs, stopped.signal);
      }
    }
  };
  /**
   * Adds this kubelet's labels to a Node that already exists. Keeps its taints and pod CIDR, because others set them.
   */
  const adopt = async (existing: Node): Promise<Node> => {
    const labels = { ...existing.metadata.labels, ...nodeLabels(facts().settings) };
    if (jsonEqual(labels, existing.metadata.labels)) return existing;
    return nodeClient.update({ ...existing, metadata: { ...existing.metadata, labels } });
  };
  const writeStatus = async () => {
    if (node === undefined) return;
    try {
      node = await nodeClient.updateStatus({ ...node, status: buildNodeStatus(facts(), node.status, clock.nowMs()) });
    } catch (error) {
      endWatch(); // it may have missed something
      if (!hasReason(error, 'Conflict')) throw error;
      node = await nodeClient.get({ name });
      node = await nodeClient.updateStatus({ ...node, status: buildNodeStatus(facts(), node.status, clock.nowMs()) });
    }
    reportedMs = clock.elapsedMs();
  };
  /** Reads the Node and follows it from then on. Returns false if it was deleted. */
  const follow = async (): Promise<boolean> => {
    try {
      node = await nodeClient.get({ name });
    } catch (error) {
      if (!hasReason(error, 'NotFound')) throw error;
      // Like upstream's, this kubelet registers its Node only when it starts. A deleted Node stays away until then, or
      // until somebody creates it.
      if (!isDeleted)
        onError?.(new Error(`the Node ${name} was deleted; it comes back when this kubelet starts again`));
      isDeleted = true;
      return false;
    }
    isDeleted = false;
    if (store.isDisposed) return false;
    watch ??= nodeClient.watch({ fieldSelector: `metadata.name=${name}` }, { onEvents, onClose: endWatch });
    return true;
  };
  const onEvents: WatchSink<Node>['onEvents'] = (events) => {
    for (const { type, object } of events)
      if (type === 'DELETED') endWatch();
      else node = object;
  };
  /**
   * Runs every 10 s. Writes the status if something changed, and otherwise every 5 minutes. Others write conditions
   * too, so it looks at the watched Node. Kubernetes: tryUpdateNodeStatus, which asks its lister first.
   */
  const syncStatus = async () => {
    if ((watch === undefined && !(await follow())) || node === undefined) return;
    if (clock.elapsedMs() - reportedMs >= reportPeriodMs) return writeStatus();
    const now = { facts: facts(), status: node.status };
    if (agreed !== undefined && agreed.status === now.status && hasSameNews(agreed.facts, now.facts)) return;
    const next = buildNodeStatus(now.facts, now.status, clock.nowMs());
    if (jsonEqual(withoutHeartbeats(next), withoutHeartbeats(now.status))) agreed = now;
    else await writeStatus();
  };
  const renewLease = async () => {
    const renewTime = formatMicroTime(clock.nowMs());
    try {
      if (lease !== undefined) {
        lease = await leaseClient.update({ ...lease, spec: { ...lease.spec, renewTime } });
        return;
      }
      const owner = await nodeClient.get({ name }); // fails if the Node was deleted: then it needs no Lease
      lease = await leaseClient.create({
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: {
          name,
          namespace: leaseNamespace,
          ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid: owner.metadata.uid }],
        },
        spec: { holderIdentity: name, leaseDurationSeconds: leaseSeconds, renewTime },
      });
    } catch (error) {
      lease = undefined;
      if (hasReason(error, 'NotFound')) return; // the Lease was deleted with its Node, or the next call creates it
      if (!hasReason(error, 'AlreadyExists', 'Conflict')) throw error;
      const existing = await leaseClient.get({ namespace: leaseNamespace, name });
      lease = await leaseClient.update({
        ...existing,
        spec: { ...existing.spec, holderIdentity: name, leaseDurationSeconds: leaseSeconds, renewTime },
      });
    }
  };

  tell('Starting', 'Starting kubelet.');
  const ready = register().then(() => {
    if (store.isDisposed) return;
    for (const reason of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'])
      tell(reason, `Node ${name} status is now: ${reason}`);
    tell('NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
    tell('NodeReady', `Node ${name} status is now: NodeReady`);
    renewLease().catch((error: unknown) => onError?.(error));
    every(leaseRenewMs, renewLease);
    every(statusPeriodMs, syncStatus);
  });
  return {
    ready,
    get node() {
      return node;
    },
    reportSoon() {
      if (node === undefined || store.isDisposed) return;
      extraReport ??= clock.schedule(0, () => {
        extraReport = undefined;
        syncStatus().catch((error: unknown) => onError?.(error));
      });
    },
    dispose: () => store.dispose(),
  };
}

/** Compares the facts that can change while the kubelet runs. */
function hasSameNews(a: NodeFacts, b: NodeFacts): boolean {
  return (
    jsonEqual(a.images, b.images) && jsonEqual(a.pressures, b.pressures) && jsonEqual(a.volumesInUse, b.volumesInUse)
  );
}

function saysReady(node: Node): boolean {
  return (
    node.status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true
  );
}

function withoutHeartbeats(status: Node['status']): unknown {
  return {
    ...status,
    conditions: (status?.conditions ?? []).map(({ lastHeartbeatTime: _heartbeat, ...rest }: NodeCondition) => rest),
  };
}
