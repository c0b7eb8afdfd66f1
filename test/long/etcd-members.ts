import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadOrCreateCertificates } from '../../src/control-plane/apiserver/http/index.ts';
import type { EtcdAddress } from '../../src/control-plane/etcd/wire/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** The members of a real etcd on loopback. They want client certificates. */
export interface RealEtcd {
  readonly folder: string;
  readonly addresses: readonly EtcdAddress[];
  /** The flags for `drydock up`. */
  readonly flags: readonly string[];
  etcdctl(...args: string[]): string;
  /** The index of the leader. */
  leader(): number;
  /** Sends a signal to a member. After SIGKILL it waits for its end. */
  signal(index: number, signal: NodeJS.Signals): Promise<void>;
  start(index: number): void;
  stop(): Promise<void>;
}

export async function startRealEtcd(count: number): Promise<RealEtcd> {
  const folder = temporaryFolder();
  const world = createRealWorld(folder);
  const { authority, server, admin } = await loadOrCreateCertificates(world.disk, 'pki', world);
  const pems = { ca: authority.certificatePem, cert: admin.certificatePem, key: admin.keyPem };
  const file = (name: string) => path.join(folder, `${name}.pem`);
  for (const [name, text] of Object.entries({ ...pems, server: server.certificatePem, 'server-key': server.keyPem }))
    await writeFile(file(name), text);
  const ports = await freePorts(count * 2);
  const urls = ports.slice(0, count).map((port) => `https://127.0.0.1:${port}`);
  const peers = ports.slice(count).map((port) => `http://127.0.0.1:${port}`);
  const children: ChildProcess[] = [];
  const start = (index: number) => {
    const flags = {
      name: `m${index}`,
      'data-dir': path.join(folder, `m${index}`),
      'listen-client-urls': urls[index],
      'advertise-client-urls': urls[index],
      'listen-peer-urls': peers[index],
      'initial-advertise-peer-urls': peers[index],
      'initial-cluster': peers.map((url, each) => `m${each}=${url}`).join(),
      'cert-file': file('server'),
      'key-file': file('server-key'),
      'trusted-ca-file': file('ca'),
      'client-cert-auth': true,
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    children[index] = spawn('etcd', args, { stdio: 'ignore' });
  };
  const signal = async (index: number, name: NodeJS.Signals) => {
    const child = children[index] as ChildProcess;
    if (child.kill(name) && name === 'SIGKILL') await once(child, 'exit');
  };
  const access = [`--endpoints=${urls}`, `--cacert=${file('ca')}`, `--cert=${file('cert')}`, `--key=${file('key')}`];
  const etcdctl = (...args: string[]) =>
    execFileSync('etcdctl', [...access, ...args], { encoding: 'latin1', stdio: 'pipe' });
  for (const index of urls.keys()) start(index);
  while (spawnSync('etcdctl', [...access, 'endpoint', 'health']).status !== 0) await sleep(100);
  return {
    folder,
    addresses: urls.map((endpoint) => ({ endpoint, ...pems })),
    flags: [`--etcd-servers=${urls}`, ...['ca', 'cert', 'key'].map((name) => `--etcd-${name}file=${file(name)}`)],
    etcdctl,
    leader: () =>
      etcdctl('endpoint', 'status')
        .split('\n')
        .findIndex((line) => line.split(', ')[4] === 'true'),
    signal,
    start,
    async stop() {
      await Promise.all(urls.map((_, index) => signal(index, 'SIGKILL')));
    },
  };
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((each) => once(each, 'listening')));
  const ports = servers.map((each) => (each.address() as AddressInfo).port);
  await Promise.all(servers.map((each) => once(each.close(), 'close')));
  return ports;
}
