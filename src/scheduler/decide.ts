import type { Random } from '../world/index.ts';
import type { NodeTable } from './cache/node-table.ts';
import type { PodInfo } from './cache/pod-info.ts';
import type { Diagnosis } from './framework/diagnosis.ts';
import { type NominatedPod, prepareFilters, type Refusal } from './framework/filters.ts';
import type { Profile, SchedulerPlugin } from './framework/interface.ts';

/** The scores of one plugin, for the rows that passed all filters. */
interface PluginScores {
  readonly plugin: SchedulerPlugin;
  readonly weight: number;
  readonly scores: readonly number[];
}

/** What led to a decision. It only has what the decision needed anyway. */
export interface Evidence {
  readonly profile: Profile;
  /** The plugins whose filters were relevant for the pod, in the order in which they ran. */
  readonly filteredBy: readonly string[];
  /** The rows that passed all filters. */
  readonly feasible: readonly number[];
  readonly diagnosis: Diagnosis;
  /** Empty if only one node passed: it needs no scores. */
  readonly scores: readonly PluginScores[];
}

/** The node that a pod gets, or undefined: then the evidence's diagnosis says why it gets none. */
export interface Decision {
  readonly row: number | undefined;
  readonly evidence: Evidence;
}

/** Passed from one decision to the next: where to start searching, so that every node gets its turn. */
export interface DecisionState {
  nextStart: number;
}

/**
 * The core of the scheduler: it filters the nodes, scores the remaining ones, and picks the best. Among equal scores it
 * picks at random. The table is unchanged when it returns. Kubernetes: schedule_one.go, schedulePod.
 */
export function decide(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  state: DecisionState,
  random: Random,
  nominated: readonly NominatedPod[] = [],
): Decision {
  const found = findFeasible(table, info, profile, state, nominated);
  const { feasible } = found;
  if (feasible.length <= 1) return { row: feasible[0], evidence: { ...found, scores: noScores } };
  const scores = scoreNodes(table, info, profile, feasible);
  const best = pickBest(scores, feasible.length, random);
  return { row: feasible[best], evidence: { ...found, scores } };
}

const noScores: readonly PluginScores[] = [];

function findFeasible(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  state: DecisionState,
  nominated: readonly NominatedPod[],
): Omit<Evidence, 'scores'> {
  const { plugins: filteredBy, refusal, check } = prepareFilters(table, info, profile, nominated);
  const nodeCount = table.rows.length;
  const refused: number[] = [];
  const refusals: Refusal[] = [];
  const found = (feasible: readonly number[], unseen?: Diagnosis['unseen']) => ({
    profile,
    filteredBy,
    feasible,
    diagnosis: { nodeCount, rows: refused, refusals, unseen },
  });
  if (refusal !== undefined) return found([], { plugin: refusal.plugin, reason: refusal.rejection.reasons.join(', ') });
  // A pod that has made room on a node goes there. Kubernetes: evaluateNominatedNode.
  const prepared = table.rowOf(info.pod.status?.nominatedNodeName ?? '');
  if (prepared !== undefined && check(prepared) === undefined) return found([prepared]);

  const only = namedRows(table, info, profile);
  const rows = only?.rows ?? table.rows;
  const feasible = new Array<number>(feasibleNodesToFind(rows.length));
  let count = 0;
  let at = state.nextStart % rows.length;
  for (let left = rows.length; left > 0 && count < feasible.length; left--) {
    const row = rows[at] as number;
    const answer = check(row);
    if (answer === undefined) feasible[count++] = row;
    else {
      refused.push(row);
      refusals.push(answer);
    }
    if (++at === rows.length) at = 0;
  }
  feasible.length = count;
  if (nodeCount > 0 && only === undefined) state.nextStart = at;
  return found(feasible, only && { plugin: only.plugin });
}

/** The only rows that are worth a look, if a plugin can name them. So a DaemonSet's pod costs the same in any cluster. */
function namedRows(table: NodeTable, info: PodInfo, profile: Profile) {
  for (const { plugin } of profile) {
    const names = plugin.onlyNodes?.(info);
    if (names !== undefined)
      return { plugin: plugin.name, rows: [...names].flatMap((name) => table.rowOf(name) ?? []) };
  }
  return undefined;
}

/** After how many fitting nodes the search stops. Kubernetes: numFeasibleNodesToFind, percentageOfNodesToScore 0. */
export function feasibleNodesToFind(nodeCount: number): number {
  const least = 100;
  if (nodeCount < least) return nodeCount;
  const percentage = Math.max(5, 50 - Math.floor(nodeCount / 125));
  return Math.max(least, Math.floor((nodeCount * percentage) / 100));
}

function scoreNodes(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  rows: readonly number[],
): readonly PluginScores[] {
  const found: PluginScores[] = [];
  for (const { plugin, weight } of profile) {
    if (weight === 0) continue;
    const scores = plugin.prepareScore?.(info, table, rows)?.(rows);
    if (scores !== undefined) found.push({ plugin, weight, scores });
  }
  return found;
}

/** The sum of all weighted scores of one of the rows that passed. */
export function totalAt(all: readonly PluginScores[], index: number): number {
  let total = 0;
  for (let at = 0; at < all.length; at++) {
    const { weight, scores } = all[at] as PluginScores;
    total += weight * (scores[index] as number);
  }
  return total;
}

/** Chance decides among so many equal nodes. The search begins at another node each time, so all get their turn. */
const equalsMax = 100;

/** Returns the index of the highest total. Picks at random among equal ones. */
function pickBest(scores: readonly PluginScores[], count: number, random: Random): number {
  let best = 0;
  let highest = -1;
  let equals = 0;
  for (let index = 0; index < count; index++) {
    const total = totalAt(scores, index);
    if (total > highest) {
      best = index;
      highest = total;
      equals = 1;
    } else if (total === highest && equals < equalsMax && random.next() * ++equals < 1) best = index;
  }
  return best;
}
