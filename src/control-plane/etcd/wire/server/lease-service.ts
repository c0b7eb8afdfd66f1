import { StoreError } from '../../store.ts';
import { keyToBytes } from '../keys.ts';
import { itemBytes } from './answers.ts';
import { type Handlers, headerOf, type Served } from './served.ts';

/** About what the store needs for a lease. */
const leaseBytes = 1024;

/** etcd's service Lease. etcd: api/v3rpc/lease.go. */
export function leaseService(
  served: Served,
): Handlers<'leaseGrant' | 'leaseRevoke' | 'leaseKeepAlive' | 'leaseTimeToLive' | 'leaseLeases'> {
  const { member, random, room } = served;
  const { etcd } = member;
  /** Positive, and with all 16 hexadecimal digits. */
  const newId = () => (Buffer.from(random.bytes(8)).readBigUInt64BE() >> 2n) | (1n << 62n);
  return {
    async leaseGrant(request) {
      if (!room.mayGrowBy(leaseBytes)) throw new StoreError('no-space');
      const id = request.id === 0n ? newId() : request.id;
      const { revision, ttlSeconds } = await etcd.execute({
        type: 'grant',
        lease: id,
        ttlSeconds: Number(request.ttl),
      });
      return { header: headerOf(served, revision), id, ttl: BigInt(ttlSeconds) };
    },
    async leaseRevoke({ id }) {
      const { revision } = await etcd.execute({ type: 'revoke', lease: id });
      return { header: headerOf(served, revision) };
    },
    async *leaseKeepAlive(requests) {
      for await (const { id } of requests)
        yield { header: headerOf(served), id, ttl: BigInt((await etcd.keepAlive(id)) ?? 0) };
    },
    async leaseTimeToLive({ id, keys }, { weigh }) {
      await room.turn();
      const lease = await etcd.lease(id);
      if (keys) for (const key of lease?.keys ?? []) weigh(itemBytes + key.length);
      return {
        header: headerOf(served),
        id,
        ttl: BigInt(lease?.remainingSeconds ?? -1),
        grantedTtl: BigInt(lease?.grantedSeconds ?? 0),
        keys: keys ? lease?.keys.map(keyToBytes) : [],
      };
    },
    async leaseLeases(_, { weigh }) {
      await room.turn();
      const ids = await etcd.leases();
      weigh(ids.length * itemBytes);
      return { header: headerOf(served), leases: ids.map((id) => ({ id })) };
    },
  };
}
