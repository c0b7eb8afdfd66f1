// @module-tag long
// @module-tag isolated
import { describe, expect, it } from 'vitest';
import type { RequestTrace } from '../../../src/kubernetes/api/index.ts';
import type { Store, StoreEvent } from '../../../src/control-plane/etcd/index.ts';
import { collectGarbage } from '../../heap.ts';
import { openDoor } from './http/harness.ts';
import { type Harness, settle, simplePod, startServer, startServerForPods } from './harness.ts';

const mebibyte = 2 ** 20;

/** Bytes of all states that the store and the API server can still tell of. */
async function pastBytes(
  { store, admin }: Harness,
  resource: string,
): Promise<{ readonly store: number; readonly server: number }> {
  const watch = admin.watch(resource, { resourceVersion: String(oldestRevision(store)) });
  await settle();
  watch.dispose();
  const stored = changesOf(store).map(({ keyValue }) => JSON.stringify(keyValue.value.object).length);
  return { store: sum(stored), server: sum(watch.events.map(({ object }) => JSON.stringify(object).length)) };
}

const oldestRevision = (store: Store) => store.status().compactRevision;
const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

function changesOf(store: Store): readonly StoreEvent[] {
  const changes: StoreEvent[] = [];
  store
    .watch({
      key: '',
      rangeEnd: '\uffff',
      startRevision: oldestRevision(store) + 1,
      onEvents: (events) => changes.push(...events),
      onClose: () => undefined,
    })
    .dispose();
  return changes;
}

describe('the memory of a server', () => {
  it('keeps the latest 8 MiB of an object that is updated without end, and a watch goes on from there', async () => {
    const harness = await startServer();
    const { admin, world } = harness;
    await admin.create('configmaps', { metadata: { name: 'big' } });
    for (let index = 0; index < 100; index++) {
      await admin.patch('configmaps', 'big', { data: { text: String(index).padEnd(mebibyte, 'x') } });
      await world.clock.advance(1);
    }
    const { store, server } = await pastBytes(harness, 'configmaps');
    expect(server).toBe(store);
    expect(store).toBeGreaterThan(2 * mebibyte);
    expect(store).toBeLessThan(9 * mebibyte);
    const lost = admin.watch('configmaps', { resourceVersion: String(oldestRevision(harness.store) - 1) });
    await world.clock.advance(1);
    expect(lost.closed).toEqual([expect.stringMatching(/^410 Expired: too old resource version/)]);
  });

  it('lets go of the past after ten minutes', async () => {
    const harness = await startServer();
    const { admin, world } = harness;
    for (let index = 0; index < 200; index++) await admin.create('configmaps', { metadata: { name: `c${index}` } });
    await admin.deleteCollection('configmaps');
    const { revision } = harness.store.status();
    expect((await pastBytes(harness, 'configmaps')).store).toBeGreaterThan(0);
    await world.clock.advance(600_000);
    expect(await pastBytes(harness, 'configmaps')).toEqual({ store: 0, server: 0 });
    const old = admin.watch('configmaps', { resourceVersion: String(revision - 100) });
    await settle();
    expect([old.events, old.closed]).toEqual([[], [expect.stringMatching(/^410 Expired/)]]);
  });

  it('keeps the latest 2 MiB of Events where there are few pods', async () => {
    const { admin, world } = await startServer();
    const message = 'x'.repeat(1000);
    for (let index = 0; index < 4000; index++) {
      const involvedObject = { kind: 'Pod', namespace: 'default', name: 'web' };
      await admin.create('events', { metadata: { name: `e${index}` }, involvedObject, message });
      if (index % 500 === 0) await world.clock.advance(1000);
    }
    await world.clock.advance(1);
    const { items } = (await admin.list('events')) as unknown as {
      readonly items: readonly { readonly metadata: { readonly name: string } }[];
    };
    const names = new Set(items.map(({ metadata }) => metadata.name));
    expect([names.has('e3999'), names.has('e0')]).toEqual([true, false]);
    const bytes = JSON.stringify(items).length;
    expect(bytes).toBeGreaterThan(1.8 * mebibyte);
    expect(bytes).toBeLessThan(2.5 * mebibyte);
  });

  it('tells what admission changed of the latest large objects only', async () => {
    const { request } = await startServerForPods();
    const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'default' } as const;
    for (let index = 0; index < 40; index++) {
      const body = simplePod(`p${index}`, { annotations: { text: 'x'.repeat(200_000) } });
      await request({ ...pods, verb: 'create', body });
    }
    const traces = { group: 'lab.drydock.dev', version: 'v1alpha1', resource: 'requesttraces' } as const;
    const { object } = await request({ ...traces, verb: 'list', query: { fieldSelector: 'spec.resource=pods' } });
    const { items } = object as unknown as { readonly items: readonly RequestTrace[] };
    const withChanges = items.map(({ status }) => status.admission !== undefined);
    expect(withChanges).toHaveLength(40);
    expect([withChanges[0], withChanges.at(-1)]).toEqual([false, true]);
  });

  it('does not fill up with long names that nobody has', async () => {
    const { server } = await startServer();
    const door = await openDoor(server);
    const ask = async (rounds: number) => {
      for (let index = 0; index < rounds; index++) {
        const long = String(index).padEnd(200_000, 'x');
        await door.call('GET', `/${long}`);
        await door.call('GET', `/api/v1/namespaces/${long}/pods/${long}`, { headers: { accept: long } });
      }
      collectGarbage();
      return process.memoryUsage().heapUsed;
    };
    const before = await ask(5);
    const after = await ask(40); // 32 MB of text
    await door.server.close();
    server.stop();
    expect((after - before) / mebibyte).toBeLessThan(10);
  });
});
