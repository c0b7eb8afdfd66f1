/*
 * What the history is made of. These are classes and not object literals, to keep the heap small. Once most objects of
 * a literal have lived long, as in a large rollout, V8 creates all later ones in its old space, which it seldom
 * collects. It does not do that for instances of a class.
 */
import type { Change, KeyValue, StoredValue, StoreEvent } from '../store.ts';

/** A key at one revision. It leads to the key's earlier versions, back to the last compaction. */
export interface Version {
  revision: number;
  /** Undefined: the key was deleted at this revision. */
  state: KeyValue | undefined;
  older: Replaced | undefined;
}

/** A version that is not the newest one any more. */
export class Replaced implements Version {
  revision: number;
  state: KeyValue | undefined;
  older: Replaced | undefined;
  readonly key: string;
  /** The revision that has replaced it. */
  readonly untilRevision: number;

  constructor({ revision, state, older }: Version, key: string, untilRevision: number) {
    this.revision = revision;
    this.state = state;
    this.older = older;
    this.key = key;
    this.untilRevision = untilRevision;
  }
}

/** The events of one revision. */
export class Committed implements Change {
  readonly revision: number;
  readonly events: readonly StoreEvent[];

  constructor(revision: number, events: readonly StoreEvent[]) {
    this.revision = revision;
    this.events = events;
  }
}

class Written implements KeyValue {
  readonly key: string;
  readonly value: StoredValue;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;

  constructor(key: string, value: StoredValue, revision: number, previous: KeyValue | undefined) {
    this.key = key;
    this.value = value;
    this.createRevision = previous?.createRevision ?? revision;
    this.modRevision = revision;
    this.version = (previous?.version ?? 0) + 1;
  }
}

class Put implements StoreEvent {
  readonly type = 'put';
  readonly key: string;
  readonly keyValue: KeyValue;
  declare readonly previous?: KeyValue;

  constructor(keyValue: KeyValue, previous: KeyValue | undefined) {
    this.key = keyValue.key;
    this.keyValue = keyValue;
    if (previous !== undefined) this.previous = previous;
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
  const written = new Written(key, value, revision, previous);
  return new Put(lease === undefined ? written : { ...written, lease }, previous);
}

/** The event of a deletion. */
export function deleteEvent(previous: KeyValue, revision: number, value = previous.value): StoreEvent {
  return { type: 'delete', key: previous.key, keyValue: { ...previous, value, modRevision: revision }, previous };
}
