import { assert, SortedMap } from '../../../base/index.ts';
import {
  type Change,
  type Compare,
  type KeyValue,
  type Operation,
  type RangeRequest,
  type RangeResult,
  StoreError,
  type StoreEvent,
  type StoreStatus,
} from '../store.ts';
import { Committed, deleteEvent, putEvent, Replaced, type Version } from './history.ts';

/**
 * The heart of the database: every key with every state it had since the last compaction. Pure: no IO, no clock. Writes
 * change the newest state at once. Readers name a revision, so that the driver can show them only what is on disk.
 */
export class Mvcc {
  /** The newest version of each key. It is changed in place, so that only a new key needs a search. */
  private readonly keys = new SortedMap<Version>();
  /** The versions since the last compaction that were replaced or deleted, in that order. */
  private replaced: Replaced[] = [];
  /** Changes since the last compaction, oldest first. Watches that start in the past need them. */
  private changes: Change[] = [];
  private headRevision: number;
  private compactedRevision: number;
  private liveKeyCount = 0;

  constructor(revision = 1, compactedRevision = 0) {
    this.headRevision = revision;
    this.compactedRevision = compactedRevision;
  }

  get revision(): number {
    return this.headRevision;
  }

  get compactRevision(): number {
    return this.compactedRevision;
  }

  get keyCount(): number {
    return this.liveKeyCount;
  }

  /** The status of a store that shows all of these keys, and has no older past. */
  status(diskBytes = 0): StoreStatus {
    const { revision, compactRevision, keyCount } = this;
    return { revision, compactRevision, earliestRevision: Math.max(1, compactRevision), keyCount, diskBytes };
  }

  /** The newest state of a key. */
  head(key: string): KeyValue | undefined {
    return this.keys.get(key)?.state;
  }

  /** True if every key has the expected modRevision in the newest state. */
  compare(compares: readonly Compare[]): boolean {
    for (const { key, modRevision } of compares) if ((this.head(key)?.modRevision ?? 0) !== modRevision) return false;
    return true;
  }

  /**
   * Applies operations as one revision. Deleting a key that does not exist does nothing. Returns undefined if nothing
   * changed.
   */
  apply(operations: readonly Operation[]): Change | undefined {
    const revision = this.headRevision + 1;
    const all = operations.map((operation) => {
      const previous = this.head(operation.key);
      if (operation.type === 'put')
        return putEvent(operation.key, operation.value(revision), revision, previous, operation.lease);
      return previous && deleteEvent(previous, revision, operation.previous?.(revision));
    });
    const events = all.includes(undefined) ? all.filter((event) => event !== undefined) : (all as StoreEvent[]);
    for (const event of events) this.stage(event); // only now, because a value's function may throw
    return events.length === 0 ? undefined : this.commit(events);
  }

  /** Makes an event of the next revision part of the newest state. `commit` must follow in the same turn. */
  stage({ type, key, keyValue }: StoreEvent): void {
    this.record(key, keyValue.modRevision, type === 'put' ? keyValue : undefined);
  }

  /** Ends the next revision. All its events must be staged. The list is kept, so it should have no spare room. */
  commit(events: readonly StoreEvent[]): Change {
    const change = new Committed(++this.headRevision, events);
    this.changes.push(change);
    return change;
  }

  /** Jumps to a later revision because the changes before it are lost. The history starts again there. */
  skipTo(revision: number): void {
    assert(revision > this.headRevision, `revision ${revision} is after ${this.headRevision}`);
    this.headRevision = revision;
    this.compactedRevision = revision;
    this.changes = [];
  }

  /** Puts a key at its old revisions during recovery from a snapshot. */
  restore(keyValue: KeyValue): void {
    this.record(keyValue.key, keyValue.modRevision, keyValue);
  }

  /** Reads at request.revision, or at `current` if the request names none. */
  range(request: RangeRequest, current: number): RangeResult {
    const revision = request.revision === undefined || request.revision === 0 ? current : request.revision;
    if (revision > current) throw new StoreError('future-revision');
    if (revision < this.compactedRevision) throw new StoreError('compacted');
    if (request.rangeEnd === undefined) {
      const found = stateAt(this.keys.get(request.key), revision);
      return {
        revision: current,
        items: found === undefined ? [] : [found],
        count: found === undefined ? 0 : 1,
        more: false,
      };
    }
    const limit = request.limit === undefined || request.limit <= 0 ? Number.POSITIVE_INFINITY : request.limit;
    const slices = [...this.keys.slices(request.key, request.rangeEnd)];
    const countMax = slices.reduce((sum, { length }) => sum + length, 0);
    const items = new Array<KeyValue>(Math.min(limit, countMax)); // a long list that grows is copied again and again
    let count = 0;
    for (const slice of slices) count = collect(slice, revision, items, count);
    items.length = Math.min(limit, count);
    return { revision: current, items, count, more: count > limit };
  }

  /** The state at a revision of every key from `key` on, in order. Do not write or compact while it runs. */
  *statesFrom(key: string, revision: number): Generator<KeyValue, void, undefined> {
    for (const slice of this.keys.slices(key))
      for (const newest of slice) {
        const state = stateAt(newest, revision);
        if (state !== undefined) yield state;
      }
  }

  /** The oldest revision that a watch can start at. The change that a snapshot ends with is not known. */
  get firstWatchable(): number {
    if (this.compactedRevision === 1) return 1; // the empty store's revision has no change that could be missed
    return this.changes[0]?.revision === this.compactedRevision ? this.compactedRevision : this.compactedRevision + 1;
  }

  /** The change of a revision, if it is kept. */
  changeAt(revision: number): Change | undefined {
    return this.changes[revision - (this.changes[0]?.revision ?? 0)]; // each revision has one change
  }

  compact(revision: number): void {
    if (revision <= this.compactedRevision) throw new StoreError('compacted');
    if (revision > this.headRevision) throw new StoreError('future-revision');
    this.compactedRevision = revision;
    const first = this.changes[0]?.revision ?? revision + 1;
    this.changes = this.changes.slice(Math.max(0, revision - first));
    // A watch can still start at this revision, but the states before it are gone.
    if (this.changes[0]?.revision === revision)
      this.changes[0] = { revision, events: this.changes[0].events.map(({ previous: _, ...event }) => event) };
    let count = 0;
    for (const version of this.replaced) {
      if (version.untilRevision > revision) break;
      this.forget(version);
      count++;
    }
    this.replaced = this.replaced.slice(count);
  }

  /** A newer version in the history may still lead to it. Then it stays empty until that one is forgotten too. */
  private forget(version: Replaced): void {
    version.state = undefined;
    version.older = undefined;
    const newest = this.keys.get(version.key);
    if (newest?.older !== version) return;
    newest.older = undefined;
    if (newest.state === undefined) this.keys.delete(version.key);
  }

  private record(key: string, revision: number, state: KeyValue | undefined): void {
    const newest = this.keys.get(key);
    this.liveKeyCount += (state === undefined ? 0 : 1) - (newest?.state === undefined ? 0 : 1);
    if (newest === undefined) return this.keys.set(key, { revision, state, older: undefined });
    newest.older = new Replaced(newest, key, revision);
    newest.revision = revision;
    newest.state = state;
    this.replaced.push(newest.older);
  }
}

/** Puts the states at a revision into `items`, as far as it has room. Returns the count, with those before and beyond. */
function collect(versions: readonly Version[], revision: number, items: KeyValue[], countBefore: number): number {
  let count = countBefore;
  for (const newest of versions) {
    const state = stateAt(newest, revision);
    if (state === undefined) continue;
    if (count < items.length) items[count] = state;
    count++;
  }
  return count;
}

function stateAt(newest: Version | undefined, revision: number): KeyValue | undefined {
  let version = newest;
  while (version !== undefined && version.revision > revision) version = version.older;
  return version?.state;
}
