import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { ConnectionOptions } from 'node:tls';
import { etcdCertificatesFolder } from '../../src/base/index.ts';
import { connectToPut } from './etcd-client.ts';
import { rateRow, middleOf, type Row } from './row.ts';

/*
 * Durable puts over gRPC with TLS: ours, the real etcd, and three servers on Node.js's HTTP/2 that do the least. Each has a
 * process of its own. They take turns under the same client.
 */

const rounds = 7;
const roundMs = 500;
const clientsPerConnection = 64;
const ticksPerSecond = 100;

interface Server {
  readonly process: ChildProcess;
  readonly endpoint: string;
}

interface Sample {
  readonly perSecond: number;
  /** Of the server's process. Not a number where there is no /proc. */
  readonly cpuSeconds: number;
}

/** Without a real etcd on the PATH, the rows have no peer. */
export async function measureEtcdOverGrpc(folder: string): Promise<Row[]> {
  const pki = (name: string) => path.join(folder, etcdCertificatesFolder, name);
  const servers: Server[] = [];
  try {
    for (const kind of ['ours', 'empty', 'bare', 'store']) servers.push(await startOurs(kind, folder));
    if (spawnSync('etcd', ['--version']).error === undefined) servers.push(await startReal(folder, pki));
    const [ca, cert, key] = ['ca.crt', 'admin.crt', 'admin.key'].map((name) => readFileSync(pki(name)));
    const tls = { ca, cert, key };
    for (const server of [1, 2, 3, 4].flatMap(() => servers)) await load(server, clientsPerConnection, tls); // warms up
    const rows: Row[] = [];
    for (const clients of [1, 64, 512]) {
      const samples = servers.map((): Sample[] => []);
      for (let round = 0; round < rounds; round++)
        for (const [index, server] of servers.entries()) samples[index]?.push(await load(server, clients, tls));
      rows.push(...rowsOf(clients, samples));
    }
    return rows;
  } finally {
    for (const server of servers) if (server.process.kill('SIGKILL')) await once(server.process, 'exit');
  }
}

function rowsOf(clients: number, all: readonly (readonly Sample[])[]): Row[] {
  const [ours = [], empty = [], bare = [], store = [], real] = all;
  const of = (samples: readonly Sample[], name: keyof Sample) => middleOf(samples.map((sample) => sample[name]));
  const row = (id: string, samples: readonly Sample[], name: keyof Sample, unit: string): Row =>
    rateRow(id, of(samples, name), unit, real === undefined ? null : of(real, name));
  const speed = row(`durable puts over gRPC, ${clients} at a time; peer: etcd`, ours, 'perSecond', 'puts/s');
  const cpu = row("  the server's CPU for 100,000 puts", ours, 'cpuSeconds', 's');
  return [
    speed,
    { ...cpu, ratio: cpu.ratio && 1 / cpu.ratio },
    row("  floor: Node.js's HTTP/2 answers, and nothing is stored", empty, 'perSecond', 'puts/s'),
    row('  floor: the same after a bare append + fdatasync', bare, 'perSecond', 'puts/s'),
    row('  floor: the same after a put in our store; no protobuf, limits or rights', store, 'perSecond', 'puts/s'),
  ];
}

async function load(server: Server, clients: number, tls: ConnectionOptions): Promise<Sample> {
  const address = { ...tls, host: '127.0.0.1', port: Number(new URL(server.endpoint).port) };
  const each = Math.min(clients, clientsPerConnection);
  const connections = await Promise.all(Array.from({ length: clients / each }, () => connectToPut(address, each)));
  const [startMs, cpuBefore] = [performance.now(), cpuSecondsOf(server)];
  const count = (await Promise.all(connections.map((putFor) => putFor(roundMs)))).reduce((a, b) => a + b);
  const perSecond = (1000 * count) / (performance.now() - startMs);
  return { perSecond, cpuSeconds: (100_000 * (cpuSecondsOf(server) - cpuBefore)) / count };
}

function cpuSecondsOf({ process }: Server): number {
  try {
    const fields = readFileSync(`/proc/${process.pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
  } catch {
    return Number.NaN;
  }
}

async function startOurs(kind: string, folder: string): Promise<Server> {
  const program = path.join(import.meta.dirname, 'etcd-server.ts');
  const child = spawn(process.execPath, [program, kind, folder], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [endpoint] = await once(createInterface(child.stdout), 'line');
  return { process: child, endpoint };
}

async function startReal(folder: string, pki: (name: string) => string): Promise<Server> {
  const endpoint = `https://127.0.0.1:${await freePort()}`;
  const flags = {
    'data-dir': path.join(folder, 'real-etcd'),
    'listen-client-urls': endpoint,
    'advertise-client-urls': endpoint,
    'listen-peer-urls': `http://127.0.0.1:${await freePort()}`,
    'cert-file': pki('server.crt'),
    'key-file': pki('server.key'),
    'trusted-ca-file': pki('ca.crt'),
    'client-cert-auth': true,
    'enable-grpc-gateway': false,
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const child = spawn('etcd', args, { stdio: ['ignore', 'ignore', 'pipe'] });
  for await (const line of createInterface(child.stderr)) if (line.includes('serving client requests')) break;
  child.stderr.resume();
  return { process: child, endpoint };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
