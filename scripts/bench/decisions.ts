import { NodeTable } from '../../src/control-plane/scheduler/cache/node-table.ts';
import { podInfoOf } from '../../src/control-plane/scheduler/cache/pod-info.ts';
import { decide } from '../../src/control-plane/scheduler/filter-and-score.ts';
import { Decisions } from '../../src/control-plane/scheduler/decision-history.ts';
import { defaultProfile } from '../../src/control-plane/scheduler/framework/plugins-and-weights.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { cpu, nodeOf, podOf, setUpScheduler } from '../../test/control-plane/scheduler/fixture.ts';
import { costRow, middleOf, type Row } from './row.ts';

const nodes = Array.from({ length: 100 }, (_, at) => nodeOf(`node-${at}`));
const pods = Array.from({ length: 5000 }, (_, at) => podOf(`web-${at}`, { containers: cpu('10m', '10Mi') }));
const rounds = 7;

/** Measures what it costs the scheduler to keep its decisions while nobody reads them. */
export async function measureDecisions(): Promise<readonly Row[]> {
  const table = new NodeTable();
  for (const node of nodes) table.setNode(node);
  const profile = defaultProfile({ defaultSelector: () => undefined, namespaceLabels: () => undefined });
  const { random } = createSimulatedWorld(1);
  const made = pods
    .map(podInfoOf)
    .map((info) => ({ info, decision: decide(table, info, profile, { nextStart: 0 }, random) }));
  const keeping: number[] = [];
  const whole: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const decisions = new Decisions();
    keeping.push(
      await microsecondsOfPod(async () => {
        for (const { info, decision } of made) decisions.note(table, info, decision, 1, 0);
      }),
    );
    const { api, clock, scheduler } = setUpScheduler(); // its API server only stores
    for (const node of nodes) api.put('nodes', node);
    for (const pod of pods) api.put('pods', pod);
    whole.push(await microsecondsOfPod(() => clock.advance(10)));
    scheduler.dispose();
  }
  const id = `keeping a decision among 100 nodes, as a share of scheduling the pod (${middleOf(whole).toFixed(0)} µs)`;
  return [costRow(id, (100 * middleOf(keeping)) / middleOf(whole), '%')];
}

async function microsecondsOfPod(run: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / pods.length;
}
