// @module-tag cpu-bound
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { databasePath, walNotes, walPath } from '../../../../src/control-plane/etcd/backup/index.ts';
import { configMaps } from '../../../../src/kubernetes/api/index.ts';
import { parseEtcdFlags } from '../../../../src/lab/cluster/node-config/etcd/etcd-flags.ts';
import { fileOf } from '../../../control-plane/etcd/backup-samples.ts';
import { type NodeLab, startNodeLab } from './harness.ts';

// etcdctl is a process of the computer, so test/long/etcd-on-the-node.test.ts has all that needs it.
let lab: NodeLab;
beforeAll(async () => {
  lab = await startNodeLab({ nodes: 1, runtime: { processFiles: {} as never } });
});
afterEach(() => lab.repair('node-1').catch(() => undefined));
afterAll(() => lab.stop());

const manifest = '/etc/kubernetes/manifests/etcd.yaml';
const maps = () => lab.client.resource(configMaps);
const get = (name: string) => lab.passUntil(maps().get({ namespace: 'default', name }));
const has = (name: string) =>
  get(name).then(
    () => true,
    (error) => (/not found/.test(error.message) ? false : error),
  );
const create = (name: string) =>
  lab.passUntil(maps().create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace: 'default', name } }));
const remove = (name: string) => lab.passUntil(maps().delete({ namespace: 'default', name }));
const etcdStatus = async () => (await lab.status('node-1')).staticPods.find(({ component }) => component === 'etcd');

/** Writes the folder that snapshot save and snapshot restore would make now. */
async function restoreTo(folder: string, database?: Uint8Array): Promise<void> {
  const bytes = database ?? (await fileOf(lab.cluster.controlPlanes.members!.list()[0]!.etcd.contents()));
  const line = `mkdir -p ${folder}/member/snap ${folder}/member/wal && cd ${folder}
    printf %s '${walNotes.restored}' >${walPath}
    echo ${Buffer.from(bytes).toString('base64')} | base64 -d >${databasePath}`;
  expect(await lab.ssh('node-1', line)).toBe('');
}

it('loads a restored folder once, and keeps the ssh session', async () => {
  await create('saved');
  await restoreTo('/var/lib/restored');
  await remove('saved');
  await create('unsaved');
  const edit = `sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' ${manifest}`;
  expect(await lab.ssh('node-1', `${edit}; sleep 10; echo connected`)).toBe('connected\n');
  expect([await has('saved'), await has('unsaved')]).toEqual([true, false]);
  await create('later');
  await lab.restart();
  await lab.advance(5000);
  expect(await has('later')).toBe(true);
  await lab.repair('node-1');
  expect([await has('saved'), await has('later')]).toEqual([true, true]);
});

it('keeps the node on, so that ssh works at each moment of a restore', async () => {
  await restoreTo('/var/lib/earlier');
  await create('newer');
  const { disk, clock } = lab.world;
  const { writeAtomic } = disk;
  const slowDisk = vi.spyOn(disk, 'writeAtomic').mockImplementation(async (path, ...rest) => {
    if (path.startsWith('before-restore')) await clock.sleep(5000);
    return writeAtomic(path, ...rest);
  });
  onTestFinished(() => slowDisk.mockRestore());
  const edit = `sed -i 's#/var/lib/etcd#/var/lib/earlier#' ${manifest}; echo edited`;
  expect(await lab.ssh('node-1', edit)).toBe('edited\n');
  for (let second = 0; second < 10; second++) {
    await lab.advance(1000);
    expect(await lab.ssh('node-1', 'echo connected')).toBe('connected\n');
  }
  expect(await has('newer')).toBe(false);
});

it('notices a replaced /var/lib/etcd, as the built-in etcd and as a container', async () => {
  for (const name of ['first', 'second']) {
    await restoreTo('/tmp/new');
    await create(name);
    await lab.ssh('node-1', `mv /var/lib/etcd /tmp/${name}; sleep 3; mv /tmp/new /var/lib/etcd; sleep 10`);
    expect(await has(name)).toBe(false);
  }
});

it('stops at a mistake, and the repair returns with all objects', async () => {
  await create('kept');
  await restoreTo('/var/lib/damaged', encodeText('no database'));
  for (const [from, to, message] of [
    ['path: /var/lib/etcd', 'path: /var/lib/empty', '/var/lib/etcd has no data of etcd'],
    ['path: /var/lib/etcd', 'path: /var/lib/damaged', 'failed to load the snapshot'],
    ['data-dir=/var/lib/etcd', 'data-dir=/var/lib/damaged', '/var/lib/damaged has no data of etcd'],
    ['server.crt', 'none.crt', 'open /etc/kubernetes/pki/etcd/none.crt: no such file or directory'],
    ['server.key', 'peer.key', 'tls: private key does not match public key'],
    ['https://127.0.0.1', 'http://127.0.0.1', 'serves only clients with a certificate'],
    ['127.0.0.1:2379', '10.9.9.9:2379', 'listen tcp 10.9.9.9:2379: bind: cannot assign requested address'],
  ] as const) {
    await lab.ssh('node-1', `sed -i 's#${from}#${to}#' ${manifest}; sleep 5`);
    expect((await etcdStatus())?.message).toContain(message);
    await expect(get('kept')).rejects.toThrow('repair-nodes');
    await lab.repair('node-1');
    expect(await has('kept')).toBe(true);
  }
});

it('does not start without its folder after a restart of the lab', async () => {
  await create('survivor');
  await lab.ssh('node-1', 'rm -r /var/lib/etcd');
  await lab.restart();
  await lab.advance(5000);
  expect((await etcdStatus())?.message).toContain('has no data of etcd');
  await lab.repair('node-1');
  expect(await has('survivor')).toBe(true);
});

it.each([
  ['--foo=1', 'flag provided but not defined: -foo'],
  ['-name', 'flag needs an argument: -name'],
  ['--snapshot-count=x', 'invalid value "x" for flag -snapshot-count: parse error'],
  ['--client-cert-auth=x', 'invalid boolean value "x" for -client-cert-auth: parse error'],
  ['--listen-client-urls=https://foo:2379', 'expected IP in URL for binding (https://foo:2379)'],
  [
    '--listen-peer-urls=https://a',
    'invalid value "https://a" for flag -listen-peer-urls: URL address does not have the form "host:port": https://a',
  ],
])('refuses %s in the words of etcd', (flag, message) => {
  expect(() => parseEtcdFlags([flag])).toThrow(message);
});
