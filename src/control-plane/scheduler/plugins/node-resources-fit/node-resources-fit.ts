import { serverText } from '../../../../base/index.ts';
import { canonicalQuantity, type ResourceScores, type ScoringStrategy } from '../../../../kubernetes/api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { Numbers } from '../../cache/number-pool.ts';
import type { PodInfo } from '../../cache/pod-info.ts';
import {
  maxNodeScore,
  type NodeFilter,
  passesChangedNode,
  type Rejection,
  type SchedulerPlugin,
} from '../../framework/interface.ts';

const pluginName = 'NodeResourcesFit';

/** Rejects nodes that are too full, and prefers the emptiest or the fullest. Kubernetes: plugins/noderesources, Fit. */
export function createNodeResourcesFit(strategy: ScoringStrategy): SchedulerPlugin {
  return {
    name: pluginName,
    ...(strategy === 'MostAllocated' ? { strategy } : {}),
    retryOn: ['NodeAdd', 'NodeAllocatable', 'AssignedPodDelete', 'AssignedPodUpdate'],
    mayHelp: passesChangedNode,
    prepareFilter: fitFilter,
    score: (info, table, rows) => scoreRows(info, table, rows, strategy),
    scoreByResource: (info, table, row) => scoreByResource(info, table, row, strategy),
    remedy,
  };
}

function fitFilter(info: PodInfo, table: NodeTable): NodeFilter {
  return (rows, rejections) => {
    const { cpuMilli, memoryBytes, ephemeralBytes, other } = info.requests;
    const { freePods, freeCpuMilli, freeMebibytes } = table;
    const mebibytes = Math.ceil(memoryBytes / 2 ** 20);
    const isPlain = ephemeralBytes === 0 && other === undefined;
    let hasRefused = false;
    for (let at = 0, end = rows.length; at < end; at++) {
      const row = rows[at] as number;
      // A quick check first, because most nodes fit. It rounds against the pod; `shortagesOn` is exact.
      const fits =
        isPlain &&
        (freePods[row] as number) > 0 &&
        cpuMilli <= (freeCpuMilli[row] as number) &&
        mebibytes <= (freeMebibytes[row] as number);
      if (fits) continue;
      rejections[at] ??= rejectionOf(shortagesOn(info, table, row));
      hasRefused = true;
    }
    return hasRefused;
  };
}

/** A resource of which a node has less left than a pod requests. */
interface Shortage {
  readonly name: string;
  readonly request: number;
  readonly allocatable: number;
  readonly free: number;
}

function shortagesOn({ requests }: PodInfo, table: NodeTable, row: number): readonly Shortage[] {
  const shortages: Shortage[] = [];
  const check = (name: string, request: number, allocatable = 0, requested = 0) => {
    const free = allocatable - requested;
    if (request > 0 && request > free) shortages.push({ name, request, allocatable, free });
  };
  check('pods', 1, table.allocatablePods[row], table.podCountOn(row));
  check('cpu', requests.cpuMilli, table.allocatableCpuMilli[row], table.requestedCpuMilli[row]);
  check('memory', requests.memoryBytes, table.allocatableMemoryBytes[row], table.requestedMemoryBytes[row]);
  const { allocatableEphemeralBytes, requestedEphemeralBytes } = table;
  check('ephemeral-storage', requests.ephemeralBytes, allocatableEphemeralBytes[row], requestedEphemeralBytes[row]);
  for (const [name, request] of requests.other ?? [])
    check(name, request, table.allocatableOther[row]?.get(name), table.requestedOther[row]?.get(name));
  return shortages;
}

function rejectionOf(shortages: readonly Shortage[]): Rejection | undefined {
  if (shortages.length === 0) return undefined;
  return {
    plugin: pluginName,
    reasons: shortages.map(({ name }) => (name === 'pods' ? 'Too many pods' : `Insufficient ${name}`)),
    // No eviction helps a pod that asks for more than the whole node has.
    resolvable: shortages.every(({ name, request, allocatable }) => name === 'pods' || request <= allocatable),
  };
}

/** Names the node that lacks the least. */
function remedy(info: PodInfo, table: NodeTable, rows: readonly number[]): string {
  let nearest = { row: -1, shortages: [] as readonly Shortage[], lack: Number.POSITIVE_INFINITY };
  for (const row of rows) {
    const shortages = shortagesOn(info, table, row);
    const lack = shortages.reduce((sum, { request, free }) => sum + (request - free) / request, 0);
    if (lack > 0 && lack < nearest.lack) nearest = { row, shortages, lack };
  }
  const more = serverText('Delete other pods, or add a node.');
  if (nearest.row === -1) return serverText('The free room is kept for a pod that has preempted others. {0}', more);
  const node = table.node(nearest.row).metadata.name;
  if (nearest.shortages.some(({ name }) => name === 'pods'))
    return serverText('{0} has as many pods as it can take. {1}', node, more);
  const list = (amount: (shortage: Shortage) => number) =>
    nearest.shortages
      .map((shortage) => `${shortage.name} ${amountText(shortage.name, amount(shortage))}`)
      .join(' and ');
  const free = list((shortage) => Math.max(0, shortage.free));
  return serverText(
    'The pod requests {0}, and {1} has {2} left. Request less, delete other pods, or add a node.',
    list(({ request }) => request),
    node,
    free,
  );
}

function amountText(name: string, amount: number): string {
  if (name === 'cpu') return canonicalQuantity(`${amount}m`);
  const isBytes = name === 'memory' || name === 'ephemeral-storage';
  return isBytes && amount >= 1024 ** 2 ? canonicalQuantity(`${Math.floor(amount / 1024 ** 2)}Mi`) : String(amount);
}

/** The mean of the scores for CPU and memory. A resource that the node does not have is left out. */
function scoreRows(info: PodInfo, table: NodeTable, rows: Numbers, strategy: ScoringStrategy): Numbers {
  return table.loadScores.get(strategy, info.nonZeroCpuMilli, info.nonZeroMemoryBytes, rows, (row) => {
    const { cpu, memory } = scoreByResource(info, table, row, strategy);
    const lacksOne = table.allocatableCpuMilli[row] === 0 || table.allocatableMemoryBytes[row] === 0;
    return lacksOne ? cpu + memory : (cpu + memory) >> 1;
  });
}

function scoreByResource(info: PodInfo, table: NodeTable, row: number, strategy: ScoringStrategy): ResourceScores {
  const packs = strategy === 'MostAllocated';
  const cpuMilli = (table.nonZeroCpuMilli[row] as number) + info.nonZeroCpuMilli;
  const memoryBytes = (table.nonZeroMemoryBytes[row] as number) + info.nonZeroMemoryBytes;
  return {
    cpu: share(cpuMilli, table.allocatableCpuMilli[row] as number, packs),
    memory: share(memoryBytes, table.allocatableMemoryBytes[row] as number, packs),
  };
}

/** The requested share of a resource in percent, or the free share. Kubernetes: most- and leastRequestedScore. */
function share(requested: number, allocatable: number, packs: boolean): number {
  if (allocatable === 0) return 0;
  const taken = requested < allocatable ? requested : allocatable;
  return (((packs ? taken : allocatable - taken) * maxNodeScore) / allocatable) | 0;
}
