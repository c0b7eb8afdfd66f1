import {
  canonicalQuantity,
  formatTime,
  type ResourceScores,
  type SchedulingDecision,
  type SchedulingFilter,
} from '../../kubernetes/api/index.ts';
import { valuesAt } from './cache/columns.ts';
import type { NodeTable } from './cache/node-table.ts';
import type { Numbers } from './cache/number-pool.ts';
import type { PodInfo } from './cache/pod-info.ts';
import { type Decision, type Evidence, totalsOf } from './filter-and-score.ts';
import { failureMessage, rowsByPlugin } from './framework/failed-scheduling-message.ts';
import type { SchedulerPlugin } from './framework/interface.ts';

/** At most this many decisions are remembered. */
const decisionsMax = 1000;
/** The decisions together keep at most this many numbers, 4 MB. In a large cluster these are fewer decisions. */
const numbersMax = 1_000_000;
/** With more scored nodes than this, the parts of their scores would cost too much time and memory. */
const explainedNodesMax = 20;

const none: Numbers = new Int32Array(0);
const gatedMessage = 'Scheduling is blocked due to non-empty scheduling gates';

/**
 * What is kept of a decision: what the scheduler had computed anyway, and the free room of each node.
 * Nothing here may refer to the pod, which can be large and long deleted.
 */
interface Kept {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly requests: PodInfo['requests'];
  readonly atMs: number;
  readonly attempts: number;
  readonly nodeNames: readonly string[];
  readonly row: number | undefined;
  /** Later decisions overwrite its arrays of numbers, so only their lengths are valid. read() gets the copies. */
  readonly evidence: Evidence;
  /** Where the copies begin in the ring. After them come the rows' free CPU in thousandths, then their free MiB. */
  readonly numbersAt: number;
  /** What would have to change, by plugin. Only for a pod without a node. */
  readonly remedies: ReadonlyMap<string, string> | undefined;
  /** For each of the evidence's scores: its parts for each row that passed, if the plugin has any. */
  readonly scoreParts: readonly (readonly ResourceScores[] | undefined)[] | undefined;
}

/** Remembers the last decision on each of the latest pods. Objects are made only when somebody reads them. */
export class Decisions {
  private readonly kept = new Map<string, Kept>();
  /** The numbers of all decisions. It grows up to numbersMax; then new numbers replace the oldest. */
  private ring = new Int32Array(0);
  /** Where the next numbers go. It only grows: the index in the ring is this modulo numbersMax. */
  private ringEnd = 0;
  /** While ringEnd is below this, no kept decision has lost its numbers. */
  private safeUntil = numbersMax;
  /** Stays while each new decision drops an old one. A new iterator would first pass all deleted entries. */
  private oldest: Iterator<string> | undefined;

  /** Call this before the pod counts on its node. */
  note(table: NodeTable, info: PodInfo, decision: Decision, attempts: number, atMs: number): void {
    const remedies = decision.row === undefined ? remediesOf(table, info, decision.evidence) : undefined;
    this.keep(table, info, decision, attempts, atMs, remedies);
  }

  /** Remembers that a plugin keeps a pod out of the queue. */
  noteGated(table: NodeTable, info: PodInfo, plugin: SchedulerPlugin, remedy: string, atMs: number): void {
    const diagnosis = { nodeCount: table.nodeCount, rows: none, rejections: [] };
    const evidence = {
      profile: [{ plugin, weight: 0 }],
      filteredBy: [],
      feasible: none,
      diagnosis,
      scores: [],
    };
    this.keep(table, info, { row: undefined, evidence }, 0, atMs, new Map([[plugin.name, remedy]]));
  }

  private keep(
    table: NodeTable,
    info: PodInfo,
    { row, evidence }: Decision,
    attempts: number,
    atMs: number,
    remedies: Kept['remedies'],
  ): void {
    const { feasible, diagnosis, scores } = evidence;
    const numbersAt = this.take((3 + scores.length) * feasible.length + 3 * diagnosis.rows.length);
    copyNumbers(table, evidence, this.ring, numbersAt % numbersMax);
    const { namespace = '', name, uid = '' } = info.pod.metadata;
    const { requests } = info;
    const nodeNames = table.names;
    this.kept.delete(info.key);
    this.kept.set(info.key, {
      namespace,
      name,
      uid,
      requests,
      atMs,
      attempts,
      nodeNames,
      row,
      evidence,
      numbersAt,
      remedies,
      scoreParts: feasible.length > explainedNodesMax ? undefined : scorePartsOf(table, info, evidence),
    });
    if (this.kept.size <= decisionsMax) this.oldest = undefined;
    else this.kept.delete((this.oldest ??= this.kept.keys()).next().value as string);
    if (this.ringEnd > this.safeUntil) this.forgetReplaced();
  }

  get(name: string, namespace: string): SchedulingDecision | undefined {
    const kept = this.kept.get(`${namespace}/${name}`);
    return kept === undefined ? undefined : this.objectOf(kept);
  }

  list(): readonly SchedulingDecision[] {
    return [...this.kept.values()].map((kept) => this.objectOf(kept));
  }

  /** Reserves room for `count` numbers in one piece, and returns where it begins. */
  private take(count: number): number {
    const left = numbersMax - (this.ringEnd % numbersMax);
    if (count > left) this.ringEnd += left;
    this.ringEnd += count;
    if (this.ring.length < Math.min(this.ringEnd, numbersMax)) {
      const larger = new Int32Array(Math.min(8 * this.ringEnd, numbersMax));
      larger.set(this.ring);
      this.ring = larger;
    }
    return this.ringEnd - count;
  }

  /** Forgets the oldest decisions, if newer ones have overwritten their numbers or will soon. So it runs rarely. */
  private forgetReplaced(): void {
    for (const [key, { numbersAt }] of this.kept) {
      this.safeUntil = numbersAt + numbersMax;
      if (this.ringEnd + numbersMax / 32 <= this.safeUntil) return;
      this.kept.delete(key);
    }
  }

  /** The evidence with its own numbers again, and the free room of its nodes. */
  private read({ evidence, numbersAt }: Kept): readonly [Evidence, Numbers] {
    let at = numbersAt % numbersMax;
    const next = (count: number) => this.ring.subarray(at, (at += count));
    const feasible = next(evidence.feasible.length);
    const diagnosis = { ...evidence.diagnosis, rows: next(evidence.diagnosis.rows.length) };
    const scores = evidence.scores.map((each) => ({ ...each, scores: next(feasible.length) }));
    return [{ ...evidence, feasible, diagnosis, scores }, next(2 * (feasible.length + diagnosis.rows.length))];
  }

  private objectOf(kept: Kept): SchedulingDecision {
    const { namespace, name, uid, requests, atMs, attempts, nodeNames, row } = kept;
    const [evidence, free] = this.read(kept);
    const { feasible, diagnosis, scores } = evidence;
    const { rows, nodeCount } = diagnosis;
    const nameOf = (at: number) => nodeNames[at] as string;
    const byNode = <T>(values: ArrayLike<T>) =>
      byName([...feasible].map((at, index) => [nameOf(at), values[index] as T]));
    const totals = totalsOf(scores, new Int32Array(scores.length === 0 ? 0 : feasible.length));
    const nodes = [...feasible, ...rows].map((at, index) => ({
      name: nameOf(at),
      free: amounts(free[index] as number, free[free.length / 2 + index] as number),
      ...(totals[index] === undefined ? {} : { total: totals[index] }),
    }));
    const message = attempts === 0 ? gatedMessage : failureMessage(diagnosis);
    return {
      apiVersion: 'lab.drydock.dev/v1alpha1',
      kind: 'SchedulingDecision',
      metadata: {
        name,
        namespace,
        uid: `decision-${uid}-${attempts}`,
        resourceVersion: String(attempts),
        creationTimestamp: formatTime(atMs),
      },
      spec: { podUID: uid, requests: amounts(requests.cpuMilli, Math.floor(requests.memoryBytes / 2 ** 20)) },
      status: {
        ...(row === undefined ? { message } : { nodeName: nameOf(row) }),
        attempts,
        nodeCount,
        nodes: nodes.sort((a, b) => (a.name < b.name ? -1 : 1)),
        filters: filtersOf({ ...kept, evidence }),
        scores: scores.map(({ plugin: { name: plugin, strategy }, weight, scores: values }, index) => {
          const parts = kept.scoreParts?.[index];
          return {
            plugin,
            ...(strategy === undefined ? {} : { strategy }),
            weight,
            nodes: byNode(values),
            ...(parts === undefined ? {} : { byResource: byNode(parts) }),
          };
        }),
      },
    };
  }
}

function scorePartsOf(table: NodeTable, info: PodInfo, { scores, feasible }: Evidence): Kept['scoreParts'] {
  return scores.map(
    ({ plugin: { scoreByResource } }) =>
      scoreByResource && Array.from(feasible, (row) => scoreByResource(info, table, row)),
  );
}

function remediesOf(table: NodeTable, info: PodInfo, { profile, diagnosis }: Evidence): ReadonlyMap<string, string> {
  const remedies = new Map<string, string>();
  const refused = rowsByPlugin(diagnosis);
  for (const { plugin } of profile) {
    const rows = refused.get(plugin.name);
    // A pod that names its node needs no advice about the other nodes.
    if (rows === undefined || (rows.length === 0 && refused.size > 1)) continue;
    const remedy = plugin.remedy?.(info, table, rows);
    if (remedy !== undefined) remedies.set(plugin.name, remedy);
  }
  return remedies;
}

/** The answers of each filter. A node that one has refused does not reach the next. */
function filtersOf({ evidence, nodeNames, remedies }: Kept): readonly SchedulingFilter[] {
  const { rows, rejections } = evidence.diagnosis;
  const rejectionAt = new Map([...rows].map((row, index) => [row, rejections[index]]));
  let reached = [...evidence.feasible, ...rows];
  return evidence.profile.flatMap(({ plugin: { name: plugin, prepareFilter } }): SchedulingFilter | [] => {
    const remedy = remedies?.get(plugin);
    if (prepareFilter === undefined) return remedy === undefined ? [] : { plugin, remedy };
    if (!evidence.filteredBy.includes(plugin)) return { plugin, skipped: true };
    const reasonsAt = (at: number) =>
      rejectionAt.get(at)?.plugin === plugin ? rejectionAt.get(at)?.reasons : undefined;
    const nodes = byName(reached.map((at) => [nodeNames[at] as string, reasonsAt(at)?.join(', ') ?? 'ok']));
    reached = reached.filter((at) => reasonsAt(at) === undefined);
    return { plugin, nodes, ...(remedy === undefined ? {} : { remedy }) };
  });
}

/** Writes the rows and their scores into the ring, and then the free room of each row. */
function copyNumbers(table: NodeTable, { feasible, diagnosis, scores }: Evidence, ring: Int32Array, start: number) {
  let at = start;
  const copy = (numbers: Numbers) => {
    if (numbers.length > 0) ring.set(numbers, at);
    at += numbers.length;
  };
  copy(feasible);
  copy(diagnosis.rows);
  for (const each of scores) copy(each.scores);
  for (const column of [table.freeCpuMilli, table.freeMebibytes]) {
    copy(valuesAt(column, feasible));
    copy(valuesAt(column, diagnosis.rows));
  }
}

function amounts(cpuMilli: number, mebibytes: number): { readonly cpu: string; readonly memory: string } {
  return { cpu: canonicalQuantity(`${cpuMilli}m`), memory: canonicalQuantity(`${mebibytes}Mi`) };
}

function byName<T>(entries: readonly (readonly [string, T])[]): Readonly<Record<string, T>> {
  return Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));
}
