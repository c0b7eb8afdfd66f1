import type { Node, Pod, ResourceScores, ScoringStrategy } from '../../../kubernetes/api/index.ts';
import type { NodeTable } from '../cache/node-table.ts';
import type { Numbers } from '../cache/number-pool.ts';
import type { PodInfo } from '../cache/pod-info.ts';

/** Why a pod does not fit on a node. */
export interface Rejection {
  readonly plugin: string;
  readonly reasons: readonly string[];
  /** False if deleting other pods would not help. Kubernetes: UnschedulableAndUnresolvable. */
  readonly resolvable: boolean;
}

/** For each of some rows, in their order: why the pod does not fit there, or undefined. */
export type Rejections = (Rejection | undefined)[];

/**
 * Adds its rejections for the rows that have none yet. Most filters are made with eachRow.
 * It must return true if it has added one. True is always safe; false only saves time.
 */
export type NodeFilter = (rows: Numbers, rejections: Rejections) => boolean;

/** Changes that can make a waiting pod fit. Each plugin lists those after which its rejected pods are tried again. */
export type ClusterEvent =
  | 'NodeAdd'
  | 'NodeDelete'
  | 'NodeAllocatable'
  | 'NodeLabel'
  | 'NodeTaint'
  | 'AssignedPodAdd'
  | 'AssignedPodUpdate'
  | 'AssignedPodDelete'
  | 'Storage';

/** An event, with the node or the pod that it is about, if it is about one. */
export interface ClusterChange {
  readonly event: ClusterEvent;
  readonly node?: Node;
  readonly pod?: Pod;
}

/** What a plugin has set aside for a pod on its chosen node. */
export interface Reservation {
  /** Resolves when the pod may be bound. If it rejects, the pod is tried again. Kubernetes: PreBind. */
  preBind(): Promise<void>;
  /** Gives it back, because the pod was not bound. Kubernetes: Unreserve. */
  unreserve(): void;
}

/**
 * A plugin of the scheduler. Its functions are listed in the order in which a pod meets them. They return undefined if
 * the plugin is not relevant for the pod, which saves time. Kubernetes: scheduler/framework.
 */
export interface SchedulerPlugin {
  readonly name: string;
  /** Set if it differs from the default, for those who read the scores. */
  readonly strategy?: ScoringStrategy;
  /** Keeps the pod out of the queue, and says what would have to change. Kubernetes: PreEnqueue. */
  preEnqueue?(info: PodInfo): string | undefined;
  /** The names of the only nodes that are worth a look. Kubernetes: PreFilterResult. */
  onlyNodes?(info: PodInfo): ReadonlySet<string> | undefined;
  /**
   * Looks at the pod once and returns a function of the nodes, or a rejection if no node can take the pod.
   * Kubernetes: PreFilter and Filter.
   */
  prepareFilter?(info: PodInfo, table: NodeTable): NodeFilter | Rejection | undefined;
  /**
   * Returns a score for each row that passed all filters, in order: 0 (worst) to 100 (best). Kubernetes: PreScore, Score
   * and NormalizeScore.
   */
  score?(info: PodInfo, table: NodeTable, rows: Numbers): Numbers | undefined;
  /** The parts of a row's score, for those who read it. */
  scoreByResource?(info: PodInfo, table: NodeTable, row: number): ResourceScores;
  /** Called when the pod's node is chosen, before the next pod is looked at. Kubernetes: Reserve. */
  reserve?(info: PodInfo, table: NodeTable, row: number): Reservation | undefined;
  /** For a pod that fits nowhere: a sentence that says what would have to change on the rows that this plugin refused. */
  remedy?(info: PodInfo, table: NodeTable, rows: readonly number[]): string;
  /** The events after which a pod that this plugin refused is tried again. Kubernetes: EventsToRegister. */
  readonly retryOn: readonly ClusterEvent[];
  /** False if one such event can't help this pod. Default: each can. Kubernetes: QueueingHintFn. */
  mayHelp?(info: PodInfo, table: NodeTable, change: ClusterChange): boolean;
}

/** The plugins that decide on the pods with one spec.schedulerName, in the order of their filters. */
export type Profile = readonly WeightedPlugin[];

/** A plugin and how much its score counts. */
export interface WeightedPlugin {
  readonly plugin: SchedulerPlugin;
  readonly weight: number;
  /** The plugin is skipped for pods without storage: see `PodInfo.hasStorage`. */
  readonly isForStorage?: boolean;
}

/** The highest score that a plugin can give. */
export const maxNodeScore = 100;

/** Scales raw scores so that the highest becomes 100; with `reverse`, 0. Kubernetes: helper.DefaultNormalizeScore. */
export function normalizeScores(raw: Numbers, reverse: boolean): Numbers {
  let max = 0;
  for (const score of raw) if (score > max) max = score;
  if (max === 0) return reverse ? raw.map(() => maxNodeScore) : raw;
  return raw.map((score) => {
    const scaled = Math.floor((score * maxNodeScore) / max);
    return reverse ? maxNodeScore - scaled : scaled;
  });
}

/** Creates a rejection with a fixed reason. Create it once and reuse it. */
export function rejection(plugin: string, reason: string, resolvable: boolean): Rejection {
  return Object.freeze({ plugin, reasons: Object.freeze([reason]), resolvable });
}

/**
 * Makes a filter from a function of one node. A filter that most pods meet has this loop itself: V8 can then compile
 * it together with its body, which is several times faster.
 */
export function eachRow(check: (row: number) => Rejection | undefined): NodeFilter {
  return (rows, rejections) => {
    let hasRefused = false;
    for (let at = 0; at < rows.length; at++) {
      rejections[at] ??= check(rows[at] as number);
      hasRefused ||= rejections[at] !== undefined;
    }
    return hasRefused;
  };
}

/** Asks a filter about one node. */
export function rejectionOn(filter: NodeFilter, row: number): Rejection | undefined {
  const rejections: Rejections = [undefined];
  filter(Int32Array.of(row), rejections);
  return rejections[0];
}

/** The hint of a filter that looks only at the node itself: a changed node helps if it now passes the filter. */
export function passesChangedNode(
  this: SchedulerPlugin,
  info: PodInfo,
  table: NodeTable,
  { node }: ClusterChange,
): boolean {
  if (node === undefined) return true;
  const row = table.rowOf(node.metadata.name);
  const filter = this.prepareFilter?.(info, table);
  if (row === undefined) return false;
  return typeof filter === 'function' ? rejectionOn(filter, row) === undefined : filter === undefined;
}
