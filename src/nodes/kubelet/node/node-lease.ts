import { formatMicroTime, hasReason, type Lease, leases, nodes } from '../../../kubernetes/api/index.ts';
import { type Client, type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** Four times the period of its renewals. */
const leaseSeconds = 40;
const namespace = 'kube-node-lease';

/** The Lease of one node, which shows that its kubelet is alive. Kubernetes: component-helpers/lease. */
export class NodeLease {
  private readonly client: Client;
  private readonly resource: ResourceClient<Lease>;
  private readonly clock: Clock;
  private readonly name: string;
  private readonly onError: (error: unknown) => void;
  private lease: Lease | undefined;
  private isWaiting = false;

  constructor(client: Client, clock: Clock, name: string, onError: (error: unknown) => void) {
    this.client = client;
    this.resource = client.resource(leases);
    this.clock = clock;
    this.name = name;
    this.onError = onError;
  }

  /** Renews the Lease, or creates it. Does nothing while the last call waits for the API server. Never rejects. */
  async renew(): Promise<void> {
    if (this.isWaiting) return;
    this.isWaiting = true;
    const { lease } = this;
    const renewTime = formatMicroTime(this.clock.nowMs());
    try {
      this.lease = await (lease === undefined
        ? this.create(renewTime)
        : this.resource.update({ ...lease, spec: { ...lease.spec, renewTime } }));
    } catch (error) {
      this.lease = await this.recover(error, renewTime).catch((other: unknown) => void this.onError(other));
    }
    this.isWaiting = false;
  }

  private async create(renewTime: string): Promise<Lease> {
    const { name } = this;
    const owner = await this.client.resource(nodes).get({ name }); // fails if the Node was deleted: then it needs no Lease
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid: owner.metadata.uid }];
    const metadata = { name, namespace, ownerReferences };
    return this.resource.create({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata,
      spec: this.specAt(renewTime),
    });
  }

  private async recover(error: unknown, renewTime: string): Promise<Lease | undefined> {
    if (hasReason(error, 'NotFound')) return undefined; // the Lease was deleted with its Node, or the next call creates it
    if (!hasReason(error, 'AlreadyExists', 'Conflict')) throw error;
    const existing = await unlessGone(this.resource.get({ namespace, name: this.name }));
    return existing && this.resource.update({ ...existing, spec: { ...existing.spec, ...this.specAt(renewTime) } });
  }

  private specAt(renewTime: string): Lease['spec'] {
    return { holderIdentity: this.name, leaseDurationSeconds: leaseSeconds, renewTime };
  }
}
