import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { costRow, type Row } from '../row.ts';
import type { Sample } from '../sample.ts';
import { scheduledPods } from './scheduler.ts';

const run = promisify(execFile);
const rounds = 5;
const megabyte = 1_000_000;

/** Takes one measurement in a new process. `program` is the bundle of sample.ts. */
async function sample(program: string, ...words: readonly (string | number)[]): Promise<Sample> {
  const flags = ['--expose-gc', '--max-old-space-size=8192'];
  const { stdout } = await run(process.execPath, [...flags, program, ...words.map(String)], { timeout: 1_200_000 });
  console.log(`${words.join(' ')}: ${stdout.trim()}`);
  return JSON.parse(stdout) as Sample;
}

/** Measures each kind several times, since one short sample says little. The result gives a kind's middle sample. */
async function inTurns(kinds: readonly string[], take: (kind: string) => Promise<Sample>) {
  const samples = new Map<string, Sample[]>();
  for (let round = 0; round < rounds; round++)
    for (const kind of kinds) samples.set(kind, [...(samples.get(kind) ?? []), await take(kind)]);
  return (kind: string) => samples.get(kind)?.sort((a, b) => a.wallMs - b.wallMs)[rounds >> 1] as Sample;
}

/** Pods in a second, with the CPU time in the row's name. floor: the same work at its least. */
function rate(id: string, pods: number, ours: Sample, floor: Sample): Row {
  const [mine, best] = [ours, floor].map(({ wallMs }) => (1000 * pods) / wallMs) as [number, number];
  return { id: `${id} (${cpuOf(ours)})`, ours: mine, peer: best, unit: 'pods/s', ratio: mine / best };
}

const cpuOf = ({ cpuMs }: Sample) => `CPU ${(cpuMs / 1000).toFixed(2)} s`;

/** Measures the scheduler and the whole way of pods, each beside its floor. */
export async function measureWorkloads(folder: string): Promise<readonly Row[]> {
  const take = sample.bind(undefined, path.join(folder, 'workloads', 'sample.js'));
  const scheduled = await inTurns(['floor', 'plain', 'apart', 'beside', 'spread', 'daemon'], (kind) =>
    take('scheduler', kind),
  );
  const scheduler = (what: string, kind: string) =>
    rate(`scheduler, 5,000 nodes, ${what}; floor: bindings alone`, scheduledPods, scheduled(kind), scheduled('floor'));
  const [few, some, many] = [
    await take('rollout', 100, 1000),
    await take('rollout', 1000, 10_000),
    await take('rollout', 1000, 30_000),
  ];
  const served = await take('rollout', 1000, 10_000, 1, 'services');
  const [day, leases] = [await take('day', 24), await take('leases', 24)];
  const start = await take('start');
  return [
    rate('10,000 pods on 1,000 nodes running; floor: their writes alone', 10_000, some, await take('writes', 10_000)),
    costRow(`the same with a Service, CPU against none (${cpuOf(served)})`, served.cpuMs / some.cpuMs, '×'),
    costRow(
      `CPU for a pod among 30,000, against 1,000 (${cpuOf(many)}, ${cpuOf(few)})`,
      many.cpuMs / 30 / few.cpuMs,
      '×',
    ),
    scheduler('plain pods', 'plain'),
    scheduler('anti-affinity by host', 'apart'),
    scheduler('plain pods beside 4,000 with anti-affinity', 'beside'),
    scheduler('spread over zones', 'spread'),
    scheduler('pods of a DaemonSet', 'daemon'),
    costRow(
      `24 simulated hours of 100 nodes and 3,000 pods; floor: Leases alone (${cpuOf(day)})`,
      day.wallMs / 1000,
      's',
      leases.wallMs / 1000,
    ),
    costRow(`3 nodes ready, warm (CPU ${start.cpuMs.toFixed(1)} ms)`, start.wallMs, 'ms'),
  ];
}

/** Builds the largest cluster that Kubernetes supports. It takes minutes, and several GB. */
export async function measureLargestCluster(folder: string): Promise<readonly Row[]> {
  const take = sample.bind(undefined, path.join(folder, 'workloads', 'sample.js'));
  const [built, floor] = [await take('largest', 5000, 150_000, 150), await take('largestWrites', 150_000)];
  const heap = `living objects: ${((built.heapBytes ?? 0) / megabyte).toFixed(0)} MB`;
  return [
    costRow(
      `5,000 nodes with 150,000 running pods; floor: their writes alone (${cpuOf(built)})`,
      built.wallMs / 1000,
      's',
      floor.wallMs / 1000,
    ),
    costRow(
      `the most memory meanwhile (${heap})`,
      (built.peakBytes ?? 0) / megabyte,
      'MB',
      (floor.peakBytes ?? 0) / megabyte,
    ),
  ];
}
