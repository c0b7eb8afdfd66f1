import { build } from 'esbuild';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { cpus, tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { measureApiServer } from './bench/apiserver/suite.ts';
import { measureBuilds } from './bench/builds.ts';
import { measureContainers } from './bench/containers.ts';
import { measureControlPlane } from './bench/control-plane/suite.ts';
import { measureGraph } from './bench/graph.ts';
import { measureGraphViews } from './bench/graph-views.ts';
import { measureHelm } from './bench/helm.ts';
import { measureKubectl } from './bench/kubectl.ts';
import { measureEditor } from './bench/editor.ts';
import type { Churned } from './bench/churn.ts';
import { costRow, type Row } from './bench/row.ts';
import type { Sample, Scenario } from './bench/sample.ts';
import { measureEventLoopDelay } from './bench/event-loop-delay.ts';
import { measureEtcd } from './bench/etcd.ts';
import { measureLessonLabs } from './bench/lesson-labs.ts';
import { measureLargeStore } from './bench/store.ts';
import { measureNetwork } from './bench/network.ts';
import { measurePractice } from './bench/practice.ts';
import { measurePrometheus } from './bench/prometheus.ts';
import { measurePython } from './bench/python.ts';
import { measureReplay } from './bench/replay.ts';
import { measureLoops, measureSoak } from './bench/soak/suite.ts';
import { measureTerminal } from './bench/terminal.ts';
import { measureTraffic } from './bench/traffic.ts';
import { measureDecisions } from './bench/decisions.ts';
import { measureProcessStart } from './bench/process-start.ts';
import { measureWaits } from './bench/waits.ts';
import { measureWhy } from './bench/why.ts';
import { measureWindow } from './bench/window.ts';
import { measureYamlBodies } from './bench/yaml-bodies.ts';
import { measureLargestCluster, measureWorkloads } from './bench/workloads/suite.ts';
import { root } from './root.ts';

/*
 * bench [control-plane] [cluster] [start] [store] [etcd] [apiserver] [kubectl] [traffic] [decisions] [graph] [views]
 * [lesson-labs]
 * [editor] [window] [waits] [terminal] [practice] [helm] [containers] [python] [network] [prometheus] [workloads] [yaml]
 * [why] [builds] [largest] [replay] [soak] [loops]: runs these benchmarks; without a name, all but the last five.
 *
 * cluster compares Drydock with webernetes, the other Kubernetes in TypeScript. Both run the same Deployment without
 * simulated delays, and an informer counts the pods. Both are bundled, take turns, and use a new process for each
 * sample. Ratios are medians of pairs. Both start as `drydock up` does, with src/lab/cli/run-cached.ts: with compiled
 * functions that are not optimized yet.
 */
interface Comparison {
  readonly id: string;
  readonly scenario: Scenario;
  readonly rounds: number;
}

const comparisons: readonly Comparison[] = [
  { id: '3 nodes ready', scenario: { nodes: 3, pods: 0 }, rounds: 7 },
  { id: '100 pods on 3 nodes running', scenario: { nodes: 3, pods: 100 }, rounds: 5 },
  { id: '1,000 pods on 30 nodes running', scenario: { nodes: 30, pods: 1000 }, rounds: 2 },
];
/** How many Deployments of ten pods come and go: one every six seconds, for an hour of the cluster's time. */
const churnRounds = 600;
/** With this many pods, every function runs once. */
const warmUpPods = 30;

const run = promisify(execFile);
const folder = await mkdtemp(path.join(tmpdir(), 'drydock-bench-'));
const rows: Row[] = [];
const suites: Readonly<Record<string, () => Promise<readonly Row[]>>> = {
  'control-plane': () => measureControlPlane(folder),
  cluster: measureCluster,
  start: () => measureProcessStart(folder),
  store: measureDisk,
  etcd: () => measureEtcd(folder),
  apiserver: () => measureApiServer(folder),
  kubectl: () => measureKubectl(folder),
  terminal: () => measureTerminal(folder),
  practice: () => measurePractice(folder),
  helm: () => measureHelm(folder),
  containers: async () => [...(await measureContainers(folder)), await manyContainers()],
  python: () => measurePython(folder),
  builds: () => measureBuilds(folder),
  traffic: measureTraffic,
  network: () => measureNetwork(folder),
  prometheus: measurePrometheus,
  decisions: measureDecisions,
  workloads: () => bundle('workloads/sample').then(() => measureWorkloads(folder)),
  largest: () => bundle('workloads/sample').then(() => measureLargestCluster(folder)),
  why: () => measureWhy(folder),
  yaml: measureYamlBodies,
  graph: measureGraph,
  views: measureGraphViews,
  editor: () => measureEditor(folder),
  'lesson-labs': () => measureLessonLabs(folder),
  window: () => measureWindow(folder),
  waits: () => measureWaits(folder),
  replay: measureReplay,
  soak: () => measureSoak(folder),
  loops: () => measureLoops(folder),
};
const onlyWhenNamed = ['builds', 'largest', 'replay', 'soak', 'loops'];
const wanted =
  process.argv.length > 2 ? process.argv.slice(2) : Object.keys(suites).filter((name) => !onlyWhenNamed.includes(name));
try {
  for (const name of wanted) {
    const suite = suites[name];
    if (suite === undefined)
      throw new Error(`there is no benchmark "${name}": choose one of ${Object.keys(suites).join(', ')}`);
    rows.push(...(await suite()));
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}
await writeFile(path.join(root, 'bench-results.json'), `${JSON.stringify(rows, null, 2)}\n`);
console.log(`\n${cpus().length} cores, ${cpus()[0]?.model ?? 'unknown'}, Node.js ${process.version}`);
console.table(
  rows.map((row) => ({
    ...row,
    ours: row.ours.toFixed(2),
    peer: row.peer?.toFixed(2) ?? '–',
    ratio: row.ratio?.toFixed(2) ?? '–',
  })),
);

async function measureCluster(): Promise<Row[]> {
  const measured: Row[] = [];
  for (const name of ['launch', 'drydock', 'webernetes', 'writes-alone']) await bundle(name);
  for (const comparison of comparisons) measured.push(...(await compare(comparison)));
  return [...measured, await eventLoopDelay(), await churn()];
}

async function bundle(name: string): Promise<void> {
  await build({
    absWorkingDir: root,
    entryPoints: [`scripts/bench/${name}.ts`],
    outfile: path.join(folder, `${name}.js`),
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'cjs',
    logLevel: 'error',
  });
}

async function compare({ id, scenario, rounds }: Comparison): Promise<Row[]> {
  const ours: Sample[] = [];
  const peers: Sample[] = [];
  const floors: Sample[] = [];
  for (const name of ['drydock', 'webernetes', 'writes-alone'])
    await sample(name, { nodes: scenario.nodes, pods: Math.min(scenario.pods, warmUpPods) }); // fills the cache of bytecode
  for (let round = 0; round < rounds; round++) {
    ours.push(await sample('drydock', scenario));
    peers.push(await sample('webernetes', scenario));
    floors.push(await sample('writes-alone', scenario));
    console.log(`${id}: ${ours.at(-1)?.wallMs.toFixed(1)} ms, webernetes ${peers.at(-1)?.wallMs.toFixed(1)} ms`);
  }
  const row = (unit: string, of: (sample: Sample) => number, samples = ours): Row => {
    const ratio = median(samples.map((sample, index) => of(peers[index] as Sample) / of(sample)));
    const mine = median(samples.map(of));
    return {
      id: `${id}, ${unit}`,
      ours: mine,
      peer: median(peers.map(of)),
      unit: 'ms',
      ratio,
    };
  };
  return [
    row('wall', (sample) => sample.wallMs),
    row('CPU', (sample) => sample.cpuMs),
    row('wall of the floor: its writes alone', (sample) => sample.wallMs, floors),
  ];
}

async function manyContainers(): Promise<Row> {
  for (const name of ['launch', 'many-containers']) await bundle(name);
  const { peakBytes = 0 } = await sample('many-containers', { nodes: 100, pods: 10_000 });
  return costRow('10,000 built-in containers (nginx): the most memory of the whole cluster', peakBytes / 1e6, 'MB');
}

/** Measures the store on disk: how much it slows down a cluster, and how fast a large store is. */
async function measureDisk(): Promise<Row[]> {
  for (const name of ['launch', 'drydock', 'large-store']) await bundle(name);
  const pods = { nodes: 100, pods: 10_000 };
  const onDisk: Sample[] = [];
  const inMemory: Sample[] = [];
  for (let round = 0; round < 3; round++) {
    onDisk.push(await sample('drydock', pods, path.join(folder, `pods-${round}`)));
    inMemory.push(await sample('drydock', pods));
    console.log(
      `10,000 pods: ${onDisk.at(-1)?.wallMs.toFixed(0)} ms, in memory ${inMemory.at(-1)?.wallMs.toFixed(0)} ms`,
    );
  }
  const ratio = median(onDisk.map(({ wallMs }, index) => (inMemory[index] as Sample).wallMs / wallMs));
  const row: Row = {
    id: '10,000 pods on 100 nodes running, on disk; peer: in memory',
    ours: median(onDisk.map(({ wallMs }) => wallMs)),
    peer: median(inMemory.map(({ wallMs }) => wallMs)),
    unit: 'ms',
    ratio,
  };
  const large = async (what: string): Promise<unknown> => {
    const { stdout } = await run(process.execPath, [path.join(folder, 'large-store.js'), what, folder]);
    return JSON.parse(stdout);
  };
  return [row, ...(await measureLargeStore(large))];
}

async function sample(name: string, { nodes, pods }: Scenario, ...more: readonly string[]): Promise<Sample> {
  const { stdout } = await run(
    process.execPath,
    [
      path.join(folder, 'launch.js'),
      path.join(folder, `${name}.js`),
      path.join(folder, 'cache'),
      String(nodes),
      String(pods),
      ...more,
    ],
    { timeout: 300_000 },
  );
  return JSON.parse(stdout.trim().split('\n').at(-1) as string) as Sample;
}

async function eventLoopDelay(): Promise<Row> {
  const p999 = await measureEventLoopDelay(folder);
  return {
    id: 'event-loop delay of a client like the extension while 1,000 pods start, p99.9',
    ours: p999,
    peer: null,
    unit: 'ms',
    ratio: null,
  };
}

async function churn(): Promise<Row> {
  await bundle('churn-sample');
  const program = path.join(folder, 'churn-sample.js');
  const { stdout } = await run(process.execPath, ['--expose-gc', program, String(churnRounds)], { timeout: 300_000 });
  const { before, most, after } = JSON.parse(stdout) as Churned;
  const growth = after / before;
  return {
    id: `heap after ${churnRounds} Deployments of 10 pods came and went, against before (most: ${(most / before).toFixed(1)}×)`,
    ours: growth,
    peer: null,
    unit: '×',
    ratio: null,
  };
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1
    ? (sorted[middle] as number)
    : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}
