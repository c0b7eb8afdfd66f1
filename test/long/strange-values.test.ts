import { expect, it } from 'vitest';
import { apiVersionOf, builtinResources } from '../../src/kubernetes/api/index.ts';
import { startCluster } from '../../src/lab/cluster/index.ts';
import { openMemoryStore, type Store } from '../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { deleteRaw, putRaw, sharedStore } from '../control-plane/apiserver/shared-store.ts';
import { tokenSigner } from '../support/simulated-lab.ts';
import { passUntil } from '../support/pass-until.ts';

// An error that nobody catches would end the real process. Here it fails the run.

const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
const selector = { matchLabels: labels };
const workloads: readonly (readonly [string, string, object])[] = [
  ['apps', 'deployments', { replicas: 2, selector, template }],
  ['apps', 'statefulsets', { selector, template }],
  ['apps', 'daemonsets', { selector, template }],
  ['batch', 'jobs', { template: { spec: { ...template.spec, restartPolicy: 'Never' } } }],
  ['policy', 'poddisruptionbudgets', { selector, minAvailable: 1 }],
  ['', 'services', { type: 'NodePort', selector: labels, ports: [{ port: 80 }] }],
  ['', 'persistentvolumeclaims', { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }],
];

async function startLab(store: Store, world = createSimulatedWorld(1)) {
  const pass = <T>(work: Promise<T>) => passUntil(world.clock, work, 600_000);
  const cluster = await pass(startCluster({ world, store, spec: { nodes: 2, tokenSigner } }));
  const send = (group: string, resource: string, request: object) =>
    pass(
      cluster.adminTransport.request({ group, version: 'v1', resource, namespace: 'default', verb: 'get', ...request }),
    ) as Promise<any>;
  return {
    world,
    stop: () => pass(cluster.stop()),
    /** Resolves with the number of ready pods of the Deployment. */
    async runWorkloads(name: string): Promise<number> {
      for (const [group, resource, spec] of workloads)
        await send(group, resource, { verb: 'create', body: { metadata: { name }, spec: structuredClone(spec) } });
      await world.clock.advance(60_000);
      return (await send('apps', 'deployments', { name })).status.readyReplicas;
    },
  };
}

/** The object without one of its parts, for each part. */
function* withHoles(value: unknown): Generator<unknown> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, part] of Object.entries(value)) {
    const put = (other: unknown) => Object.assign(Array.isArray(value) ? [] : {}, value, { [key]: other });
    yield put(undefined);
    for (const each of withHoles(part)) yield put(each);
  }
}

it('a cluster on a shared store writes no more than on its own when nothing happens', async () => {
  const counts: number[] = [];
  for (const store of [openMemoryStore(), sharedStore().connect()]) {
    const lab = await startLab(store);
    expect(await lab.runWorkloads('web')).toBe(2);
    const { revision } = store.status();
    await lab.world.clock.advance(600_000);
    counts.push(store.status().revision - revision);
    await lab.stop();
  }
  expect(counts[1]).toBeLessThan((counts[0] as number) * 1.05);
});

it('a cluster and its next start survive an empty object of each kind, and any missing field', async () => {
  const store = openMemoryStore();
  const lab = await startLab(store);
  await lab.runWorkloads('web');
  const { items } = await store.range({ key: '/registry/', rangeEnd: '/registry0' });
  for (const each of builtinResources) {
    const key = `${each.storagePrefix ?? `/registry/${each.resource}`}/${each.namespaced ? 'default/' : ''}empty`;
    if (each.conversion === undefined)
      await putRaw(store, key, { apiVersion: apiVersionOf(each), kind: each.kind, metadata: {} });
  }
  const ofEachKind = new Map(items.map(({ key, value }) => [(value.object as { kind: string }).kind, { key, value }]));
  for (const { key, value } of ofEachKind.values()) {
    for (const object of [...withHoles(value.object), value.object]) {
      await putRaw(store, key, object as object);
      await lab.world.clock.advance(200);
    }
  }
  await lab.stop();
  const next = await startLab(store, lab.world);
  expect(await next.runWorkloads('other')).toBe(2);
  await next.stop();
});

it.each(['deleted', 'garbage'])('a cluster and its next start survive if every key is %s', async (how) => {
  const store = openMemoryStore();
  const lab = await startLab(store);
  await lab.runWorkloads('web');
  const { items } = await store.range({ key: '/registry/', rangeEnd: '/registry0' });
  if (how === 'deleted') await deleteRaw(store, '/registry/');
  else for (const { key } of items) await putRaw(store, key, 'hello');
  await lab.world.clock.advance(120_000);
  await lab.stop();
  if (how === 'garbage') {
    const broken = await startLab(store, lab.world);
    await lab.world.clock.advance(30_000);
    await deleteRaw(store, '/registry/');
    await broken.stop();
  }
  const next = await startLab(store, lab.world);
  expect(await next.runWorkloads('other')).toBe(2);
  await next.stop();
});
