import { expect, it } from 'vitest';
import { createDeferred } from '../../../src/base/index.ts';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { openMemoryStore, type Store, StoreError } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { adminUser, refusal, settle, simplePod, startServer } from './harness.ts';

it('a server that is stopped leaves no timer and no watch, however often one is started on the store', async () => {
  const world = createSimulatedWorld(1);
  const memory = openMemoryStore();
  let watches = 0;
  const store: Store = {
    ...memory,
    watch(request) {
      const watch = memory.watch(request);
      watches++;
      return {
        dispose: () => {
          watches--;
          watch.dispose();
        },
      };
    },
  };
  const running = new Set<boolean>();
  const left = new Set<string>();
  for (let round = 0; round < 50; round++) {
    const server = createApiServer({ world, store, address: { ip: '10.0.0.1', port: 6443 } });
    await server.start();
    server
      .transportFor(adminUser)
      .watch(
        { group: '', version: 'v1', resource: 'pods', namespace: 'default' },
        { onEvents: () => {}, onClose: () => {} },
      );
    running.add(world.clock.pendingCount > 0 && watches > 0);
    server.stop();
    await world.clock.advance(60_000);
    left.add(`${world.clock.pendingCount} timers, ${watches} watches`);
  }
  expect({ running, left }).toEqual({ running: new Set([true]), left: new Set(['0 timers, 0 watches']) });
});

it('a pod that waits for its service account is refused at the stop, and leaves no timer', async () => {
  const { admin, server, world } = await startServer();
  const refused = refusal(admin.create('pods', simplePod('a')));
  await world.clock.advance(100);
  server.stop();
  await settle();
  expect(world.clock.pendingCount).toBe(0);
  expect(await refused).toBe('503 ServiceUnavailable: apiserver is shutting down');
});

it.each(['before', 'after'])('a write with many watchers that ends %s the stop leaves no timer', async (when) => {
  const { server, world } = await startServer();
  const flowControl = server.flowControl!;
  const pods = { urlPath: '/api/v1/pods', group: '', version: 'v1', resource: 'pods', namespace: '', name: '' };
  for (let count = 0; count < 20; count++) flowControl.watches.add({ ...pods, verb: 'watch' });
  const user = { name: 'alice', groups: ['system:authenticated'] };
  const ticket = flowControl.begin(user, { ...pods, verb: 'create' }, new Map());
  if (when === 'before') ticket.finish();
  server.stop();
  if (when === 'after') ticket.finish();
  expect(world.clock.pendingCount).toBe(0);
});

it('a CustomResourceDefinition that is being established at the stop is not tried again', async () => {
  const memory = openMemoryStore();
  const key = '/registry/apiextensions.k8s.io/customresourcedefinitions/';
  const { promise: statusWrite, resolve: reached } = createDeferred<(error: Error) => void>();
  const store: Store = {
    ...memory,
    async txn(request) {
      const { items } = await memory.range({ key, rangeEnd: `${key}z` });
      return items.length === 0 ? memory.txn(request) : new Promise((_, reject) => reached(reject));
    },
  };
  const { request, server, world } = await startServer({ store });
  const spec = {
    group: 'example.com',
    scope: 'Cluster',
    names: { plural: 'boats', kind: 'Boat' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  };
  const body = { metadata: { name: 'boats.example.com' }, spec };
  await request({
    verb: 'create',
    group: 'apiextensions.k8s.io',
    version: 'v1',
    resource: 'customresourcedefinitions',
    body,
  });
  const fail = await statusWrite;
  server.stop();
  fail(new StoreError('closed'));
  await settle();
  expect(world.clock.pendingCount).toBe(0);
});
