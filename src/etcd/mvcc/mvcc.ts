import { assert, SortedMap } from '../../base/index.ts';
import {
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

/** The result of one transaction. */
export interface Change {
  readonly revision: number;
  readonly events: readonly StoreEvent[];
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
      if (operation.type === 'put')
        events.push(this.putEvent(operation.key, operation.value(revision), revision, previous));
      else if (previous !== undefined) {
        const value = operation.previous === undefined ? previous.value : operation.previous(revision);
        events.push({
          type: 'delete',
          key: operation.key,
          keyValue: { ...previous, value, modRevision: revision },
          previous,
        });
      }
    }
    if (events.length === 0) return undefined;
    const change = { revision, events: events.slice() }; // push has reserved room for 16 more
    this.install(change);
    return change;
  }

  /** Installs a change from the log during recovery. Each revision must be one more than the last. */
  install(change: Change): void {
    assert(change.revision === this.headRevision + 1, `revision ${change.revision} follows ${this.headRevision}`);
    this.headRevision = change.revision;
    for (const event of change.events)
      this.record(event.key, change.revision, event.type === 'put' ? event.keyValue : undefined);
    this.changes.push(change);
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

  /** Makes the event of a put. */
  putEvent(key: string, value: StoredValue, revision: number, previous: KeyValue | undefined): StoreEvent {
    const keyValue = {
      key,
      value,
      createRevision: previous?.createRevision ?? revision,
      modRevision: revision,
      version: (previous?.version ?? 0) + 1,
    };
    return previous === undefined ? { type: 'put', key, keyValue } : { type: 'put', key, keyValue, previous };
  }

  /** Reads at request.revision, or at `current` if the request names none. */
  range(request: RangeRequest, current: number): RangeResult {
    const revision = request.revision === undefined || request.revision === 0 ? current : request.revision;
    if (revision > current) throw new StoreError('future-revision', 'required revision is a future revision');
    if (revision < this.compactedRevision) throw new StoreError('compacted', 'required revision has been compacted');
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

  /** Changes with from ≤ revision ≤ to, in order. Throws StoreError compacted if `from` is too old. */
  changesSince(from: number, to: number): readonly Change[] {
    if (from <= this.compactedRevision) throw new StoreError('compacted', 'required revision has been compacted');
    const first = this.changes[0];
    if (first === undefined) return [];
    // Each revision has one change, so the index can be computed.
    return this.changes.slice(Math.max(0, from - first.revision), Math.max(0, to - first.revision + 1));
  }

  compact(revision: number): void {
    if (revision <= this.compactedRevision) throw new StoreError('compacted', 'required revision has been compacted');
    if (revision > this.headRevision) throw new StoreError('future-revision', 'required revision is a future revision');
    this.compactedRevision = revision;
    const first = this.changes[0]?.revision ?? revision + 1;
    this.changes = this.changes.slice(Math.max(0, revision - first + 1));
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

function stateAt(newest: Version | undefined, revision: number): KeyValue | undefined {
  let version = newest;
  while (version !== undefined && version.revision > revision) version = version.older;
  return version?.state;
}
