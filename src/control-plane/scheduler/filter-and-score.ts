import type { Random } from '../../platform/index.ts';
import type { NodeTable } from './cache/node-table.ts';
import { newNumbers, type Numbers, reuseNumbers } from './cache/number-pool.ts';
import type { PodInfo } from './cache/pod-info.ts';
import type { Diagnosis } from './framework/failed-scheduling-message.ts';
import { type NominatedPod, prepareFilters } from './framework/filters.ts';
import {
  type Profile,
  type Rejection,
  rejectionOn,
  type Rejections,
  type SchedulerPlugin,
} from './framework/interface.ts';

/** The scores of one plugin, for the rows that passed all filters. */
interface PluginScores {
  readonly plugin: SchedulerPlugin;
  readonly weight: number;
  readonly scores: Numbers;
}

/**
 * What led to a decision. It only has what the decision needed anyway. Its numbers last until the next decision, or
 * until the table changes: some scores are the table's own arrays.
 */
export interface Evidence {
  readonly profile: Profile;
  /** The plugins whose filters were relevant for the pod, in the order in which they ran. */
  readonly filteredBy: readonly string[];
  /** The rows that passed all filters. */
  readonly feasible: Numbers;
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
  reuseNumbers();
  const found = findFeasible(table, info, profile, state, nominated);
  const { feasible } = found;
  if (feasible.length <= 1) return { row: feasible[0], evidence: { ...found, scores: noScores } };
  const scores = scoreNodes(table, info, profile, feasible);
  const best = pickBest(totalsOf(scores, newNumbers(feasible.length)), random);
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
  const { plugins: filteredBy, rejection, check } = prepareFilters(table, info, profile, nominated);
  const nodeCount = table.nodeCount;
  const rejections: Rejection[] = [];
  const found = (feasible: Numbers, refused = noRows, unseen?: Diagnosis['unseen']) => ({
    profile,
    filteredBy,
    feasible,
    diagnosis: { nodeCount, rows: refused, rejections, unseen },
  });
  if (rejection !== undefined)
    return found(noRows, noRows, { plugin: rejection.plugin, reason: rejection.reasons.join(', ') });
  // A pod that has made room on a node goes there. Kubernetes: evaluateNominatedNode.
  const prepared = table.rowOf(info.pod.status?.nominatedNodeName ?? '');
  if (prepared !== undefined && rejectionOn(check, prepared) === undefined) return found(Int32Array.of(prepared));

  const only = namedRows(table, info, profile);
  const rows = only?.rows ?? table.rows;
  const wanted = feasibleNodesToFind(rows.length);
  const passed = newNumbers(wanted);
  if (refusedRows.length < rows.length) refusedRows = new Int32Array(2 * rows.length);
  let count = 0;
  let at = state.nextStart % rows.length;
  for (let left = rows.length; left > 0 && count < wanted;) {
    const some = rows.subarray(at, at + Math.min(left, Math.max(rowsAtOnceMin, wanted - count)));
    while (answers.length < some.length) answers.push(undefined);
    const hasRefused = check(some, answers);
    const refusedBefore = rejections.length;
    // Mostly all rows pass. Then they are copied in one step, and `answers` needs no clearing.
    let added = some.length;
    if (hasRefused || added > wanted - count) added = sortOut(some, passed.subarray(count), rejections);
    else passed.set(some, count);
    const looked = added + rejections.length - refusedBefore;
    count += added;
    left -= looked;
    at = (at + looked) % rows.length;
  }
  if (nodeCount > 0 && only === undefined) state.nextStart = at;
  return found(passed.subarray(0, count), refusedRows.subarray(0, rejections.length), only && { plugin: only.plugin });
}

const noRows: Numbers = new Int32Array(0);
/** The filters get as many rows at once as are still wanted, but not fewer than this. */
const rowsAtOnceMin = 64;
/** All pods use these two lists. Between two calls of the filters, all answers are undefined. */
const answers: Rejections = [];
let refusedRows = new Int32Array(0);

/**
 * Puts each row with those that passed or those that were refused, until `passed` is full. Returns how many passed.
 * It clears the answers of all rows, so its loop must not stop early.
 */
function sortOut(rows: Numbers, passed: Int32Array, rejections: Rejection[]): number {
  let count = 0;
  for (let index = 0, end = rows.length, wanted = passed.length; index < end; index++) {
    const answer = answers[index];
    answers[index] = undefined;
    if (count === wanted) continue;
    if (answer === undefined) passed[count++] = rows[index] as number;
    else refusedRows[rejections.push(answer) - 1] = rows[index] as number;
  }
  return count;
}

/**
 * The only rows that are worth a look, if a plugin can name them. So a DaemonSet's pod costs the same in any cluster.
 * They are sorted, because `valuesAt` needs that.
 */
function namedRows(table: NodeTable, info: PodInfo, profile: Profile) {
  for (const { plugin } of profile) {
    const names = plugin.onlyNodes?.(info);
    if (names !== undefined)
      return {
        plugin: plugin.name,
        rows: Int32Array.from([...names].flatMap((name) => table.rowOf(name) ?? [])).sort(),
      };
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

function scoreNodes(table: NodeTable, info: PodInfo, profile: Profile, rows: Numbers): readonly PluginScores[] {
  const found: PluginScores[] = [];
  for (const { plugin, weight, isForStorage } of profile) {
    if (weight === 0 || (isForStorage && !info.hasStorage)) continue;
    const scores = plugin.score?.(info, table, rows);
    if (scores !== undefined) found.push({ plugin, weight, scores });
  }
  return found;
}

/** Adds up the weighted scores of each row that passed. The caller gives `totals`, with a zero for each row. */
export function totalsOf(all: readonly PluginScores[], totals: Int32Array): Numbers {
  const { length } = totals;
  // Three plugins in one pass are twice as fast as a pass for each. A missing one has the weight 0.
  for (let at = 0; at < all.length; at += 3) {
    const { weight: weightA, scores: a } = all[at] as PluginScores;
    const { weight: weightB = 0, scores: b = a } = all[at + 1] ?? {};
    const { weight: weightC = 0, scores: c = a } = all[at + 2] ?? {};
    for (let index = 0; index < length; index++) {
      const sum = weightA * (a[index] as number) + weightB * (b[index] as number) + weightC * (c[index] as number);
      totals[index] = (totals[index] as number) + sum;
    }
  }
  return totals;
}

/** With more nodes than this, a random number for each equal node takes too long. */
const drawsMax = 100;

/**
 * Returns the index of the highest total. Picks at random among equal ones. With many nodes, it begins at a
 * random index and takes the first.
 */
function pickBest(totals: Numbers, random: Random): number {
  const { length } = totals;
  const draws = length <= drawsMax;
  let best = 0;
  let highest = -1;
  let equals = 0;
  for (let index = 0; index < length; index++) {
    const total = totals[index] as number;
    if (total > highest) {
      best = index;
      highest = total;
      equals = 1;
    } else if (draws && total === highest && random.next() * ++equals < 1) best = index;
  }
  const next = draws ? -1 : totals.indexOf(highest, Math.floor(random.next() * length));
  return next === -1 ? best : next;
}
