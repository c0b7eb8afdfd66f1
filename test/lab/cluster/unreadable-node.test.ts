import { expect, it } from 'vitest';
import { reviveStoredValue } from '../../../src/control-plane/apiserver/index.ts';
import { encodeText } from '../../../src/base/index.ts';
import { startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

it("a cluster gets ready although a Node in etcd can't be read, and says how to mend it", async () => {
  const world = createSimulatedWorld(1);
  const store = openMemoryStore({ revive: reviveStoredValue });
  await store.execute({ type: 'put', key: '/registry/minions/node-2', value: encodeText('junk') });
  const lines: string[] = [];
  const cluster = await startCluster({ world, store, spec: { nodes: 2, log: (line) => lines.push(line) } });
  let isReady = false;
  void cluster.ready.then(() => (isReady = true));
  await world.clock.advance(3000);
  expect(isReady).toBe(true);
  expect(lines.join()).toContain('etcdctl del /registry/minions/node-2');
  await cluster.stop();
});
