import { cp, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import { messageOf } from '../../src/base/index.ts';
import { openRemoteStore } from '../../src/control-plane/etcd/remote/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { describeStore, putNow } from '../control-plane/etcd/store-conformance.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { type RealEtcd, startRealEtcd } from './etcd-members.ts';
import { needsEtcd } from './etcd-program.ts';
import { connectTo } from '../support/load-client.ts';

const patience = { timeout: 60_000, interval: 200 };

async function newEtcd(count: number): Promise<RealEtcd> {
  const etcd = await startRealEtcd(count);
  onTestFinished(() => etcd.stop());
  return etcd;
}

async function open({ addresses }: Pick<RealEtcd, 'addresses'>) {
  const store = await openRemoteStore({ addresses, revive: reviveStoredValue, clock: realClock });
  onTestFinished(() => store.close());
  return store;
}

describe('a real etcd', needsEtcd, () => {
  describeStore('a real etcd', async () => open(await newEtcd(1)));
  describeStore('a real etcd of three', async () => open(await newEtcd(3)));

  it.each(['SIGKILL', 'SIGSTOP'] as const)('loses no write and no event when its member gets %s', async (signal) => {
    const etcd = await newEtcd(3);
    const leader = etcd.leader();
    const store = await open({ addresses: [0, 1, 2].map((step) => etcd.addresses[(leader + step) % 3] as never) });
    const [revisions, versions]: [number[], number[]] = [[], []];
    store.watch({
      key: '/',
      rangeEnd: '0',
      startRevision: 0,
      onEvents: ([event], revision) => [revisions.push(revision), versions.push(event?.keyValue.version ?? 0)],
      onClose: () => revisions.push(-1),
    });
    const [acknowledged, failures] = [[] as string[], new Set<string>()];
    const write = async (writer: number) => {
      for (let index = 0; index < 100; index++) {
        if (writer === 0 && index === 30) await etcd.signal(leader, signal);
        const key = `/${writer}-${index}`;
        await putNow(store, key, 'x').then(
          () => acknowledged.push(key),
          (error) => failures.add(messageOf(error)),
        );
      }
    };
    await Promise.all(Array.from({ length: 8 }, (_, writer) => write(writer)));
    const last = await store.confirm();
    await etcd.signal(leader, 'SIGKILL');
    expect(revisions).toEqual(Array.from({ length: last - 1 }, (_, index) => index + 2));
    expect(new Set(versions)).toEqual(new Set([1])); // nothing was sent twice
    expect(etcd.etcdctl('get', '/', '--prefix', '--keys-only').split('\n')).toEqual(
      expect.arrayContaining(acknowledged),
    );
    expect(acknowledged.length).toBeGreaterThan(770);
    expect([...failures].filter((text) => text !== 'etcdserver: request timed out')).toEqual([]);
  });

  describe('drydock up --etcd-servers', () => {
    let program: Program;
    beforeAll(async () => {
      program = await buildProgram();
    });

    const up = async (etcd: RealEtcd, name: string, ...flags: string[]) => {
      const folder = path.join(etcd.folder, name);
      await mkdir(folder, { recursive: true });
      const cluster = await spawnLab(program, folder, ['--data-dir', folder, ...etcd.flags, ...flags]);
      const client = await connectTo(cluster.kubeconfig);
      const stop = async (signal: NodeJS.Signals = 'SIGTERM') => {
        client.close();
        cluster.process.kill(signal);
        await cluster.exited;
      };
      onTestFinished(() => stop());
      const send = client.send as (...request: Parameters<typeof client.send>) => Promise<any>;
      return { send, text: client.text, log: cluster.log, stop, process: cluster.process, exited: cluster.exited };
    };
    const refusal = (...args: Parameters<typeof up>) => up(...args).then(() => 'started', messageOf);
    const deployments = '/apis/apps/v1/namespaces/default/deployments';
    const configMaps = '/api/v1/namespaces/default/configmaps';
    const labels = { app: 'web' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
    const web = { metadata: { name: 'web' }, spec: { replicas: 6, selector: { matchLabels: labels }, template } };
    const whenReady = (lab: Awaited<ReturnType<typeof up>>, count: number) =>
      vi.waitFor(
        async () => expect((await lab.send('GET', `${deployments}/web`)).status.readyReplicas).toBe(count),
        patience,
      );

    it('two API servers share it, the loss of one member is survived, and that of two is told', async () => {
      const etcd = await newEtcd(3);
      const lab = await up(etcd, 'a');
      expect(await refusal(etcd, 'b')).toMatch(
        /runs the nodes of the cluster in this etcd. For one more API server, add --nodes 0/,
      );
      expect(await refusal(etcd, 'b', '--nodes=0')).toMatch(/Copy the folder pki from/);
      await cp(path.join(etcd.folder, 'a/pki'), path.join(etcd.folder, 'b/pki'), { recursive: true });
      const further = await up(etcd, 'b', '--nodes=0');
      await further.send('POST', deployments, web);
      await etcd.signal(0, 'SIGKILL');
      await whenReady(lab, 6);
      await whenReady(further, 6);
      const service = (index: number) => ({
        metadata: { name: `s${index}` },
        spec: { type: 'NodePort', ports: [{ port: 80 }] },
      });
      const services = await Promise.all(
        Array.from({ length: 200 }, (_, index) =>
          (index % 2 ? lab : further).send('POST', '/api/v1/namespaces/default/services', service(index)),
        ),
      );
      expect(new Set(services.map(({ spec }) => spec.ports[0].nodePort)).size).toBe(200);
      for (let index = 0; index < 50; index++) {
        const created = await lab.send('POST', configMaps, { metadata: { name: `c${index}` } });
        expect(await further.send('GET', `${configMaps}/c${index}`)).toEqual(created);
      }
      const health = async () =>
        (await lab.send('GET', '/api/v1/componentstatuses')).items
          .map(({ metadata, conditions }: any) => `${metadata.name} ${conditions[0].status}`)
          .filter((line: string) => line.startsWith('etcd'));
      await vi.waitFor(
        async () => expect(await health()).toEqual(['etcd-0 False', 'etcd-1 True', 'etcd-2 True']),
        patience,
      );

      await etcd.signal(1, 'SIGKILL');
      await expect(lab.send('POST', configMaps, { metadata: { name: 'no' } })).rejects.toThrow(
        /500 .*"etcdserver: request timed out"/,
      );
      await expect(lab.text('GET', '/readyz')).rejects.toThrow('[-]etcd failed');
      await lab.send('GET', '/api/v1/pods?resourceVersion=0');
      await lab.send('GET', '/apis/apps/v1');
      etcd.start(0);
      const scale = () =>
        further.send('PATCH', `${deployments}/web`, { spec: { replicas: 2 } }, 'application/merge-patch+json');
      await vi.waitFor(scale, patience);
      await whenReady(lab, 2);
    });

    it('a host that has slept while another took over says so and ends', async () => {
      const etcd = await newEtcd(1);
      const sleeper = await up(etcd, 'a');
      sleeper.process.kill('SIGSTOP');
      const other = await up(etcd, 'b').finally(() => sleeper.process.kill('SIGCONT'));
      expect(await sleeper.exited).toBe(1);
      expect(sleeper.log()).toContain(
        `Another Drydock (${path.join(etcd.folder, 'b')}) now runs the nodes of the cluster in this etcd, so this one has stopped.`,
      );
      await other.send('POST', deployments, web);
      await whenReady(other, 6);
    });

    it('a restart finds everything, and Secrets are encrypted there', async () => {
      const etcd = await newEtcd(1);
      const file = path.join(etcd.folder, 'encryption.yaml');
      const providers = [{ aesgcm: { keys: [{ name: 'key1', secret: Buffer.alloc(32, 7).toString('base64') }] } }];
      const kind = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration' };
      await writeFile(file, JSON.stringify({ ...kind, resources: [{ resources: ['secrets'], providers }] }));
      const first = await up(etcd, 'a', `--encryption-provider-config=${file}`);
      const { uid } = (await first.send('POST', deployments, web)).metadata;
      const secrets = '/api/v1/namespaces/default/secrets';
      const secret = await first.send('POST', secrets, { metadata: { name: 's' }, stringData: { a: 'b' } });
      await whenReady(first, 6);
      await first.stop('SIGKILL');
      await etcd.signal(0, 'SIGKILL');
      expect(await refusal(etcd, 'a')).toMatch(/etcd can't be reached: https:.* \(no etcd listens there\)/);
      etcd.start(0);
      expect(etcd.etcdctl('get', '/registry/secrets/default/s', '--print-value-only')).toMatch(
        /^k8s:enc:aesgcm:v1:key1:/,
      );
      expect(await refusal(etcd, 'a')).toMatch(
        /secrets\/default\/s can't be read: it is encrypted with the key "key1"/,
      );
      const second = await up(etcd, 'a', `--encryption-provider-config=${file}`);
      expect([
        (await second.send('GET', `${deployments}/web`)).metadata.uid,
        await second.send('GET', `${secrets}/s`),
      ]).toEqual([uid, secret]);
      await whenReady(second, 6);
      expect(second.log()).not.toContain("can't be read");
    });

    it('says what is wrong with certificates, and leaves a real cluster alone', async () => {
      const etcd = await newEtcd(1);
      const without = (pattern: RegExp) => ({ ...etcd, flags: etcd.flags.filter((flag) => !pattern.test(flag)) });
      expect(await refusal(without(/cafile/), 'a')).toContain('--etcd-cafile must be the authority of its certificate');
      expect(await refusal(without(/certfile|keyfile/), 'a')).toContain('see --etcd-certfile and --etcd-keyfile');
      etcd.etcdctl('put', '/registry/masterleases/10.0.0.1', 'k8s');
      expect(await refusal(etcd, 'a')).toContain('This etcd holds a real Kubernetes cluster');
      expect(JSON.parse(etcd.etcdctl('get', 'x', '-w', 'json')).header.revision).toBe(2);
    });
  });
});
