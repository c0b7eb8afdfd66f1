import type { Work } from '../../linux/lib/index.ts';
import { RedisError } from './resp.ts';
import { ScanMap, ScanSet } from './scan-index.ts';

/** The members are in `order` by score, then by name. */
export interface SortedSet {
  readonly scores: ScanMap<number>;
  readonly order: string[];
}

interface Values {
  string: string;
  list: string[];
  hash: ScanMap<string>;
  set: ScanSet;
  zset: SortedSet;
}

/** What the eviction policies know of a key. */
export interface Usage {
  usedTurn: number;
  writtenTurn: number;
  frequency: number;
  /** When the frequency was last updated. */
  minute: number;
}

export type Entry = {
  [T in keyof Values]: { type: T; value: Values[T]; expiresAtMs?: number | undefined; usage?: Usage | undefined };
}[keyof Values];

const empty: { readonly [T in keyof Values]: () => Values[T] } = {
  string: () => '',
  list: () => [],
  hash: () => new ScanMap(),
  set: () => new ScanSet(),
  zset: () => ({ scores: new ScanMap(), order: [] }),
};

const adding = { string: 'set', list: 'rpush', hash: 'hset', set: 'sadd', zset: 'zadd' } as const;

/** One of Redis' numbered databases. A key expires when it is next looked at, so an idle server needs no timer. */
export class Keyspace {
  readonly index: number;
  readonly entries = new ScanMap<Entry>();
  /** The keys that the running command has asked for. The server empties it after each command. */
  readonly accessed = new Map<string, 'inspected' | 'read' | 'written'>();
  private readonly events: KeyspaceEvents;

  constructor(index: number, events: KeyspaceEvents) {
    this.index = index;
    this.events = events;
  }

  /** Looks up a key for a client, which counts as a use. */
  find(key: string): Entry | undefined {
    if (this.accessed.get(key) !== 'written') this.accessed.set(key, 'read');
    return this.peek(key);
  }

  /** Looks up a key for a client that asks only about it, as EXISTS does. That does not save it from eviction. */
  inspect(key: string): Entry | undefined {
    this.accessed.set(key, 'inspected');
    return this.peek(key);
  }

  /** Looks up a key for the server itself. */
  peek(key: string): Entry | undefined {
    const entry = this.entries.get(key);
    if (entry?.expiresAtMs === undefined || !this.events.isPast(entry.expiresAtMs)) return entry;
    this.entries.delete(key);
    this.events.onExpired(key);
    this.notify('expired', key);
    return undefined;
  }

  /** The value of a key, or a new empty one. Throws WRONGTYPE. Call `store` after changing it. */
  read<T extends keyof Values>(key: string, type: T): Values[T] {
    const entry = this.find(key);
    if (entry === undefined) return empty[type]();
    if (entry.type !== type) throw new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value');
    return entry.value as Values[T];
  }

  /** Stores a value and keeps the key's time to live. An empty collection removes the key. */
  store<T extends keyof Values>(key: string, type: T, value: Values[T], event?: string): void {
    const entry = { type, value, expiresAtMs: this.entries.get(key)?.expiresAtMs } as Entry;
    if (partsOf(entry).next().done !== true) return this.put(key, entry, event);
    if (event !== undefined && this.entries.has(key)) this.notify(event, key);
    this.remove(key, 'del');
  }

  put(key: string, entry: Entry, event?: string): void {
    const old = this.entries.get(key);
    entry.usage ??= old?.usage;
    this.entries.set(key, entry);
    this.accessed.set(key, 'written');
    this.events.onChanged(key, entry.expiresAtMs);
    if (old === undefined) this.notify('new', key);
    if (event !== undefined) this.notify(event, key);
  }

  remove(key: string, event?: string): boolean {
    if (this.peek(key) === undefined) return false;
    this.events.onChanged(key);
    if (event !== undefined) this.notify(event, key);
    return this.entries.delete(key);
  }

  /** Reports an event of `notify-keyspace-events`. The methods that change a key do so if they get its name. */
  notify(event: string, key: string): void {
    this.events.onEvent(event, key);
  }

  *keys(): Work<string[]> {
    const keys: string[] = [];
    for (const key of this.entries.keys()) {
      if (this.peek(key) !== undefined) keys.push(key);
      yield;
    }
    return keys;
  }

  /** The commands that make a key again. */
  *asCommands(key: string): Generator<string[]> {
    const entry = this.entries.get(key);
    if (entry === undefined) return;
    for (const part of partsOf(entry)) yield [adding[entry.type], key, ...part];
    if (entry.expiresAtMs !== undefined) yield ['pexpireat', key, String(entry.expiresAtMs)];
  }
}

/** What a keyspace needs from its server. */
export interface KeyspaceEvents {
  isPast(timeMs: number): boolean;
  onExpired(key: string): void;
  onChanged(key: string, expiresAtMs?: number): void;
  onEvent(event: string, key: string): void;
}

function* partsOf(entry: Entry): Generator<string[]> {
  if (entry.type === 'string') yield [entry.value];
  else if (entry.type === 'hash') yield* entry.value;
  else if (entry.type === 'zset') for (const [member, score] of entry.value.scores) yield [String(score), member];
  else for (const item of entry.value) yield [item];
}
