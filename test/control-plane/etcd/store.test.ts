import { expect, it } from 'vitest';
import {
  type Etcd,
  openDiskStore,
  openMemoryStore,
  reviveAsBytes,
  type Step,
} from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { describeEtcd } from './etcd-conformance.ts';
import { describeStore } from './store-conformance.ts';

const stores: Record<string, (world: SimulatedWorld) => Promise<Etcd>> = {
  memory: async ({ clock }) => openMemoryStore({ clock }),
  'a disk': ({ disk, clock }) => openDiskStore({ disk, clock, revive: reviveAsBytes }),
};
for (const [name, open] of Object.entries(stores)) {
  describeStore(name, () => open(createSimulatedWorld(1)));
  describeEtcd(name, async () => {
    const world = createSimulatedWorld(1);
    return { etcd: await open(world), advance: (durationMs) => world.clock.advance(durationMs) };
  });
}

it('refuses inner transactions that multiply to more than 1,024 operations', async () => {
  const times = (count: number, step: Step): Step => ({
    type: 'transaction',
    conditions: [],
    success: Array.from({ length: count }, () => step),
    failure: [],
  });
  const etcd = openMemoryStore();
  const read = { type: 'read', key: 'a' } as const;
  await expect(etcd.execute(times(30, times(30, read)))).resolves.toMatchObject({ succeeded: true });
  await expect(etcd.execute(times(40, times(40, read)))).rejects.toThrow('too many operations in txn request');
});
