import { deepStrictEqual, ok } from 'node:assert';
import {
  defaultScheduler,
  type LabelSelector,
  type Node,
  type Pod,
  selectorOf,
} from '../../../../src/kubernetes/api/index.ts';
import { NodeTable } from '../../../../src/control-plane/scheduler/cache/node-table.ts';
import { podInfoOf } from '../../../../src/control-plane/scheduler/cache/pod-info.ts';
import { type Decision, decide } from '../../../../src/control-plane/scheduler/filter-and-score.ts';
import type { Profile } from '../../../../src/control-plane/scheduler/framework/interface.ts';
import { createProfiles } from '../../../../src/control-plane/scheduler/framework/plugins-and-weights.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { type NaiveCluster, naiveRefusal, naiveScores } from './naive.ts';
import { namespaces, randomObjects } from './random-objects.ts';

const decisionsPerCluster = 8;

/**
 * Lets the scheduler and the naive reference decide on pods in one random cluster. Between the decisions nodes and pods
 * come, change and go, so that the counts that the scheduler keeps are tested too. Throws at the first difference.
 * Returns what made a difference between nodes: `filter NodePorts`, `score ImageLocality`, ….
 */
export function compareOnCluster(seed: number): readonly string[] {
  const { random } = createSimulatedWorld(seed);
  const make = randomObjects(random);
  const table = new NodeTable();
  const nodes = new Map<string, Node>();
  const pods = new Map<string, Pod>();
  const setNode = (name: string) => table.setNode(nodes.set(name, make.node(name)).get(name) as Node);
  const removeNode = (name: string) => nodes.delete(name) && table.removeNode(name);
  const place = (pod: Pod, nodeName: string) => {
    const info = podInfoOf({ ...pod, spec: { ...pod.spec, nodeName } });
    pods.set(info.key, info.pod);
    table.addPod(info, nodeName);
  };
  const removePod = (key: string) => pods.delete(key) && table.removePod(key);
  const placeAny = () => place(make.pod(`p${Math.floor(random.next() * 20)}`), make.nodeName());
  for (let count = make.pick(2, 6, 12, 20); count > 0; count--) setNode(make.nodeName());
  for (let count = make.pick(0, 5, 15); count > 0; count--) placeAny();

  const packs = random.next() < 0.25;
  let group: LabelSelector | undefined;
  const profile = createProfiles(
    { defaultSelector: () => group && selectorOf(group), namespaceLabels: (name) => namespaces[name as 'other'] },
    packs ? 'MostAllocated' : 'LeastAllocated',
  ).get(defaultScheduler) as Profile;
  const seen: string[] = [];
  let pod = make.pod('new');
  for (let step = 0; step < decisionsPerCluster; step++) {
    // Often the next pod is a replica of the last one, and finds its counters ready.
    const next = make.maybe(0.5, () => make.pod('new')) ?? pod;
    if (next !== pod || step === 0) group = make.maybe(0.7, make.group);
    pod = { ...next, metadata: { ...next.metadata, name: `new-${step}` } };
    const decision = decide(table, podInfoOf(pod), profile, { nextStart: step }, random);
    const cluster = { nodes: [...nodes.values()], pods: [...pods.values()], namespaces, group, packs };
    seen.push(...compare(cluster, pod, table, decision, `seed ${seed}, step ${step}`));
    if (decision.row !== undefined) place(pod, table.node(decision.row).metadata.name);
    make.maybe(0.2, () => setNode(make.nodeName()));
    make.maybe(0.1, () => removeNode(make.nodeName()));
    make.maybe(0.3, () => removePod(make.pick('none', ...pods.keys())));
    make.maybe(0.3, placeAny);
  }
  return seen;
}

function compare(cluster: NaiveCluster, pod: Pod, table: NodeTable, { row, evidence }: Decision, where: string) {
  const { diagnosis, scores } = evidence;
  const feasible = [...evidence.feasible];
  const seen = diagnosis.rejections.map(({ plugin }) => `filter ${plugin}`);
  deepStrictEqual(diagnosis.nodeCount, cluster.nodes.length, where);
  for (const node of cluster.nodes) {
    const at = table.rowOf(node.metadata.name) as number;
    const naive = naiveRefusal(cluster, pod, node);
    // A node that the pod's affinity does not name is refused without a look, whatever else is wrong with it.
    const refusal = feasible.includes(at)
      ? undefined
      : (diagnosis.rejections[diagnosis.rows.indexOf(at)]?.plugin ?? naive ?? 'unseen');
    deepStrictEqual([where, node.metadata.name, refusal], [where, node.metadata.name, naive]);
  }
  if (feasible.length <= 1) {
    deepStrictEqual(row, feasible[0], where);
    return seen;
  }
  const naive = naiveScores(
    cluster,
    pod,
    feasible.map((at) => table.node(at)),
  );
  for (const [plugin, expected] of Object.entries(naive)) {
    const given = scores.find((one) => one.plugin.name === plugin);
    // A plugin may stay silent if all nodes are alike to it.
    const actual = given ? [...given.scores].map((score) => score * given.weight) : expected.map(() => expected[0]);
    deepStrictEqual([where, plugin, actual], [where, plugin, expected]);
    if (new Set(expected).size > 1) seen.push(`score ${plugin}`);
  }
  const totals = feasible.map((_at, index) =>
    Object.values(naive).reduce((sum, one) => sum + (one[index] as number), 0),
  );
  ok(totals[feasible.indexOf(row as number)] === Math.max(...totals), `${where}: the best node wins`);
  return seen;
}
