import { mkdtemp } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { quantityMilliValue } from '../../../src/kubernetes/api/index.ts';
import { connectTo, type LoadClient } from '../../../test/support/load-client.ts';
import { buildProgram } from '../built-cluster.ts';
import { createLab } from '../control-plane/lab.ts';
import { costRow, middleOf, type Row, rateRow } from '../row.ts';
import { echoLoop, runScript, startWorkload } from './workload.ts';

const requestsPerSecond = 15;
const secondsPerSample = 2;
/** Loops are measured when they have run for this long, and then for as long again. */
const loopMs = 30_000;
const loops: Readonly<Record<string, readonly string[]>> = {
  'no loop': [],
  'an echo loop': [echoLoop],
  'an empty loop': ['while :; do :; done'],
  yes: ['yes'],
  'five echo loops': Array.from({ length: 5 }, () => echoLoop),
};

/** The host process at one moment. */
interface HostSample {
  readonly wallSeconds: number;
  readonly cpuSeconds: number;
  readonly residentMegabytes: number;
  readonly heapMegabytes: number;
}

/** The host's memory and CPU under a steady load, for MINUTES (default: 60). Prints a line each minute. */
export async function measureSoak(folder: string): Promise<Row[]> {
  const count = Number(process.env['MINUTES'] ?? 60);
  if (!Number.isInteger(count) || count < 2) throw new Error('MINUTES must be a whole number, at least 2');
  const minutes = await withLab(await programIn(folder), folder, (client) => soak(client, count));
  const from = Math.ceil(count / 4);
  const [first, last] = [minutes[from - 1], minutes.at(-1)] as [HostSample, HostSample];
  const highest = Math.max(...minutes.slice(from - 1).map((minute) => minute.residentMegabytes));
  return [
    costRow(`soak: resident memory in minute ${from}`, first.residentMegabytes, 'MB'),
    costRow(`soak: resident memory in minute ${count}`, last.residentMegabytes, 'MB'),
    costRow(`soak: highest minute, above minute ${from}`, (highest / first.residentMegabytes - 1) * 100, '%'),
    costRow(`soak: heap in minute ${from}`, first.heapMegabytes, 'MB'),
    costRow(`soak: heap in minute ${count}`, last.heapMegabytes, 'MB'),
    costRow('soak: CPU between them', coresBetween(first, last), 'cores'),
    rateRow(
      'soak: requests to the app, and as many to the API',
      ((count - from) * 60 * requestsPerSecond) / (last.wallSeconds - first.wallSeconds),
      '/s',
    ),
  ];
}

/** What endless loops in pods cost the host, and what the pods' metrics show. Each case has a new lab. */
export async function measureLoops(folder: string): Promise<Row[]> {
  const cli = await programIn(folder);
  const rows: Row[] = [];
  for (const [name, scripts] of Object.entries(loops))
    await withLab(cli, folder, async (client) => {
      for (const [index, script] of scripts.entries()) await runScript(client, `loop-${index}`, script);
      await sleep(loopMs);
      const before = await sampleHost(client);
      await sleep(loopMs);
      rows.push(costRow(`${name}: CPU of the host`, coresBetween(before, await sampleHost(client)), 'cores'));
      if (scripts.length > 0) rows.push(rateRow(`${name}: a pod's metrics`, await podCores(client, 'loop-0'), 'cores'));
    });
  return rows;
}

/** DIST names another build, such as a release. */
async function programIn(folder: string): Promise<string> {
  const dist = process.env['DIST'];
  return dist === undefined ? buildProgram(folder, ['cli', 'yaml', 're2js']) : path.resolve(dist, 'cli.js');
}

async function withLab<T>(cli: string, folder: string, use: (client: LoadClient) => Promise<T>): Promise<T> {
  const dataFolder = await mkdtemp(path.join(folder, 'lab-'));
  const lab = createLab(cli, path.join(folder, 'home'), dataFolder);
  try {
    await lab.start();
    const client = await connectTo(path.join(dataFolder, 'kubeconfig'));
    return await use(client).finally(client.close);
  } finally {
    await lab.stop();
  }
}

/** One sample for each minute: the median of its resident sizes, and its smallest heap, which has the least garbage. */
async function soak(client: LoadClient, count: number): Promise<HostSample[]> {
  const sendRequests = await startWorkload(client);
  const startMs = performance.now();
  const minutes: HostSample[] = [];
  for (let round = 0; minutes.length < count;) {
    const before = await sampleHost(client);
    const samples: HostSample[] = [];
    while (samples.length < 60 / secondsPerSample) {
      await sleep(Math.max(0, startMs + (round * 1000) / requestsPerSecond - performance.now()));
      await sendRequests(round++);
      if (round % (requestsPerSecond * secondsPerSample) === 0) samples.push(await sampleHost(client));
    }
    const minute = {
      ...(samples.at(-1) as HostSample),
      residentMegabytes: middleOf(samples.map((sample) => sample.residentMegabytes)),
      heapMegabytes: Math.min(...samples.map((sample) => sample.heapMegabytes)),
    };
    minutes.push(minute);
    const memory = `${minute.residentMegabytes.toFixed(1)} MB resident, ${minute.heapMegabytes.toFixed(1)} MB of heap`;
    console.log(`minute ${minutes.length}: ${memory}, ${coresBetween(before, minute).toFixed(3)} cores`);
  }
  return minutes;
}

async function sampleHost(client: LoadClient): Promise<HostSample> {
  const metrics = await client.text('GET', '/metrics');
  const metric = (name: string) => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(metrics)?.[1]);
  return {
    wallSeconds: performance.now() / 1000,
    cpuSeconds: metric('process_cpu_seconds_total'),
    residentMegabytes: metric('process_resident_memory_bytes') / 1e6,
    heapMegabytes: metric('nodejs_heap_size_used_bytes') / 1e6,
  };
}

function coresBetween(before: HostSample, after: HostSample): number {
  return (after.cpuSeconds - before.cpuSeconds) / (after.wallSeconds - before.wallSeconds);
}

async function podCores(client: LoadClient, name: string): Promise<number> {
  const metrics = await client.send('GET', `/apis/metrics.k8s.io/v1beta1/namespaces/default/pods/${name}`);
  return quantityMilliValue((metrics as { containers: [{ usage: { cpu: string } }] }).containers[0].usage.cpu) / 1000;
}
