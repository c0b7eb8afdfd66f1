import type { Contents, LeaseId } from '../commands.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { type Change, StoreError } from '../store.ts';

/** A lease lives longer than an election takes. etcd: one and a half election timeouts, rounded up. */
const ttlSecondsMin = 2;
/** etcd: lease.MaxLeaseTTL. */
const ttlSecondsMax = 9_000_000_000;

/** The leases and their keys. It knows no time: see LeaseTimer. etcd: lease/lessor.go. */
export class Leases {
  private readonly all = new Map<LeaseId, { readonly ttlSeconds: number; readonly keys: Set<string> }>();

  constructor(leases: Contents['leases'], mvcc: Mvcc) {
    for (const { id, ttlSeconds } of leases) this.all.set(id, { ttlSeconds, keys: new Set() });
    if (leases.length === 0) return;
    for (const { key, lease } of mvcc.statesFrom('', mvcc.revision))
      if (lease !== undefined) this.all.get(lease)?.keys.add(key);
  }

  has(id: LeaseId): boolean {
    return this.all.has(id);
  }

  list(): Contents['leases'] {
    return Array.from(this.all, ([id, { ttlSeconds }]) => ({ id, ttlSeconds }));
  }

  /** In order. */
  keysOf(id: LeaseId): readonly string[] {
    return [...(this.all.get(id)?.keys ?? [])].sort();
  }

  /** Returns the time to live that is granted, in seconds. Throws StoreError. */
  grant(id: LeaseId, wishedSeconds: number): number {
    if (wishedSeconds > ttlSecondsMax) throw new StoreError('ttl-too-large');
    if (this.all.has(id)) throw new StoreError('lease-exists');
    const ttlSeconds = Math.max(ttlSecondsMin, wishedSeconds);
    this.all.set(id, { ttlSeconds, keys: new Set() });
    return ttlSeconds;
  }

  /** Returns the keys that have to be deleted. Throws StoreError. */
  revoke(id: LeaseId): readonly string[] {
    const keys = this.keysOf(id);
    if (!this.all.delete(id)) throw new StoreError('lease-not-found');
    return keys;
  }

  /** Call it with every change. */
  follow({ events }: Change): void {
    if (this.all.size === 0) return;
    for (const { type, key, keyValue, previous } of events) {
      if (previous?.lease !== undefined) this.all.get(previous.lease)?.keys.delete(key);
      if (type === 'put' && keyValue.lease !== undefined) this.all.get(keyValue.lease)?.keys.add(key);
    }
  }
}
