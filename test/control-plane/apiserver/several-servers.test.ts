// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { type Harness, type Loose, refusal, settle, simplePod, startServer } from './harness.ts';
import { type Connection, deleteRaw, getRaw, sharedStore } from './shared-store.ts';

type Server = Harness & { readonly store: Connection };

/** Two servers that start together. Neither hears of the other's writes until it asks. */
async function startTwo(options: { readonly serviceRange?: string } = {}): Promise<readonly [Server, Server]> {
  const { connect } = sharedStore();
  const start = (seed: number) => startServer({ ...options, store: connect(), world: createSimulatedWorld(seed) });
  const servers = (await Promise.all([start(1), start(2)])) as [Server, Server];
  for (const { store } of servers) store.isLate = true;
  return servers;
}

const named = (name: string, more: object = {}) => ({ metadata: { name }, ...more });
const names = (list: Loose): string[] => list.items.map((item: Loose) => item.metadata.name);

describe('two API servers on one store', () => {
  it('each shows and decides by what the other has just written', async () => {
    const [a, b] = await startTwo();
    const created = await a.admin.create('configmaps', named('c', { data: { n: '1' } }));
    expect(await getRaw(a.store, '/registry/configmaps/default/c')).not.toContain('resourceVersion');
    await a.admin.create('configmaps', named('d'));
    expect(await b.admin.get('configmaps', 'c')).toEqual(created);

    await a.admin.patch('configmaps', 'c', { data: { n: '2' } });
    expect((await b.admin.get('configmaps', 'c', { resourceVersion: '0' })).data).toEqual({ n: '1' });
    await b.admin.patch('configmaps', 'c', { data: { n: '1' } }); // it would change nothing in the late cache
    expect((await a.admin.get('configmaps', 'c')).data).toEqual({ n: '1' });

    await a.admin.create('namespaces', named('new'));
    await b.admin.in('new').create('configmaps', named('c'));
    await a.admin.in('new').delete('configmaps', 'c');
    expect(names(await b.admin.in('new').list('configmaps'))).toEqual([]);

    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['list'] }];
    await a.admin.create('roles', named('r', { rules }));
    const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'r' };
    await a.admin.create('rolebindings', named('r', { roleRef, subjects: [{ kind: 'User', name: 'jin' }] }));
    expect(names(await b.as({ name: 'jin', groups: [] }).list('configmaps'))).toEqual(['c', 'd']);

    await a.admin.delete('configmaps', 'd');
    const watch = b.admin.watch('configmaps');
    await b.admin.list('configmaps');
    const deleted = await a.admin.delete('configmaps', 'c').then(() => a.store.status().revision);
    await b.admin.list('configmaps');
    expect(watch.summary().map((line) => line.replace(/^(ADDED c)@.*/, '$1'))).toEqual([
      'ADDED c',
      `DELETED c@${deleted}`,
    ]);
  });

  it('serves a kind that the other has just established, and keeps its APIService', async () => {
    const [a, b] = await startTwo();
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const spec = { group: 'a.example', scope: 'Cluster', names: { plural: 'cats', kind: 'Cat' }, versions };
    const definitions = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' };
    await a.request({ ...definitions, verb: 'create', body: named('cats.a.example', { spec }) });
    const cats = { group: 'a.example', version: 'v1', resource: 'cats' };
    await a.request({ ...cats, verb: 'create', body: named('tom', { apiVersion: 'a.example/v1', kind: 'Cat' }) });
    const key = '/registry/apiregistration.k8s.io/apiservices/v1.a.example';
    for (let turn = 0; turn < 5; turn++) await settle();
    const before = await a.store.range({ key });
    expect(names((await b.request({ ...cats, verb: 'list' })).object as Loose)).toEqual(['tom']);
    for (let turn = 0; turn < 5; turn++) await settle();
    expect([before.count, (await a.store.range({ key })).items]).toEqual([1, before.items]);
  });

  it('never gives out a cluster IP or a node port twice', async () => {
    const servers = await startTwo({ serviceRange: '10.0.0.0/28' });
    const create = (index: number, spec: object) =>
      (servers[index % 2] as Server).admin.create('services', named(`s${index}`, { spec }));
    const fixed = { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] };
    expect((await Promise.all([20, 21].map((index) => refusal(create(index, fixed))))).sort()).toEqual([
      expect.stringMatching(/^422 Invalid: .* 30080: provided port is already allocated$/),
      'was not refused',
    ]);
    // Each server can reserve all that is left, so they ask one at a time.
    for (let round = 0; round < 6; round++)
      await Promise.all([0, 1].map((index) => create(round * 2 + index, { ports: [{ port: 80 }] })));
    const { items } = await servers[0].admin.list('services');
    expect([items.length, new Set(items.map((item: Loose) => item.spec.clusterIP)).size]).toEqual([14, 14]);
    await servers[1].admin.list('services');
    expect((await servers[0].admin.list('ipaddresses')).items).toHaveLength(14);
  });

  it('tells watchers that a pod was deleted without a grace period', async () => {
    const [a, b] = await startTwo();
    await a.admin.create('serviceaccounts', named('default'));
    const { metadata } = await a.admin.create('pods', simplePod('p'));
    const watch = b.admin.watch('pods', { resourceVersion: metadata.resourceVersion });
    await a.admin.delete('pods', 'p', {
      gracePeriodSeconds: 0,
      preconditions: { resourceVersion: metadata.resourceVersion },
    });
    await b.admin.list('pods');
    await settle();
    expect(watch.events.map(({ type, object }) => `${type} ${object.metadata.deletionGracePeriodSeconds}`)).toEqual([
      'MODIFIED 0',
      'DELETED 0',
    ]);
  });

  it('keeps a quota', async () => {
    const servers = await startTwo();
    const hard = { configmaps: '3' };
    const quota = await servers[0].admin.create('resourcequotas', named('q', { spec: { hard } }));
    await servers[0].admin.update('resourcequotas/status', { ...quota, status: { hard, used: { configmaps: '0' } } });
    for (let round = 0; round < 4; round++)
      await Promise.allSettled(
        servers.map(({ admin }, index) => admin.create('configmaps', named(`c${round}${index}`))),
      );
    expect((await servers[1].admin.list('configmaps')).items).toHaveLength(3);
  });

  it('finishes a seed that another server has left half done', async () => {
    const { store, connect } = sharedStore();
    (await startServer({ store: connect() })).server.stop();
    const { keyCount } = store.status();
    await deleteRaw(store, '/registry/clusterrolebindings/');
    await deleteRaw(store, '/registry/services/');
    const problems: string[] = [];
    await Promise.all([1, 2, 3].map(() => startServer({ store: connect(), onProblem: (line) => problems.push(line) })));
    expect([store.status().keyCount, problems]).toEqual([keyCount + 1, []]); // with /registry/ranges/services
  });
});

describe('without a quorum', () => {
  it('writes and consistent reads time out, and all else goes on', async () => {
    const [a] = await startTwo();
    const open = a.admin.watch('configmaps', { resourceVersion: '0' });
    a.store.hasQuorum = false;
    const fresh = a.admin.watch('configmaps');
    const resourceAttributes = { verb: 'get', resource: 'pods' };
    const timedOut = '500 : etcdserver: request timed out';
    expect(
      await Promise.all(
        [
          a.admin.create('configmaps', named('c')),
          a.admin.get('namespaces', 'default'),
          a.admin.get('namespaces', 'default', { resourceVersion: '0' }),
          a.admin.create('selfsubjectaccessreviews', { spec: { resourceAttributes } }),
          a.admin.list('componentstatuses'),
          a.as({ name: 'jin', groups: [] }).list('pods'),
        ].map(refusal),
      ),
    ).toEqual([timedOut, timedOut, ...Array(3).fill('was not refused'), expect.stringMatching(/^403/)]);
    await settle();
    expect([open.closed, fresh.closed]).toEqual([[], [timedOut]]);
  });

  it('a server waits and comes up, unless it is stopped', async () => {
    const world = createSimulatedWorld(1);
    const store = Object.assign(sharedStore().connect(), { hasQuorum: false });
    const [kept, stopped] = [1, 2].map(() => createApiServer({ world, store, address: { ip: '10.0.0.1', port: 1 } }));
    const starts = [kept, stopped].map((server) => refusal(server?.start() as Promise<void>));
    await world.clock.advance(5000);
    stopped?.stop();
    store.hasQuorum = true;
    await world.clock.advance(1000);
    expect(await Promise.all(starts)).toEqual([
      'was not refused',
      '503 ServiceUnavailable: apiserver is shutting down',
    ]);
  });

  it('stop() ends watches and the requests that wait', async () => {
    const [a] = await startTwo();
    const watch = a.admin.watch('configmaps', { resourceVersion: '0' });
    a.store.confirm = () => new Promise(() => {});
    const waiting = refusal(a.admin.list('pods'));
    a.server.stop();
    expect([await waiting, watch.closed]).toEqual(['503 ServiceUnavailable: apiserver is shutting down', ['in order']]);
  });
});
