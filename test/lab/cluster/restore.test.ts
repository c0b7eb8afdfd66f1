import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ciphers } from '../../../src/control-plane/apiserver/http/index.ts';
import { readEncryptionConfiguration } from '../../../src/control-plane/apiserver/index.ts';
import { decodeText, encodeBase64, encodeText } from '../../../src/base/index.ts';
import type { ClusterSpec } from '../../../src/lab/cluster/cluster-spec.ts';
import { allKeys, type Command, type Etcd, type KeyValue, StoreError } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { admin, startSimulatedLab } from '../../support/simulated-lab.ts';
import { fileOf } from '../../control-plane/etcd/backup-samples.ts';
import { type Loose, merge, namesOf, refusal } from '../../support/resource.ts';

const lab = 'lab.drydock.dev/v1alpha1';

async function startLab(nodes = 2, spec: Partial<ClusterSpec> = {}) {
  const fixture = await startSimulatedLab({ nodes, ...spec });
  const { cluster, resource, eventually, advance } = fixture;
  /** Lets time pass until a promise is settled. */
  const settled = async <T>(promise: Promise<T>): Promise<T> => {
    let isOver = false;
    void promise.catch(() => undefined).then(() => (isOver = true));
    await eventually('the answer', () => vi.dynamicImportSettled().then(() => isOver));
    return promise;
  };
  onTestFinished(() => settled(fixture.stop()));
  const store = () => cluster.controlPlanes.store;
  const keys = async () => (await settled(store().range(allKeys))).items;
  const pods = async () => (await settled(resource('v1', 'pods', 'shop').list())).items;
  const create = (groupVersion: string, plural: string, body: object, namespace?: string, user = admin) =>
    settled(resource(groupVersion, plural, namespace, user).create(body));
  return {
    ...fixture,
    settled,
    store,
    keys,
    pods,
    create,
    execute: (command: Command) => settled((store() as Etcd).execute(command)),
    textAt: async (key: string) => {
      const item = (await keys()).find((each) => each.key === key);
      return item && decodeText(item.value.bytes());
    },
    revision: () => String(store().status().revision),
    snapshot: async (more: readonly KeyValue[] = []) =>
      encodeBase64(
        await fileOf({ revision: store().status().revision, items: [...(await keys()), ...more], leases: [] }),
      ),
    restore: async (spec: object, user = admin, query = {}) =>
      (await settled(resource(lab, 'restores', undefined, user).create({ metadata: {}, spec }, query))).status as Loose,
    /** A namespace with a Secret, a Service, and a StatefulSet whose pods have claims. */
    async openShop(replicas = 2) {
      const [labels, name] = [{ app: 'web' }, 'web'];
      await create('v1', 'namespaces', { metadata: { name: 'shop' } });
      await create('v1', 'secrets', { metadata: { name }, stringData: { key: 'hidden' } }, 'shop');
      await create('v1', 'services', { metadata: { name }, spec: { selector: labels, ports: [{ port: 80 }] } }, 'shop');
      const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
      const containers = [{ name, image: 'nginx', volumeMounts: [{ name, mountPath: '/data' }] }];
      const template = { metadata: { labels }, spec: { containers } };
      const volumeClaimTemplates = [{ metadata: { name }, spec: claim }];
      const set = { replicas, selector: { matchLabels: labels }, template, volumeClaimTemplates };
      await create('apps/v1', 'statefulsets', { metadata: { name }, spec: set }, 'shop');
      await advance(15_000);
    },
    async closeShop() {
      await settled(resource('v1', 'namespaces').delete('shop'));
      await advance(20_000);
    },
  };
}

const running = (pods: readonly Loose[]) =>
  pods.map(({ metadata, spec, status }) => {
    const [{ ready = false, restartCount = 0 } = {}] = status.containerStatuses ?? [];
    return { uid: metadata.uid, node: spec.nodeName, ready, restartCount };
  });

const stored = (key: string, value: object | string): KeyValue => {
  const bytes = encodeText(typeof value === 'string' ? value : JSON.stringify(value));
  return { key, value: { object: undefined, bytes: () => bytes }, createRevision: 2, modRevision: 2, version: 1 };
};

function encryptionBy(provider: string) {
  const providers = [{ [provider]: { keys: [{ name: 'one', secret: btoa('k'.repeat(32)) }] } }];
  const file = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration' };
  return readEncryptionConfiguration({ ...file, resources: [{ resources: ['secrets'], providers }] }, ciphers);
}

describe('a restore', () => {
  it('names the way that works without a quorum', async () => {
    const own = await startLab(1, { folder: 'my lab', controlPlanes: 3 });
    const revision = own.revision();
    for (const name of ['etcd-2', 'etcd-3'])
      await own.settled(own.resource(lab, 'raftmembers').patch(name, { spec: { state: 'Stopped' } }, merge));
    await own.advance(5000);
    await expect(own.restore({ revision })).rejects.toThrow(
      /has no quorum.*drydock up --restore FILE --data-dir "my lab"$/s,
    );
  });

  it.each([1, 3])('brings objects back with their uids, and can be undone (control planes: %i)', async (count) => {
    const own = await startLab(2, { controlPlanes: count });
    await own.openShop();
    const [before, snapshot] = [running(await own.pods()), await own.snapshot()];
    expect(before.map(({ ready }) => ready)).toEqual([true, true]);
    await own.closeShop();
    await own.create('v1', 'secrets', { metadata: { name: 'later' } }, 'default');
    // The plan does not list what the cluster keeps for itself.
    const spec = { attacher: 'example.com', nodeName: 'node-1', source: { persistentVolumeName: 'data' } };
    await own.create('storage.k8s.io/v1', 'volumeattachments', { metadata: { name: 'csi-0a1b' }, spec });
    const secrets = async () => namesOf(await own.settled(own.resource('v1', 'secrets').list()));

    const planned = await own.restore({ snapshot }, admin, { dryRun: 'All' });
    expect(planned.created.examples.slice(0, 1)).toEqual(['Namespace shop']);
    expect(planned).toMatchObject({ deleted: { count: 1, examples: ['Secret default/later'] }, changed: { count: 0 } });
    expect(await own.pods()).toEqual([]);

    const { undoRevision, fromAnotherLab } = await own.restore({ snapshot });
    const entries = (await own.resource(lab, 'raftentries').list({ fieldSelector: 'spec.origin=Person' })).items;
    const { verb, key } = entries.at(-1)?.spec ?? {};
    expect([verb, key]).toEqual([count === 1 ? undefined : 'txn', undefined]);
    await own.advance(15_000);
    expect([running(await own.pods()), await secrets(), fromAnotherLab]).toEqual([before, ['web'], false]);
    const [slice] = (await own.settled(own.resource('discovery.k8s.io/v1', 'endpointslices', 'shop').list())).items;
    expect(slice?.endpoints.map(({ addresses }: Loose) => addresses[0]).sort()).toEqual(
      (await own.pods()).map(({ status }) => status.podIP).sort(),
    );

    await own.settled(own.store().compact(Number(own.revision())));
    await own.restore({ revision: undoRevision });
    await own.advance(5000);
    expect([await own.pods(), await secrets()]).toEqual([[], ['later']]);
  });

  it('to a moment when a node was lost repairs it, evicts no pod, and keeps the machines of today', async () => {
    const own = await startLab();
    await own.openShop();
    const before = running(await own.pods());
    await own.create(lab, 'faults', {
      metadata: { name: 'plug' },
      spec: { type: 'NodeStopped', node: before[0]?.node },
    });
    await own.advance(320_000);
    const revision = own.revision();
    await own.create(lab, 'machines', { metadata: { name: 'node-3' } });
    await own.advance(120_000);
    expect((await own.pods())[0]?.metadata.deletionTimestamp).toBeDefined();

    await own.restore({ revision });
    await own.advance(330_000);
    expect(running(await own.pods())).toEqual(before);
    const nodes = (await own.resource('v1', 'nodes').list()).items;
    expect(nodes.map(({ spec }) => spec.taints)).toEqual([undefined, undefined, undefined]);
    expect((await own.resource(lab, 'faults').list()).items).toEqual([]);
  });

  it('to the past on disk, which has no Secrets, keeps those of today and says so', async () => {
    const own = await startLab();
    await own.openShop(0);
    const revision = own.revision();
    await own.create('v1', 'namespaces', { metadata: { name: 'later' } });
    for (const namespace of ['later', 'default'])
      await own.create('v1', 'secrets', { metadata: { name: namespace } }, namespace);
    const range = own.store().range.bind(own.store());
    vi.spyOn(own.store(), 'range').mockImplementation(async (request) => {
      const result = await range(request);
      if (request.revision === undefined) return result;
      if (!request.past) throw new StoreError('compacted');
      return { ...result, items: result.items.filter(({ key }) => !key.includes('/secrets/')) };
    });
    expect((await own.restore({ revision })).keepsSecrets).toBe(true);
    expect(namesOf(await own.resource('v1', 'secrets').list())).toEqual(['default', 'web']);
  });

  it('can be undone with its Secrets by a later process, and keeps five snapshots for that', async () => {
    const { disk: undoDisk } = createSimulatedWorld(1);
    const encryption = encryptionBy('aescbc');
    const own = await startLab(1, { undoDisk, encryption });
    const snapshot = await own.snapshot();
    const undos = [];
    for (const name of 'abcdef') {
      await own.create('v1', 'secrets', { metadata: { name }, stringData: { key: 'hidden' } }, 'default');
      undos.push((await own.restore({ snapshot })).undoRevision);
    }
    const files = undos.map((revision, index) => `${index + 1}-revision-${revision}.db`).slice(1);
    expect(await undoDisk.list('')).toEqual(files);
    expect(Buffer.from((await undoDisk.read(files[0] ?? '')) ?? []).includes(btoa('hidden'))).toBe(false);
    const later = await startLab(1, { undoDisk, encryption });
    expect((await later.restore({ revision: undos[1] })).keepsSecrets).toBe(false);
    expect(namesOf(await later.resource('v1', 'secrets').list())).toEqual(['b']);
  });

  it('changes nothing if the state before it cannot be saved', async () => {
    const { disk: undoDisk } = createSimulatedWorld(1);
    undoDisk.capacityBytes = 100;
    const own = await startLab(1, { undoDisk });
    const revision = own.revision();
    await own.create('v1', 'secrets', { metadata: { name: 'mine' } }, 'default');
    expect(await refusal(own.restore({ revision }))).toMatch(/nothing was restored, because the current state can't/);
    expect(namesOf(await own.resource('v1', 'secrets').list())).toEqual(['mine']);
  });

  it('to the first revision gives a new cluster that works', async () => {
    const own = await startLab(1, { systemPods: true });
    const system = async () =>
      (await own.keys())
        .map(({ key }) => key)
        .filter((key) => !/events|csinodes|kube-dns-|pods\/kube-system\/(coredns|kube-proxy)-/.test(key));
    await own.advance(15_000);
    const before = await system();
    await own.openShop(1);
    await own.restore({ revision: '1' });
    await own.advance(15_000);
    expect(await system()).toEqual(before);
  });

  it("of another lab's backup adds its nodes, and replaces its authority and its tokens", async () => {
    const other = await startLab(3, { authorityPem: 'another authority' });
    await other.openShop(3);
    const metadata = { name: 'token', annotations: { 'kubernetes.io/service-account.name': 'default' } };
    await other.create('v1', 'secrets', { metadata, type: 'kubernetes.io/service-account-token' }, 'shop');
    await other.advance(2000);
    await other.resource('v1', 'secrets', 'shop').patch('token', { stringData: { token: 'signed there' } }, merge);

    const own = await startLab(1);
    expect((await own.restore({ snapshot: await other.snapshot() })).fromAnotherLab).toBe(true);
    await own.advance(90_000);
    expect(running(await own.pods())).toEqual(running(await other.pods()));
    const { data } = await own.resource('v1', 'secrets', 'shop').get('token');
    const published = (await own.resource('v1', 'configmaps', 'shop').get('kube-root-ca.crt')).data['ca.crt'];
    expect([published, atob(data['ca.crt']), atob(data.token).slice(0, 9)]).toEqual([
      'the authority',
      'the authority',
      'unsigned.',
    ]);
  });

  it('of a lab that has gained time puts the time forward, so that no object is from the future', async () => {
    const other = await startLab(1);
    await other.advance(1000);
    await other.resource(lab, 'clocks').patch('cluster', { spec: { speed: 20 } }, merge);
    await other.advance(30_000);
    await other.openShop(1);
    const snapshot = await other.snapshot();
    const [pod] = await other.pods();
    const createdMs = Date.parse(pod?.metadata.creationTimestamp ?? '');

    const own = await startLab(1);
    await own.advance(60_000); // the machine's time is later than the snapshot
    await own.restore({ snapshot }, admin, { dryRun: 'All' });
    expect(own.cluster.clock.nowMs()).toBe(own.world.clock.nowMs());
    expect(Date.parse((await own.restore({ snapshot })).clockMovedTo)).toBeGreaterThanOrEqual(createdMs);
    expect(own.cluster.clock.nowMs()).toBeGreaterThanOrEqual(createdMs);
    await own.advance(15_000);
    expect(running(await own.pods())).toEqual(running(await other.pods()));

    // The next snapshot passes the time on.
    const third = await startLab(1);
    await third.advance(90_000);
    await third.restore({ snapshot: await own.snapshot() });
    expect(third.cluster.clock.nowMs()).toBeGreaterThanOrEqual(createdMs);
  });

  it('does not move the time for a wrong date, and by a year at most', async () => {
    const own = await startLab(1);
    await own.advance(1000);
    const metadata = { name: 'late', namespace: 'default', uid: 'late', creationTimestamp: '2099-01-01T00:00:00Z' };
    const late = stored('/registry/configmaps/default/late', { apiVersion: 'v1', kind: 'ConfigMap', metadata });
    expect((await own.restore({ snapshot: await own.snapshot([late]) })).clockMovedTo).toBeUndefined();
    expect(own.cluster.clock.nowMs()).toBe(own.world.clock.nowMs());

    const status = { speed: 1, time: '2099-01-01T00:00:00Z', realTime: '2026-01-01T00:00:00Z' };
    const clock = stored('/registry/clocks/cluster', { metadata: { name: 'cluster' }, status });
    const items = (await own.keys()).map((item) => (item.key === clock.key ? clock : item));
    const snapshot = encodeBase64(await fileOf({ revision: own.store().status().revision, items, leases: [] }));
    await own.restore({ snapshot });
    expect(own.cluster.clock.nowMs() - own.world.clock.nowMs()).toBe(366 * 24 * 3_600_000);
  });

  it('keeps Secrets encrypted, and is refused without their key', async () => {
    const own = await startLab(1, { encryption: encryptionBy('aesgcm') });
    await own.openShop(0);
    const [revision, snapshot] = [own.revision(), await own.snapshot()];
    for (const spec of [{ revision }, { snapshot }]) {
      await own.closeShop();
      await own.restore(spec);
      const { value } = (await own.keys()).find(({ key }) => key === '/registry/secrets/shop/web') as KeyValue;
      expect(decodeText(value.bytes())).toMatch(/^k8s:enc:aesgcm:v1:one:/);
      expect((await own.resource('v1', 'secrets', 'shop').get('web')).data).toEqual({ key: btoa('hidden') });
    }
    expect(await refusal((await startLab(1)).restore({ snapshot }))).toMatch(/^400 .*encrypted with the key "one"/);
  });

  it('does not encrypt what is no object, since the next start could not open it', async () => {
    const own = await startLab(1, { encryption: encryptionBy('aescbc') });
    const key = '/registry/secrets/default/z';
    await own.restore({ snapshot: await own.snapshot([stored(key, 'hello')]) });
    expect(await own.textAt(key)).toBe('hello');
  });

  it('removes a value of today that no key opens, and can still be undone', async () => {
    const own = await startLab(1);
    const [key, snapshot] = ['/registry/secrets/default/y', await own.snapshot()];
    await own.execute({ type: 'put', key, value: encodeText('k8s:enc:aescbc:v1:lost:xxxx') });
    const { undoRevision } = await own.restore({ snapshot });
    expect(await own.textAt(key)).toBeUndefined();
    await own.restore({ revision: undoRevision });
    expect(await own.textAt(key)).toBeUndefined();
  });

  it('leaves keys with a lease as they are now', async () => {
    const own = await startLab(1);
    const put = (key: string, value: string, lease?: bigint) =>
      own.execute({ type: 'put', key, value: encodeText(value), ...(lease && { lease }) });
    for (const lease of [1n, 2n]) await own.execute({ type: 'grant', lease, ttlSeconds: 600 });
    await put('ended', 'old', 1n);
    await put('taken', 'old');
    const revision = own.revision();
    await own.execute({ type: 'revoke', lease: 1n });
    for (const key of ['taken', 'added']) await put(key, 'new', 2n);
    await own.restore({ revision });
    const texts = [await own.textAt('ended'), await own.textAt('taken'), await own.textAt('added')];
    expect(texts).toEqual([undefined, 'new', 'new']);
  });

  it('is refused with a reason before anything stops', async () => {
    const own = await startLab(1);
    await own.openShop(1);
    const before = await own.pods();
    const subjects = [{ kind: 'User', name: 'ann' }];
    const roleRef = { kind: 'ClusterRole', name: 'cluster-admin' };
    await own.create('rbac.authorization.k8s.io/v1', 'clusterrolebindings', {
      metadata: { name: 'ann' },
      subjects,
      roleRef,
    });
    const withKey = async (key: string, value: object | string) => ({
      snapshot: await own.snapshot([stored(key, value)]),
    });
    const refusals = [
      await refusal(own.restore({ revision: '1' }, { name: 'ann', groups: [] })),
      await refusal(own.restore({})),
      await refusal(own.restore({ revision: '999999' })),
      await refusal(own.restore({ snapshot: btoa('a letter') })),
      await refusal(own.restore(await withKey('/registry/pods/default/real', 'k8s\0\n'))),
      await refusal(own.restore(await withKey('/registry/minions/odd', { metadata: {}, spec: { taints: 7 } }))),
    ];
    await own.store().compact(Number(own.revision()));
    expect([...refusals, await refusal(own.restore({ revision: '2' }))]).toEqual([
      '403 Forbidden: only members of the group system:masters can restore the cluster',
      expect.stringMatching(/^422 .*spec: Required value: give a revision or a snapshot$/),
      '400 BadRequest: there is no revision 999999 yet',
      '400 BadRequest: invalid database: this file is not a snapshot of etcd',
      expect.stringMatching(/^400 BadRequest: this snapshot comes from a real Kubernetes cluster/),
      expect.stringMatching(/^400 BadRequest: an object to restore has fields of a wrong type/),
      '410 Expired: the cluster no longer knows how it was at revision 2',
    ]);
    expect(await own.pods()).toEqual(before);
  });
});
