import { type Disposable, DisposableStore, jsonEqual } from '../../base/index.ts';
import { hasReason, isNodeReady, type Node, type NodeCondition, nodes } from '../../api/index.ts';
import type { Client, EventRecorder, ResourceClient, WatchSink } from '../../client/index.ts';
import type { Clock } from '../../world/index.ts';
import { NodeLease } from './node-lease.ts';
import { buildNodeStatus, newNode, type NodeFacts, nodeLabels, nodeReference, withHeartbeats } from './node-status.ts';

/**
 * Registers a node, and updates its status and its Lease. Kubernetes: kubelet_node_status.go and
 * component-helpers/lease.
 */
export interface NodeManager extends Disposable {
  /** Resolves when the Node object is Ready. */
  readonly ready: Promise<void>;
  /** The newest version of the Node that the API server sent. */
  readonly node: Node | undefined;
  /** Says that the facts may have changed. Without this or reportSoon, they are not read again. */
  noteChange(): void;
  /** Writes the status now if it has changed, not only at the next period. */
  reportSoon(): void;
}

export interface NodeManagerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly recorder: EventRecorder;
  readonly facts: () => NodeFacts;
  readonly onError: (error: unknown) => void;
}

/** How often the Lease is renewed and the status is checked. Kubernetes: nodeStatusUpdateFrequency. */
const periodMs = 10_000;
/** Kubernetes: nodeStatusReportFrequency. */
const reportPeriodMs = 300_000;
/** The time between attempts to register. Kubernetes: registerWithAPIServer, 100 ms, doubled up to 7 s. */
const registerRetryMsInitial = 100;
const registerRetryMsMax = 7_000;

/** Starts to register the node, and retries until it succeeds. */
export function startNodeManager({ client, clock, recorder, facts, onError }: NodeManagerOptions): NodeManager {
  const store = new DisposableStore();
  const nodeClient = client.resource(nodes);
  const { name } = facts().settings;
  const stopped = new AbortController();
  let node: Node | undefined;
  let reportedMs = 0;
  let isDeleted = false;
  /** Grows when the facts may have changed. */
  let factsVersion = 0;
  /** The last status that was found to agree with the facts, and with which version of them. */
  let agreed: { readonly status: Node['status']; readonly factsVersion: number } | undefined;
  let extraReport: Disposable | undefined;
  let timer: Disposable | undefined;
  /** While it is open, it keeps `node` up to date. */
  let watch: Disposable | undefined;
  const endWatch = () => {
    watch?.dispose();
    watch = undefined;
  };
  for (const dispose of [() => stopped.abort(), () => extraReport?.dispose(), () => timer?.dispose(), endWatch])
    store.add({ dispose });

  const tell = (reason: string, message: string) => recorder.event(nodeReference(name), 'Normal', reason, message);
  const register = async () => {
    for (let delayMs = registerRetryMsInitial; !store.isDisposed; delayMs = Math.min(delayMs * 2, registerRetryMsMax)) {
      try {
        try {
          node = await nodeClient.create(newNode(facts(), clock.nowMs()));
        } catch (error) {
          if (!hasReason(error, 'AlreadyExists')) throw error;
          node = await adopt(nodeClient, await nodeClient.get({ name }), facts());
        }
        const bootId = node.status?.nodeInfo?.bootID;
        const isRebooted = bootId !== undefined && bootId !== '' && bootId !== facts().bootId;
        const message = `Node ${name} has been rebooted, boot id: ${facts().bootId}`;
        if (isRebooted) recorder.event(nodeReference(name), 'Warning', 'Rebooted', message);
        if (isRebooted || !isNodeReady(node)) await writeStatus();
        reportedMs = clock.elapsedMs();
        return;
      } catch (error) {
        onError(error);
        await clock.sleep(delayMs, stopped.signal);
      }
    }
  };
  const isAgreed = ({ status }: Node) => agreed?.factsVersion === factsVersion && agreed.status === status;
  const statusOf = (known: Node) =>
    known.status !== undefined && isAgreed(known)
      ? withHeartbeats(known.status, clock.nowMs())
      : buildNodeStatus(facts(), known.status, clock.nowMs());
  const update = async (known: Node) => {
    const sent = { status: statusOf(known), factsVersion };
    node = await nodeClient.updateStatus({ ...known, status: sent.status });
    agreed = jsonEqual(node.status, sent.status) ? { ...sent, status: node.status } : undefined;
  };
  const writeStatus = async () => {
    if (node === undefined) return;
    try {
      await update(node);
    } catch (error) {
      endWatch(); // it may have missed something
      if (!hasReason(error, 'Conflict')) throw error;
      await update((node = await nodeClient.get({ name })));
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
      if (!isDeleted) onError(new Error(`the Node ${name} was deleted; it comes back when this kubelet starts again`));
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
  const syncStatus = (): Promise<void> | undefined =>
    watch === undefined ? follow().then((exists) => (exists ? writeIfDue() : undefined)) : writeIfDue();
  const writeIfDue = (): Promise<void> | undefined => {
    if (node === undefined) return undefined;
    if (clock.elapsedMs() - reportedMs >= reportPeriodMs) return writeStatus();
    if (isAgreed(node)) return undefined;
    if (!jsonEqual(withoutHeartbeats(statusOf(node)), withoutHeartbeats(node.status))) return writeStatus();
    agreed = { status: node.status, factsVersion };
    return undefined;
  };
  const lease = new NodeLease(client, clock, name, onError);
  /** While it waits for the API server, the status misses its turn. */
  let syncing: Promise<void> | undefined;
  const tick = () => {
    timer = clock.schedule(periodMs, tick);
    void lease.renew();
    try {
      syncing ??= syncStatus()
        ?.catch(onError)
        .then(() => void (syncing = undefined));
    } catch (error) {
      onError(error);
    }
  };

  tell('Starting', 'Starting kubelet.');
  const ready = register().then(() => {
    if (store.isDisposed) return;
    tellOfReadiness(tell, name);
    void lease.renew();
    timer = clock.schedule(periodMs, tick);
  });
  return {
    ready,
    get node() {
      return node;
    },
    noteChange() {
      factsVersion++;
    },
    reportSoon() {
      factsVersion++;
      if (node === undefined || store.isDisposed) return;
      extraReport ??= clock.schedule(0, async () => {
        extraReport = undefined;
        try {
          await syncStatus();
        } catch (error) {
          onError(error);
        }
      });
    },
    dispose: () => store.dispose(),
  };
}

function tellOfReadiness(tell: (reason: string, message: string) => void, name: string): void {
  for (const reason of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'])
    tell(reason, `Node ${name} status is now: ${reason}`);
  tell('NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
  tell('NodeReady', `Node ${name} status is now: NodeReady`);
}

/** Adds this kubelet's labels to a Node that already exists. Its taints and pod CIDR stay: others set them. */
async function adopt(nodeClient: ResourceClient<Node>, existing: Node, { settings }: NodeFacts): Promise<Node> {
  const labels = { ...existing.metadata.labels, ...nodeLabels(settings) };
  if (jsonEqual(labels, existing.metadata.labels)) return existing;
  return nodeClient.update({ ...existing, metadata: { ...existing.metadata, labels } });
}

function withoutHeartbeats(status: Node['status']): unknown {
  return {
    ...status,
    conditions: (status?.conditions ?? []).map(({ lastHeartbeatTime: _heartbeat, ...rest }: NodeCondition) => rest),
  };
}
