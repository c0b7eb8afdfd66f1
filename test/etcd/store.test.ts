import { type Etcd, openDiskStore, openMemoryStore, reviveAsBytes } from '../../src/etcd/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../src/world/simulated/index.ts';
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
