import type { Random } from '../world/index.ts';
import type { NodeTable } from './cache/node-table.ts';
import type { PodInfo } from './cache/pod-info.ts';
import type { Diagnosis } from './framework/diagnosis.ts';
import { type NominatedPod, prepareFilters } from './framework/filters.ts';
import type { Profile, Rejection, SchedulerPlugin } from './framework/interface.ts';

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
  const best = pickBest(totalsOf(scores, feasible.length), random);
  return { row: feasible[best], evidence: { ...found, scores } };
}

const noScores: readonly PluginScores[] = [];
/** Decisions are kept, and most of them have rejected no node. */
const none: ReadonlyMap<number, never> = new Map<number, never>();

function findFeasible(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  state: DecisionState,
  nominated: readonly NominatedPod[],
): Omit<Evidence, 'scores'> {
  const { plugins: filteredBy, refusal, check } = prepareFilters(table, info, profile, nominated);
  const nodeCount = table.rows.length;
  const found = (feasible: readonly number[], more?: Partial<Diagnosis>) => ({
    profile,
    filteredBy,
    feasible,
    diagnosis: { nodeCount, rejections: none, refusedBy: none, ...more },
  });
  if (refusal !== undefined)
    return found([], { unseen: { plugin: refusal.plugin, reason: refusal.rejection.reasons.join(', ') } });
  // A pod that has made room on a node goes there. Kubernetes: evaluateNominatedNode.
  const prepared = table.rowOf(info.pod.status?.nominatedNodeName ?? '');
  if (prepared !== undefined && check(prepared) === undefined) return found([prepared]);

  const only = namedRows(table, info, profile);
  const rows = only?.rows ?? table.rows;
  let rejections: Map<number, Rejection> | undefined;
  let refusedBy: Map<number, string> | undefined;
  const feasible: number[] = [];
  const wanted = feasibleNodesToFind(rows.length);
  let looked = 0;
  for (; looked < rows.length && feasible.length < wanted; looked++) {
    const row = rows[(state.nextStart + looked) % rows.length] as number;
    const refused = check(row);
    if (refused === undefined) feasible.push(row);
    else {
      (rejections ??= new Map()).set(row, refused.rejection);
      (refusedBy ??= new Map()).set(row, refused.plugin);
    }
  }
  if (nodeCount > 0 && only === undefined) state.nextStart = (state.nextStart + looked) % nodeCount;
  return found(feasible, {
    ...(rejections === undefined || refusedBy === undefined ? {} : { rejections, refusedBy }),
    ...(only === undefined ? {} : { unseen: { plugin: only.plugin } }),
  });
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

/** The sum of all weighted scores, for `count` rows. */
export function totalsOf(all: readonly PluginScores[], count: number): readonly number[] {
  const totals = new Array<number>(count).fill(0);
  for (const { weight, scores } of all)
    for (let index = 0; index < count; index++)
      totals[index] = (totals[index] as number) + weight * (scores[index] as number);
  return totals;
}

/** Returns the index of the highest total. Picks at random among equal ones. */
function pickBest(totals: readonly number[], random: Random): number {
  let best = 0;
  let equals = 1;
  for (let index = 1; index < totals.length; index++) {
    const difference = (totals[index] as number) - (totals[best] as number);
    if (difference > 0) {
      best = index;
      equals = 1;
    } else if (difference === 0) {
      equals++;
      if (random.next() * equals < 1) best = index;
    }
  }
  return best;
}
