import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { promisify } from 'node:util';
import { startBuiltCluster } from './built-cluster.ts';
import { middleOf, type Row } from './row.ts';

const megabytes = 500;
const rounds = 3;

/** Sends the megabytes to each client as fast as it takes them, and prints its port. */
const sender = (port: number) => `
  const chunk = Buffer.alloc(250000, 'x');
  const server = require('net').createServer((socket) =>
    require('stream').Readable.from(Array(${megabytes * 4}).fill(chunk)).pipe(socket.on('error', () => {})),
  ).listen(${port}, '127.0.0.1', () => console.log('127.0.0.1:' + server.address().port));`;

/** Downloads from a Node.js pod through `kubectl port-forward`. The floor: the same program, asked directly. */
export async function measurePortForward(folder: string): Promise<readonly Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(folder);
  const children = [cluster];
  const start = (...args: readonly string[]) => {
    const child = spawn(process.execPath, args, { env: environment, stdio: ['ignore', 'pipe', 'ignore'] });
    children.push(child);
    return child;
  };
  const kubectl = (...args: readonly string[]) =>
    promisify(execFile)(process.execPath, [cli, 'kubectl', ...args], { env: environment });
  const portOf = async ({ stdout }: typeof cluster) =>
    Number(/127\.0\.0\.1:(\d+)/.exec(String((await once(stdout, 'data'))[0]))?.[1]);
  try {
    await kubectl('run', 'sender', '--image=node', '--command', '--', 'node', '-e', sender(8080));
    await kubectl('wait', 'pod/sender', '--for=condition=Ready');
    while ((await kubectl('logs', 'sender')).stdout === '');
    const forwarder = start(cli, 'kubectl', 'port-forward', 'sender', ':8080');
    const [port, barePort] = [await portOf(forwarder), await portOf(start('-e', sender(0)))];
    await download(port); // compiles the code
    const cpuSeconds = () => Promise.all([cluster, forwarder].map(cpuSecondsOf));
    const before = await cpuSeconds();
    const samples = { ours: [] as number[], floor: [] as number[] };
    for (let round = 0; round < rounds; round++) {
      samples.ours.push(await download(port));
      samples.floor.push(await download(barePort));
    }
    const used = (await cpuSeconds()).map((after, index) => ((after - (before[index] ?? 0)) / rounds).toFixed(2));
    const [ours, floor] = [middleOf(samples.ours), middleOf(samples.floor)];
    return [
      {
        id: `port-forward (CPU for ${megabytes} MB: cluster ${used[0]} s, kubectl ${used[1]} s); peer: a bare socket`,
        ours,
        peer: floor,
        unit: 'MB/s',
        ratio: ours / floor,
      },
    ];
  } finally {
    for (const child of children.reverse()) if (child.kill('SIGTERM')) await once(child, 'exit');
  }
}

/** In MB/s. */
async function download(port: number): Promise<number> {
  const startMs = performance.now();
  const socket = connect(port, '127.0.0.1').resume();
  await once(socket, 'end');
  if (socket.bytesRead !== megabytes * 1e6) throw new Error(`only ${socket.bytesRead} bytes have arrived`);
  return (megabytes * 1000) / (performance.now() - startMs);
}

/** Only Linux tells this. Elsewhere it is NaN. */
async function cpuSecondsOf({ pid }: ChildProcess): Promise<number> {
  const fields = (await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '')).replace(/.*\) /, '').split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
}
