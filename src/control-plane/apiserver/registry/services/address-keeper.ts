import { deepFreeze, type Disposable } from '../../../../base/index.ts';
import {
  formatTime,
  type IPAddress,
  ipAddresses,
  type KubernetesObject,
  type Service,
} from '../../../../kubernetes/api/index.ts';
import { parseSloppyIpv4 } from '../../../../formats/index.ts';
import { isSharedStore, type Store, type TxnRequest } from '../../../etcd/index.ts';
import type { Clock, Random } from '../../../../platform/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { deleteOperation, putOperation } from '../commit.ts';

const family = 'ipaddress.kubernetes.io/ip-family';
const managedBy = 'ipaddress.kubernetes.io/managed-by';
const allocator = 'ipallocator.k8s.io';
const retryMs = 5000;

export interface AddressKeeperDeps {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly services: ResourceCache;
  readonly addresses: ResourceCache;
}

/** The object that says which Service has an address. Kubernetes: ipallocator, createIPAddress. */
export function serviceIpAddress(
  ip: string,
  namespace: string,
  name: string,
): Pick<IPAddress, 'apiVersion' | 'kind' | 'spec'> & {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
} {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IPAddress',
    metadata: { name: ip, labels: { [family]: 'IPv4', [managedBy]: allocator } },
    spec: { parentRef: { resource: 'services', namespace, name } },
  };
}

/** True if the address belongs to a Service of this server. Other addresses are only blocked for the allocator. */
export function isAllocated(object: KubernetesObject): boolean {
  return object.metadata.labels?.[managedBy] === allocator;
}

/**
 * Keeps one IPAddress for every cluster IP, and deletes those that no Service uses. It runs right after the write of a
 * Service, so that the write needn't wait. At the start, it repairs what is missing. Kubernetes: ipallocator and its
 * repair controller.
 */
export class AddressKeeper {
  private readonly deps: AddressKeeperDeps;
  /** Addresses that must be checked. */
  private readonly pending = new Set<string>();
  /** The Service of each address. */
  private readonly owners = new Map<string, Service>();
  /** Addresses whose write has failed. */
  private readonly failed = new Set<string>();
  private timer: Disposable | undefined;
  private stopped = false;

  constructor(deps: AddressKeeperDeps) {
    this.deps = deps;
    deps.services.onChange((object, previous) => {
      for (const ip of addressesOf(previous)) {
        if (this.owners.get(ip)?.metadata.uid === previous?.metadata.uid) this.owners.delete(ip);
        this.look(ip);
      }
      for (const ip of addressesOf(object)) {
        this.owners.set(ip, object as Service);
        this.look(ip);
      }
    });
    deps.addresses.onChange((object, previous) => {
      if (object === undefined && previous !== undefined) this.look(previous.metadata.name);
    });
  }

  stop(): void {
    this.stopped = true;
    this.timer?.dispose();
    this.pending.clear();
  }

  private look(ip: string): void {
    if (this.pending.size === 0) void Promise.resolve().then(() => this.mend());
    this.pending.add(ip);
  }

  private mend(): void {
    for (const ip of this.stopped ? [] : this.pending) {
      const request = this.repairOf(ip);
      // If somebody else writes first, either nothing is left to do, or their change starts another check.
      if (request !== undefined) this.deps.store.txn(request).catch(() => this.retry(ip));
    }
    this.pending.clear();
  }

  private repairOf(ip: string): TxnRequest | undefined {
    const { addresses, services } = this.deps;
    const key = addresses.keyOf('', ip);
    const owner = this.owners.get(ip);
    const existing = addresses.objects.get('', ip);
    if (existing !== undefined && !isAllocated(existing.object)) return undefined;
    const unchanged = { key, modRevision: existing?.modRevision ?? 0 };
    if (owner === undefined)
      return existing && { compare: [unchanged], operations: [deleteOperation(key, existing.object)] };
    if (existing !== undefined && isOf(existing.object as IPAddress, owner)) return undefined;
    const { namespace = '', name, resourceVersion } = owner.metadata;
    const next =
      existing === undefined
        ? this.newAddress(ip, owner)
        : { ...existing.object, spec: serviceIpAddress(ip, namespace, name).spec };
    // A server with a late cache must not bring back the address of a Service that is gone.
    const sameOwner = { key: services.keyOf(namespace, name), modRevision: Number(resourceVersion) };
    return { compare: [unchanged, sameOwner], operations: [putOperation(key, next)] };
  }

  /** Only a shared store gets well by itself. */
  private retry(ip: string): void {
    if (this.stopped || !isSharedStore(this.deps.store)) return;
    this.failed.add(ip);
    this.timer ??= this.deps.clock.schedule(retryMs, () => {
      this.timer = undefined;
      for (const each of this.failed) this.look(each);
      this.failed.clear();
    });
  }

  private newAddress(ip: string, owner: Service): KubernetesObject {
    const { clock, random } = this.deps;
    const wanted = serviceIpAddress(ip, owner.metadata.namespace ?? '', owner.metadata.name);
    const metadata = {
      ...wanted.metadata,
      uid: random.uuid(),
      creationTimestamp: formatTime(clock.nowMs()),
      resourceVersion: '',
    };
    return deepFreeze(ipAddresses.strategy.prepareForCreate({ ...wanted, metadata } as IPAddress));
  }
}

function isOf({ spec }: IPAddress, { metadata }: Service): boolean {
  return spec.parentRef?.name === metadata.name && spec.parentRef.namespace === metadata.namespace;
}

function addressesOf(object: KubernetesObject | undefined): readonly string[] {
  const ip = (object as Service | undefined)?.spec.clusterIP;
  return ip === undefined || parseSloppyIpv4(ip) === undefined ? [] : [ip];
}
