import { addToSet, removeFromSet } from '../../../base/index.ts';
import type { Selector } from '../../../kubernetes/api/index.ts';
import type { PlacedPod, PodInfo } from './pod-info.ts';
import { Tally } from './domain-counts.ts';

interface Counter {
  readonly matches: (info: PodInfo) => boolean;
  readonly tally: Tally;
}

/** How many counters are kept. The least recently used one is dropped. Each pod that comes or goes updates all. */
const countersMax = 128;
/** How many label keys have an index. */
const indexesMax = 8;

/**
 * Counts matching pods, for spreading and affinity. A counter looks at the placed pods only once and is then kept up to
 * date, so the next pod with the same condition gets its answer at once.
 */
export class PodCounters {
  private readonly counters = new Map<string, Counter>();
  private latest: Counter | undefined;
  /** The placed pods by key and value of a label, so that a new counter does not look at all of them. */
  private readonly indexes = new Map<string, Map<string, Set<PlacedPod>>>();
  private readonly placed: () => Iterable<PlacedPod>;

  constructor(placed: () => Iterable<PlacedPod>) {
    this.placed = placed;
  }

  /**
   * Counts the pods that the selector selects and that meet a further condition. Use a different key for each selector
   * and condition: they are only used the first time.
   */
  get(key: string, selector: Selector, condition: (info: PodInfo) => boolean): Tally {
    let counter = this.counters.get(key);
    if (counter === undefined) {
      const matches = (info: PodInfo) => selector.matches(info.pod.metadata.labels) && condition(info);
      counter = { matches, tally: new Tally() };
      for (const { info, row } of this.candidates(selector)) if (matches(info)) counter.tally.add(row, 1);
      if (this.counters.size === countersMax) this.counters.delete(this.counters.keys().next().value as string);
    }
    if (counter !== this.latest) {
      this.counters.delete(key); // moved to the end, so that the map stays in order of last use
      this.counters.set(key, (this.latest = counter));
    }
    return counter.tally;
  }

  /** Counts a pod that has come (1) or gone (-1). */
  change(placed: PlacedPod, by: 1 | -1): void {
    for (const { matches, tally } of this.counters.values()) if (matches(placed.info)) tally.add(placed.row, by);
    for (const [key, index] of this.indexes) changeIndex(index, labelOf(placed.info, key), placed, by);
  }

  /** Counts a placed pod anew, because its labels differ from those of `old`, or it has begun to terminate. */
  recount(placed: PlacedPod, old: PodInfo): void {
    for (const { matches, tally } of this.counters.values())
      if (matches(old) !== matches(placed.info)) tally.add(placed.row, matches(old) ? -1 : 1);
    for (const [key, index] of this.indexes) {
      if (labelOf(old, key) === labelOf(placed.info, key)) continue;
      changeIndex(index, labelOf(old, key), placed, -1);
      changeIndex(index, labelOf(placed.info, key), placed, 1);
    }
  }

  /** Forgets all counters, because the meaning of their conditions has changed. */
  clear(): void {
    this.counters.clear();
  }

  private candidates({ requirements }: Selector): Iterable<PlacedPod> {
    const needed = requirements.find(({ operator }) => operator === '=' || operator === 'in');
    if (needed === undefined) return this.placed();
    let index = this.indexes.get(needed.key);
    if (index === undefined) {
      if (this.indexes.size === indexesMax) return this.placed();
      this.indexes.set(needed.key, (index = new Map()));
      for (const placed of this.placed()) changeIndex(index, labelOf(placed.info, needed.key), placed, 1);
    }
    return [...new Set(needed.values)].flatMap((value) => [...(index.get(value) ?? [])]);
  }
}

const labelOf = ({ pod }: PodInfo, key: string) => pod.metadata.labels?.[key];

function changeIndex(index: Map<string, Set<PlacedPod>>, value: string | undefined, placed: PlacedPod, by: 1 | -1) {
  if (value !== undefined) (by === 1 ? addToSet : removeFromSet)(index, value, placed);
}
