import { canonicalQuantity, formatTime, type SchedulingDecision, type SchedulingFilter } from '../api/index.ts';
import type { NodeTable } from './cache/node-table.ts';
import type { PodInfo } from './cache/pod-info.ts';
import { type Decision, type Evidence, totalAt } from './decide.ts';
import { failureMessage, rowsByPlugin } from './framework/diagnosis.ts';
import type { SchedulerPlugin } from './framework/interface.ts';

/** At most this many decisions are remembered. */
const decisionsMax = 1000;
/** The decisions together keep at most this many numbers, about 4 MB. In a large cluster these are fewer decisions. */
const numbersMax = 500_000;

const gatedMessage = 'Scheduling is blocked due to non-empty scheduling gates';

/**
 * What is kept of a decision: references to what the scheduler had computed anyway, and the free room of each node.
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
  readonly evidence: Evidence;
  /** CPU in thousandths and memory in MiB of each row in `feasible`, then of each refused row. */
  readonly free: readonly number[];
  /** What would have to change, by plugin. Only for a pod without a node. */
  readonly remedies: ReadonlyMap<string, string> | undefined;
}

/** Remembers the last decision on each of the latest pods. Objects are made only when somebody reads them. */
export class Decisions {
  private readonly kept = new Map<string, Kept>();
  private numbers = 0;
  /** Stays while each new decision drops an old one. A new iterator would first pass all deleted entries. */
  private oldest: Iterator<string> | undefined;

  /** Call this before the pod counts on its node. */
  note(table: NodeTable, info: PodInfo, decision: Decision, attempts: number, atMs: number): void {
    const remedies = decision.row === undefined ? remediesOf(table, info, decision.evidence) : undefined;
    this.keep(table, info, decision, attempts, atMs, remedies);
  }

  /** Remembers that a plugin keeps a pod out of the queue. */
  noteGated(table: NodeTable, info: PodInfo, plugin: SchedulerPlugin, remedy: string, atMs: number): void {
    const diagnosis = { nodeCount: table.rows.length, rows: [], refusals: [] };
    const evidence = { profile: [{ plugin, weight: 0 }], filteredBy: [], feasible: [], diagnosis, scores: [] };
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
    const { feasible, diagnosis } = evidence;
    const free = freeOf(table, feasible, diagnosis.rows);
    this.forget(info.key);
    const { namespace = '', name, uid = '' } = info.pod.metadata;
    const { requests } = info;
    const kept = {
      namespace,
      name,
      uid,
      requests,
      atMs,
      attempts,
      nodeNames: table.names,
      row,
      evidence,
      free,
      remedies,
    };
    this.kept.set(info.key, kept);
    this.numbers += numbersIn(kept);
    if (this.kept.size > decisionsMax || this.numbers > numbersMax) this.shrink();
    else this.oldest = undefined;
  }

  get(name: string, namespace: string): SchedulingDecision | undefined {
    const kept = this.kept.get(`${namespace}/${name}`);
    return kept === undefined ? undefined : this.objectOf(kept);
  }

  list(): readonly SchedulingDecision[] {
    return [...this.kept.values()].map((kept) => this.objectOf(kept));
  }

  private forget(key: string): void {
    const kept = this.kept.get(key);
    if (kept === undefined) return;
    this.numbers -= numbersIn(kept);
    this.kept.delete(key);
  }

  private shrink(): void {
    this.oldest ??= this.kept.keys();
    while (this.kept.size > decisionsMax || this.numbers > numbersMax) this.forget(this.oldest.next().value as string);
  }

  private objectOf(kept: Kept): SchedulingDecision {
    const { namespace, name, uid, requests, atMs, attempts, nodeNames, row, evidence, free } = kept;
    const { feasible, diagnosis, scores } = evidence;
    const { rows, nodeCount } = diagnosis;
    const nameOf = (at: number) => nodeNames[at] as string;
    const totals = scores.length === 0 ? [] : feasible.map((_row, index) => totalAt(scores, index));
    const nodes = [...feasible, ...rows].map((at, index) => ({
      name: nameOf(at),
      free: amounts(free[2 * index] as number, free[2 * index + 1] as number),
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
      spec: { podUID: uid, requests: amounts(requests.cpuMilli, mebibytesOf(requests.memoryBytes)) },
      status: {
        ...(row === undefined ? { message } : { nodeName: nameOf(row) }),
        attempts,
        nodeCount,
        nodes: nodes.sort((a, b) => (a.name < b.name ? -1 : 1)),
        filters: filtersOf(kept),
        scores: scores.map(({ plugin: { name: plugin, strategy }, weight, scores: values }) => ({
          plugin,
          ...(strategy === undefined ? {} : { strategy }),
          weight,
          nodes: byName(feasible.map((at, index) => [nameOf(at), values[index] as number])),
        })),
      },
    };
  }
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
  const { rows, refusals } = evidence.diagnosis;
  const refusalAt = new Map(rows.map((row, index) => [row, refusals[index]]));
  let reached = [...evidence.feasible, ...rows];
  return evidence.profile.flatMap(({ plugin: { name: plugin, prepareFilter } }): SchedulingFilter | [] => {
    const remedy = remedies?.get(plugin);
    if (prepareFilter === undefined) return remedy === undefined ? [] : { plugin, remedy };
    if (!evidence.filteredBy.includes(plugin)) return { plugin, skipped: true };
    const reasonsAt = (at: number) =>
      refusalAt.get(at)?.plugin === plugin ? refusalAt.get(at)?.rejection.reasons : undefined;
    const nodes = byName(reached.map((at) => [nodeNames[at] as string, reasonsAt(at)?.join(', ') ?? 'ok']));
    reached = reached.filter((at) => reasonsAt(at) === undefined);
    return { plugin, nodes, ...(remedy === undefined ? {} : { remedy }) };
  });
}

/** Small whole numbers in a list that never grows: this runs for each pod and node. */
function freeOf(table: NodeTable, feasible: readonly number[], refused: readonly number[]): readonly number[] {
  const { allocatableCpuMilli, requestedCpuMilli, allocatableMemoryBytes, requestedMemoryBytes } = table;
  const free = new Array<number>(2 * (feasible.length + refused.length));
  for (let index = 0; 2 * index < free.length; index++) {
    const at = (index < feasible.length ? feasible[index] : refused[index - feasible.length]) as number;
    free[2 * index] = ((allocatableCpuMilli[at] as number) - (requestedCpuMilli[at] as number)) | 0;
    free[2 * index + 1] =
      mebibytesOf((allocatableMemoryBytes[at] as number) - (requestedMemoryBytes[at] as number)) | 0;
  }
  return free;
}

const mebibytesOf = (bytes: number): number => Math.floor(bytes / 1024 ** 2);

function numbersIn({ evidence: { scores, feasible }, free }: Kept): number {
  return free.length + scores.length * feasible.length;
}

function amounts(cpuMilli: number, mebibytes: number): { readonly cpu: string; readonly memory: string } {
  return { cpu: canonicalQuantity(`${cpuMilli}m`), memory: canonicalQuantity(`${mebibytes}Mi`) };
}

function byName<T>(entries: readonly (readonly [string, T])[]): Readonly<Record<string, T>> {
  return Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));
}
