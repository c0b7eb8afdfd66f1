import { expect, it } from 'vitest';
import { claimKey } from '../../../src/control-plane/etcd/remote/claim.ts';
import type { Endpoints, Send } from '../../../src/control-plane/etcd/remote/endpoints.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

/** An etcd that knows leases and one key, which nobody else wants. */
function fakeEtcd() {
  const etcd = { leases: new Set<bigint>(), leaseOfKey: undefined as bigint | undefined, refusesWrites: false };
  let id = 0n;
  const client = {
    async leaseGrant() {
      etcd.leases.add(++id);
      return { id };
    },
    async txn({ success }: { success: [{ put: { lease: bigint } }] }) {
      if (etcd.refusesWrites) throw new Error('etcdserver: request timed out');
      etcd.leaseOfKey = success[0].put.lease;
      return { responses: [] };
    },
    async *leaseKeepAlive(requests: AsyncIterable<{ id: bigint }>) {
      for await (const request of requests) yield { ttl: etcd.leases.has(request.id) ? 10n : 0n };
    },
  };
  const endpoints = { read: (send: Send<unknown>) => send(client as never, {} as never) } as Endpoints;
  return { etcd, endpoints };
}

it('writes its key again after its lease has ended, also if the first try fails', async () => {
  const { clock } = createSimulatedWorld(1);
  const { etcd, endpoints } = fakeEtcd();
  await claimKey(endpoints, clock, 'key', 'mine', () => expect.unreachable());
  etcd.leases.clear();
  etcd.leaseOfKey = undefined;
  etcd.refusesWrites = true;
  await clock.advance(4000);
  etcd.refusesWrites = false;
  await clock.advance(3000);
  expect(etcd.leaseOfKey).toBe(3n);
});
