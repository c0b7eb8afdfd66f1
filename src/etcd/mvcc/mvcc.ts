import { assert, SortedMap } from '../../base/index.ts';
import {
  type Change,
  type Compare,
  type KeyValue,
  type Operation,
  type RangeRequest,
  type RangeResult,
  type StoredValue,
  type StoreEvent,
  StoreError,
} from '../store.ts';

/** A key at one revision. It leads to the key's earlier versions, back to the last compaction. */
interface Version {
  readonly key: string;
  readonly revision: number;
  /** Undefined: the key was deleted at this revision. */
  readonly state: KeyValue | undefined;
  older: Version | undefined;
}

/**
 * The heart of the database: every key with every state it had since the last compaction. Pure: no IO, no clock. Writes
 * change the newest state at once. Readers name a revision, so that the driver can show them only what is on disk.
 */
export class Mvcc {
  /** The newest version of each key. */
  private readonly keys = new SortedMap<Version>();
  /** The versions since the last compaction that have replaced or deleted another one, oldest first. */
  private replacing: Version[] = [];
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
    const events: StoreEvent[] = [];
    for (const operation of operations) {
      const previous = this.head(operation.key);
      if (operation.type === 'put') events.push(putEvent(operation.key, operation.value(revision), revision, previous));
      else if (previous !== undefined) events.push(deleteEvent(previous, revision, operation.previous?.(revision)));
    }
    for (const event of events) this.stage(event); // only now, because a value's function may throw
    return events.length === 0 ? undefined : this.commit(events);
  }

  /** Makes an event of the next revision part of the newest state. `commit` must follow in the same turn. */
  stage({ type, key, keyValue }: StoreEvent): void {
    this.record(key, keyValue.modRevision, type === 'put' ? keyValue : undefined);
  }

  /** Ends the next revision. All its events must be staged. */
  commit(events: readonly StoreEvent[]): Change {
    const change = { revision: ++this.headRevision, events: events.slice() }; // push has reserved room for 16 more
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
    const limit = request.limit === undefined || request.limit === 0 ? Number.POSITIVE_INFINITY : request.limit;
    const items: KeyValue[] = [];
    let count = 0;
    for (const [, newest] of this.keys.range(request.key, request.rangeEnd)) {
      const state = stateAt(newest, revision);
      if (state === undefined) continue;
      count++;
      if (count <= limit) items.push(state);
    }
    return { revision: current, items, count, more: count > limit };
  }

  /** The state at a revision of every key from `key` on, in order. Do not write or compact while it runs. */
  *statesFrom(key: string, revision: number): Generator<KeyValue, void, undefined> {
    for (const [, newest] of this.keys.range(key)) {
      const state = stateAt(newest, revision);
      if (state !== undefined) yield state;
    }
  }

  /** The oldest revision that a watch can start at. The change that a snapshot ends with is not known. */
  get firstWatchable(): number {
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
    for (const version of this.replacing) {
      if (version.revision > revision) break;
      version.older = undefined;
      if (version.state === undefined && this.keys.get(version.key) === version) this.keys.delete(version.key);
      count++;
    }
    this.replacing = this.replacing.slice(count);
  }

  private record(key: string, revision: number, state: KeyValue | undefined): void {
    const older = this.keys.get(key);
    const version = { key, revision, state, older };
    this.keys.set(key, version);
    if (older !== undefined || state === undefined) this.replacing.push(version);
    this.liveKeyCount += (state === undefined ? 0 : 1) - (older?.state === undefined ? 0 : 1);
  }
}

/** The event of a put. */
export function putEvent(
  key: string,
  value: StoredValue,
  revision: number,
  previous: KeyValue | undefined,
  lease?: bigint,
): StoreEvent {
  const createRevision = previous?.createRevision ?? revision;
  const version = (previous?.version ?? 0) + 1;
  const keyValue =
    lease === undefined
      ? { key, value, createRevision, modRevision: revision, version }
      : { key, value, createRevision, modRevision: revision, version, lease };
  return previous === undefined ? { type: 'put', key, keyValue } : { type: 'put', key, keyValue, previous };
}

/** The event of a deletion. */
export function deleteEvent(previous: KeyValue, revision: number, value = previous.value): StoreEvent {
  return { type: 'delete', key: previous.key, keyValue: { ...previous, value, modRevision: revision }, previous };
}

function stateAt(newest: Version | undefined, revision: number): KeyValue | undefined {
  let version = newest;
  while (version !== undefined && version.revision > revision) version = version.older;
  return version?.state;
}
