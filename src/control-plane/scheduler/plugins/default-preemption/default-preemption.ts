import {
  parseOptionalTime,
  type Pod,
  podCondition,
  type PodDisruptionBudget,
  selectorOf,
} from '../../../../kubernetes/api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { PodInfo } from '../../cache/pod-info.ts';
import { countedMessage, type Diagnosis } from '../../framework/failed-scheduling-message.ts';
import { type NominatedPod, prepareFilters } from '../../framework/filters.ts';
import { type Profile, rejection, type Rejection, rejectionOn } from '../../framework/interface.ts';

/** The pods to evict from a node so that another pod fits there, or a message that says why this would not help. */
export type PreemptionVerdict =
  | { readonly nodeName: string; readonly victims: readonly Pod[] }
  | { readonly message: string; readonly keepsNomination: boolean };

const noVictims = rejection('DefaultPreemption', 'No preemption victims found for incoming pod', false);
/** The search stops after so many nodes with victims. Kubernetes: minCandidateNodesAbsolute and -Percentage. */
const candidatesMin = 100;
const candidatesShare = 0.1;

interface Candidate {
  readonly row: number;
  /** Most important first. */
  readonly victims: readonly PodInfo[];
  readonly budgetViolations: number;
}

/**
 * Finds pods to evict so that a pod with higher priority fits. The table is unchanged when it returns.
 * Kubernetes: plugins/defaultpreemption and framework/preemption.
 */
export function findPreemption(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  diagnosis: Diagnosis,
  budgets: (namespace: string) => Iterable<PodDisruptionBudget>,
  nominated: readonly NominatedPod[],
): PreemptionVerdict {
  if (info.pod.spec.preemptionPolicy === 'Never')
    return { message: 'preemption: not eligible due to preemptionPolicy=Never.', keepsNomination: true };
  const rows = [...diagnosis.rows].filter((_row, index) => diagnosis.rejections[index]?.resolvable);
  if (waitsForVictims(table, info, rows))
    return {
      message: 'preemption: not eligible due to a terminating pod on the nominated node.',
      keepsNomination: true,
    };
  const verdicts: Rejection[] = [];
  const candidates: Candidate[] = [];
  const wanted = Math.max(candidatesMin, rows.length * candidatesShare);
  let keepsBudgets = false;
  for (const row of rows) {
    const fits = () => rejectionOn(prepareFilters(table, info, profile, nominated).check, row);
    const found = selectVictims(table, info, row, fits, budgets);
    if ('reasons' in found) verdicts.push(found);
    else {
      keepsBudgets ||= found.budgetViolations === 0;
      if (candidates.push(found) >= wanted && keepsBudgets) break;
    }
  }
  const best = pickCandidate(candidates);
  if (best === undefined) {
    const message = countedMessage(diagnosis.nodeCount, verdicts, 'Preemption is not helpful for scheduling');
    return { message: `preemption: ${message}`, keepsNomination: false };
  }
  return { nodeName: table.node(best.row).metadata.name, victims: best.victims.map((victim) => victim.pod) };
}

/** True while victims of this pod are terminating: it must not evict more. Kubernetes: PodEligibleToPreemptOthers. */
function waitsForVictims(table: NodeTable, info: PodInfo, resolvableRows: readonly number[]): boolean {
  const row = table.rowOf(info.pod.status?.nominatedNodeName ?? '');
  if (row === undefined || !resolvableRows.includes(row)) return false;
  return lesserPods(table, info, row).some(
    ({ pod }) =>
      pod.metadata.deletionTimestamp !== undefined &&
      podCondition(pod, 'DisruptionTarget')?.reason === 'PreemptionByScheduler',
  );
}

function lesserPods(table: NodeTable, info: PodInfo, row: number): PodInfo[] {
  if (!table.hasPriorityBelow(info.priority)) return [];
  return table.podsOn(row).filter((other) => other.priority < info.priority);
}

/** Removes all less important pods, then puts back as many as fit, best first. Kubernetes: SelectVictimsOnNode. */
function selectVictims(
  table: NodeTable,
  info: PodInfo,
  row: number,
  fits: () => Rejection | undefined,
  budgets: (namespace: string) => Iterable<PodDisruptionBudget>,
): Candidate | Rejection {
  const nodeName = table.node(row).metadata.name;
  const lesser = lesserPods(table, info, row).sort(byImportance);
  if (lesser.length === 0) return noVictims;
  for (const other of lesser) table.removePod(other.key);
  const rejected = fits();
  const { violating, others } = splitByBudget(lesser, budgets);
  const victims: PodInfo[] = [];
  let budgetViolations = 0;
  if (rejected === undefined)
    for (const other of [...violating, ...others]) {
      table.addPod(other, nodeName);
      if (fits() === undefined) continue;
      table.removePod(other.key);
      victims.push(other);
      if (violating.includes(other)) budgetViolations++;
    }
  for (const other of lesser) if (table.placeOf(other.key) === undefined) table.addPod(other, nodeName);
  return rejected === undefined ? { row, victims: victims.sort(byImportance), budgetViolations } : rejected;
}

/** Sorts by priority, highest first, then by start time, earliest first. Kubernetes: util.MoreImportantPod. */
function byImportance(a: PodInfo, b: PodInfo): number {
  return b.priority - a.priority || startMs(a) - startMs(b);
}

const startMs = (info: PodInfo) => parseOptionalTime(info.pod.status?.startTime) ?? Number.MAX_SAFE_INTEGER;

/** Separates the pods whose eviction would violate a PodDisruptionBudget. Kubernetes: filterPodsWithPDBViolation. */
function splitByBudget(pods: readonly PodInfo[], budgets: (namespace: string) => Iterable<PodDisruptionBudget>) {
  const allowed = new Map<string, number>();
  const violating: PodInfo[] = [];
  const others: PodInfo[] = [];
  for (const info of pods) {
    let violates = false;
    const { namespace = '', labels, name } = info.pod.metadata;
    for (const budget of labels === undefined ? [] : budgets(namespace)) {
      const selector = selectorOf(budget.spec.selector);
      if (selector.empty || !selector.matches(labels) || budget.status?.disruptedPods?.[name] !== undefined) continue;
      const left = (allowed.get(budget.metadata.uid) ?? budget.status?.disruptionsAllowed ?? 0) - 1;
      allowed.set(budget.metadata.uid, left);
      if (left < 0) violates = true;
    }
    (violates ? violating : others).push(info);
  }
  return { violating, others };
}

/**
 * Picks the node with the fewest violated budgets. If several are equal, it compares the victims: lowest priority,
 * fewest, latest start. Kubernetes: pickOneNodeForPreemption.
 */
function pickCandidate(candidates: readonly Candidate[]): Candidate | undefined {
  const highest = (candidate: Candidate) => candidate.victims[0]?.priority ?? Number.NEGATIVE_INFINITY;
  // Each victim adds to the sum, also one with a negative priority.
  const sum = (candidate: Candidate) =>
    candidate.victims.reduce((total, victim) => total + victim.priority + 2 ** 31, 0);
  const earliest = (candidate: Candidate) =>
    Math.min(...candidate.victims.filter((victim) => victim.priority === highest(candidate)).map(startMs));
  let best: Candidate | undefined;
  for (const candidate of candidates) {
    if (best === undefined) {
      best = candidate;
      continue;
    }
    const order =
      candidate.budgetViolations - best.budgetViolations ||
      highest(candidate) - highest(best) ||
      sum(candidate) - sum(best) ||
      candidate.victims.length - best.victims.length ||
      earliest(best) - earliest(candidate);
    if (order < 0) best = candidate;
  }
  return best;
}
