import type { PodInfo } from './pod-info.ts';

/** The number of pods on each node that match a condition. */
export interface PodCounter {
  /** By row of the node table. Rows without such pods may be missing. */
  readonly counts: readonly (number | undefined)[];
  /** The number of such pods on all nodes. */
  readonly total: number;
}

interface Counter {
  readonly matches: (info: PodInfo) => boolean;
  readonly counts: number[];
  total: number;
}

/** How many counters are kept. The least recently used one is dropped. Each pod that comes or goes updates all. */
const countersMax = 128;

/**
 * Counts matching pods on each node, for spreading and affinity. A counter looks at all pods only once and is then kept
 * up to date, so the next pod with the same condition gets its answer at once. Pods that are being deleted don't count.
 */
export class PodCounters {
  private readonly counters = new Map<string, Counter>();
  private readonly placed: () => Iterable<{ readonly info: PodInfo; readonly row: number }>;

  constructor(placed: () => Iterable<{ readonly info: PodInfo; readonly row: number }>) {
    this.placed = placed;
  }

  /** The counter of a condition. Use a different key for each condition: `matches` is only used the first time. */
  get(key: string, matches: (info: PodInfo) => boolean): PodCounter {
    const known = this.counters.get(key);
    if (known !== undefined) {
      this.counters.delete(key); // moved to the end, so that the map stays in order of last use
      this.counters.set(key, known);
      return known;
    }
    const counter: Counter = {
      matches: (info) => info.pod.metadata.deletionTimestamp === undefined && matches(info),
      counts: [],
      total: 0,
    };
    for (const { info, row } of this.placed()) change(counter, info, row, 1);
    this.counters.set(key, counter);
    if (this.counters.size > countersMax)
      for (const oldest of this.counters.keys()) {
        this.counters.delete(oldest);
        break;
      }
    return counter;
  }

  add(info: PodInfo, row: number): void {
    for (const counter of this.counters.values()) change(counter, info, row, 1);
  }

  remove(info: PodInfo, row: number): void {
    for (const counter of this.counters.values()) change(counter, info, row, -1);
  }

  /** Forgets all counters, because the meaning of their conditions has changed. */
  clear(): void {
    this.counters.clear();
  }

  /** Resets a row before another node uses it. */
  clearRow(row: number): void {
    for (const counter of this.counters.values()) counter.counts[row] = 0;
  }
}

function change(counter: Counter, info: PodInfo, row: number, by: 1 | -1): void {
  if (!counter.matches(info)) return;
  counter.counts[row] = (counter.counts[row] ?? 0) + by;
  counter.total += by;
}
