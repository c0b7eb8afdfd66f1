import { type Disposable, jsonEqual } from '../../../base/index.ts';
import { hasReason, isNodeReady, type Node, type NodeCondition, nodes } from '../../../kubernetes/api/index.ts';
import {
  type Client,
  type EventRecorder,
  isRefusal,
  type ResourceClient,
  type WatchEvent,
} from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { startHeartbeat } from './heartbeat.ts';
import { NodeLease } from './node-lease.ts';
import { buildNodeStatus, newNode, type NodeFacts, nodeLabels, nodeReference, withHeartbeats } from './node-status.ts';

export interface NodeManagerOptions {
  readonly client: Client;
  readonly clock: Clock;
  /** For the waits between attempts to register. */
  readonly retryClock?: Clock;
  readonly recorder: EventRecorder;
  readonly facts: () => NodeFacts;
  readonly onError: (error: unknown) => void;
  readonly onRegistrationRefused?: (() => void) | undefined;
}

/** Kubernetes: nodeStatusReportFrequency. */
const reportPeriodMs = 300_000;
/** The time between attempts to register. Kubernetes: registerWithAPIServer, 100 ms, doubled up to 7 s. */
const registerRetryMsInitial = 100;
const registerRetryMsMax = 7_000;

/**
 * Registers a node, with retries until it succeeds, and updates its status and its Lease. Kubernetes:
 * kubelet_node_status.go and component-helpers/lease.
 */
export class NodeManager implements Disposable {
  private readonly clock: Clock;
  private readonly lease: NodeLease;
  /** While it is open, it keeps `node` up to date. */
  private watch: Disposable | undefined;
  /** The newest version of the Node that the API server sent. */
  node: Node | undefined;
  private reportedMs = 0;
  /** Grows when the facts may have changed. */
  private factsVersion = 0;
  /** The last version of the Node whose status agreed with the facts. Undefined if these may have changed since. */
  private agreed: Node | undefined;
  /** The running sync of the status. Until it ends, a beat starts no other. */
  private syncing: Promise<void> | undefined;
  private isDeleted = false;
  private extraReport: Disposable | undefined;
  private heartbeat: Disposable | undefined;
  private readonly options: NodeManagerOptions;
  private readonly nodes: ResourceClient<Node>;
  private readonly name: string;
  private readonly stopped = new AbortController();
  /** Resolves when the Node object is Ready. */
  readonly ready: Promise<void>;

  constructor(options: NodeManagerOptions) {
    const { client, clock, facts, onError } = options;
    this.options = options;
    this.clock = clock;
    this.nodes = client.resource(nodes);
    this.name = facts().settings.name;
    this.lease = new NodeLease(client, clock, this.name, onError);
    this.tell('Starting', 'Starting kubelet.');
    this.ready = this.register().then(() => {
      if (this.stopped.signal.aborted) return;
      this.tellOfReadiness();
      void this.lease.renew();
      this.heartbeat = startHeartbeat(clock, this);
    });
  }

  /** Says that the facts may have changed. Without this or reportSoon, they are not read again. */
  noteChange(): void {
    this.factsVersion++;
    this.agreed = undefined;
  }

  /** Writes the status now if it has changed, not only at the next period. */
  reportSoon(): void {
    this.noteChange();
    if (this.node === undefined || this.stopped.signal.aborted) return;
    this.extraReport ??= this.clock.schedule(0, async () => {
      this.extraReport = undefined;
      try {
        await this.syncStatus();
      } catch (error) {
        this.options.onError(error);
      }
    });
  }

  /** The heartbeat calls this every 10 s. Renews the Lease, and writes the status if it is due. */
  beat(): void {
    void this.lease.renew();
    try {
      this.syncing ??= this.syncStatus()
        ?.catch(this.options.onError)
        .then(() => void (this.syncing = undefined));
    } catch (error) {
      this.options.onError(error);
    }
  }

  /** Beats now, if the node is registered. */
  beatEarly(): void {
    if (this.heartbeat !== undefined) this.beat();
  }

  dispose(): void {
    this.stopped.abort();
    this.extraReport?.dispose();
    this.heartbeat?.dispose();
    this.endWatch();
  }

  private async register(): Promise<void> {
    const { clock, name, stopped } = this;
    const { facts, recorder, onError, retryClock = clock } = this.options;
    for (let delayMs = registerRetryMsInitial; !stopped.signal.aborted; delayMs *= 2) {
      try {
        try {
          this.node = await this.nodes.create(newNode(facts(), clock.nowMs()));
        } catch (error) {
          if (!isRefusal(error)) throw error;
          // Admission refuses before the store can say that the Node exists.
          const existing = await this.nodes.get({ name }).catch((other: unknown) => {
            throw hasReason(error, 'AlreadyExists') ? other : error;
          });
          this.node = await adopt(this.nodes, existing, facts());
        }
        const bootId = this.node.status?.nodeInfo?.bootID;
        const isRebooted = bootId !== undefined && bootId !== '' && bootId !== facts().bootId;
        const message = `Node ${name} has been rebooted, boot id: ${facts().bootId}`;
        if (isRebooted) recorder.event(nodeReference(name), 'Warning', 'Rebooted', message);
        if (isRebooted || !isNodeReady(this.node)) await this.writeStatus(this.node);
        this.reportedMs = clock.elapsedMs();
        return;
      } catch (error) {
        onError(error);
        if (isRefusal(error)) this.options.onRegistrationRefused?.();
        await retryClock.sleep(Math.min(delayMs, registerRetryMsMax), stopped.signal);
      }
    }
  }

  /**
   * Writes the status if something changed, and otherwise every 5 minutes. Others write conditions too, so it looks at
   * the watched Node. Kubernetes: tryUpdateNodeStatus, which asks its lister first.
   */
  private syncStatus(): Promise<void> | undefined {
    if (this.watch !== undefined) return this.writeIfDue();
    return this.follow().then((exists) => (exists ? this.writeIfDue() : undefined));
  }

  private writeIfDue(): Promise<void> | undefined {
    const { node } = this;
    if (node === undefined) return undefined;
    if (this.clock.elapsedMs() - this.reportedMs >= reportPeriodMs) return this.writeStatus(node);
    if (node === this.agreed) return undefined;
    if (!jsonEqual(withoutHeartbeats(this.statusOf(node)), withoutHeartbeats(node.status)))
      return this.writeStatus(node);
    this.agreed = node;
    return undefined;
  }

  private statusOf({ status }: Node): NonNullable<Node['status']> {
    return status !== undefined && status === this.agreed?.status
      ? withHeartbeats(status, this.clock.nowMs())
      : buildNodeStatus(this.options.facts(), status, this.clock.nowMs());
  }

  private async writeStatus(known: Node): Promise<void> {
    try {
      await this.update(known);
    } catch (error) {
      this.endWatch(); // it may have missed something
      if (!hasReason(error, 'Conflict')) throw error;
      await this.update((this.node = await this.nodes.get({ name: this.name })));
    }
    this.reportedMs = this.clock.elapsedMs();
  }

  private async update(known: Node): Promise<void> {
    const { factsVersion } = this;
    const status = this.statusOf(known);
    const node = (this.node = await this.nodes.updateStatus({ ...known, status }));
    this.agreed = factsVersion === this.factsVersion && jsonEqual(node.status, status) ? node : undefined;
  }

  /** Reads the Node and follows it from then on. Returns false if it was deleted. */
  private async follow(): Promise<boolean> {
    const { name } = this;
    try {
      this.node = await this.nodes.get({ name });
    } catch (error) {
      if (!hasReason(error, 'NotFound')) throw error;
      // Like upstream's, this kubelet registers its Node only when it starts. A deleted Node stays away until then, or
      // until somebody creates it.
      if (!this.isDeleted)
        this.options.onError(new Error(`the Node ${name} was deleted; it comes back when this kubelet starts again`));
      this.isDeleted = true;
      return false;
    }
    this.isDeleted = false;
    if (this.stopped.signal.aborted) return false;
    this.watch ??= this.nodes.watch(
      { fieldSelector: `metadata.name=${name}` },
      { onEvents: (events) => this.see(events), onClose: () => this.endWatch() },
    );
    return true;
  }

  private see(events: readonly WatchEvent<Node>[]): void {
    for (const { type, object } of events)
      if (type === 'DELETED') this.endWatch();
      else this.node = object;
  }

  private endWatch(): void {
    this.watch?.dispose();
    this.watch = undefined;
  }

  private tell(reason: string, message: string): void {
    this.options.recorder.event(nodeReference(this.name), 'Normal', reason, message);
  }

  private tellOfReadiness(): void {
    for (const reason of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'])
      this.tell(reason, `Node ${this.name} status is now: ${reason}`);
    this.tell('NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
    if (this.options.facts().networkProblem === undefined)
      this.tell('NodeReady', `Node ${this.name} status is now: NodeReady`);
  }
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
