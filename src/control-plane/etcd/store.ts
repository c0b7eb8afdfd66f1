import type { Disposable } from '../../base/index.ts';

/**
 * The interface through which the API server stores objects. Keys are strings like /registry/pods/default/web, ordered
 * by UTF-16 code unit. Values are opaque.
 */
export interface Store {
  /** Reads one key, or the keys in [key, rangeEnd), at a revision (0 or undefined: now). Throws StoreError 'compacted' or 'future-revision'. */
  range(request: RangeRequest): Promise<RangeResult>;
  /**
   * Compares and writes in one step. Resolves when the change is durable; later reads and watches see it. Throws
   * StoreError 'unavailable' if the disk failed, and 'no-space' if the write would grow a store that is full.
   */
  txn(request: TxnRequest): Promise<TxnResult>;
  /**
   * Sends events with revision ≥ startRevision, in order, all events of one revision in one call. Closes with
   * StoreError 'compacted' if startRevision is too old.
   */
  watch(request: WatchRequest): Disposable;
  /** Forgets the history before a revision. */
  compact(revision: number): Promise<void>;
  /**
   * Only where other writers exist: the revision that a consistent read must wait for. It has every write that was
   * answered to anybody before this call.
   */
  confirm?(): Promise<number>;
  status(): StoreStatus;
  /** Waits for current writes, stops a snapshot that is being written, and closes the files. */
  close(): Promise<void>;
}

/** True if others write to the store too: further members of Raft, or the clients of a real etcd. */
export const isSharedStore = (store: Store): boolean => store.confirm !== undefined;

/**
 * A value that is kept as the writer's own object. It is turned into bytes at most once, when it is first written to
 * disk or sent.
 */
export interface StoredValue {
  /** The value itself, e.g. a frozen Kubernetes object. Undefined after recovery, which reads only bytes. */
  readonly object: unknown;
  /** The value as JSON. Encoded on first use and kept. */
  bytes(): Uint8Array;
}

export interface KeyValue {
  readonly key: string;
  readonly value: StoredValue;
  readonly createRevision: number;
  readonly modRevision: number;
  /** 1 when the key is created, and one more with every put. */
  readonly version: number;
  /** The key is deleted when this lease ends. */
  readonly lease?: bigint;
}

export interface RangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  /** 0: no limit. */
  readonly limit?: number;
  readonly revision?: number;
  /** Also reads a revision that was compacted, if the store still has it on disk. This takes longer. */
  readonly past?: true;
}

export interface RangeResult {
  /** The store's revision at the time of the read. */
  readonly revision: number;
  readonly items: readonly KeyValue[];
  /** The number of keys in the range, also beyond the limit. */
  readonly count: number;
  readonly more: boolean;
}

export interface Compare {
  readonly key: string;
  /** The modRevision that the key must have. 0: the key must not exist. */
  readonly modRevision: number;
}

export type Operation =
  /**
   * `value` is called once, when the write gets its revision, so that the object can contain it as its resourceVersion.
   * A store that can't know the revision yet gives 0. `lease` is for a store without Raft that copies another one: it is
   * only noted, and need not exist.
   */
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: (revision: number) => StoredValue;
      readonly lease?: bigint | undefined;
    }
  /** `previous` replaces the last state that watchers get. It may contain the revision of the deletion. */
  | { readonly type: 'delete'; readonly key: string; readonly previous?: (revision: number) => StoredValue };

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly operations: readonly Operation[];
}

export type TxnResult =
  | { readonly succeeded: true; readonly revision: number; readonly puts: readonly KeyValue[] }
  /** The current state of the compared keys. Undefined: the key does not exist. */
  | { readonly succeeded: false; readonly revision: number; readonly current: readonly (KeyValue | undefined)[] };

export interface StoreEvent {
  readonly type: 'put' | 'delete';
  readonly key: string;
  /**
   * For a put, the new state. For a delete, the writer's `previous` or else the last state. modRevision is the revision
   * of this event.
   */
  readonly keyValue: KeyValue;
  /** The state before this event, if it is still kept. */
  readonly previous?: KeyValue;
}

/** The result of one transaction. */
export interface Change {
  readonly revision: number;
  readonly events: readonly StoreEvent[];
}

export interface WatchRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  /** The first revision to send. 0: start with the next write. */
  readonly startRevision: number;
  readonly onEvents: (events: readonly StoreEvent[], revision: number) => void;
  readonly onClose: (error: StoreError) => void;
}

export interface StoreStatus {
  readonly revision: number;
  readonly compactRevision: number;
  /** The earliest revision for reads with `past`. */
  readonly earliestRevision: number;
  readonly keyCount: number;
  /** The size of the log and snapshots on disk, in bytes. 0 for a store in memory. */
  readonly diskBytes: number;
}

/** etcd's own words for each way in which it refuses a request. etcd: api/v3rpc/rpctypes/error.go. */
const etcdMessages = {
  compacted: 'etcdserver: mvcc: required revision has been compacted',
  'future-revision': 'etcdserver: mvcc: required revision is a future revision',
  'no-space': 'etcdserver: mvcc: database space exceeded',
  'too-large': 'etcdserver: request is too large',
  'empty-key': 'etcdserver: key is not provided',
  'key-not-found': 'etcdserver: key not found',
  'too-many-operations': 'etcdserver: too many operations in txn request',
  'duplicate-key': 'etcdserver: duplicate key given in txn request',
  'lease-not-found': 'etcdserver: requested lease not found',
  'lease-exists': 'etcdserver: lease already exists',
  'ttl-too-large': 'etcdserver: too large lease TTL',
  'no-leader': 'etcdserver: no leader',
  'timed-out': 'etcdserver: request timed out',
  'leader-changed': 'etcdserver: leader changed',
  'too-many-requests': 'etcdserver: too many requests',
  /** A wish about members. Its message says why. */
  refused: 'etcdserver: unhealthy cluster',
  unavailable: 'etcdserver: server stopped',
  closed: 'the store is closed',
  corrupt: 'etcdserver: corrupt cluster',
} as const;

/**
 * The store refused a request. Without a message, it has etcd's own. After timed-out, leader-changed and unavailable, a
 * write may have happened or not. After the other codes, nothing has changed.
 */
export class StoreError extends Error {
  readonly code: keyof typeof etcdMessages;
  constructor(code: StoreError['code'], message: string = etcdMessages[code]) {
    super(message);
    this.name = 'StoreError';
    this.code = code;
  }
}

/** The store's disk has failed. It takes no more writes, but it can still be read. */
export class DiskFailedError extends StoreError {
  constructor(cause: string) {
    super('unavailable', `the store's disk failed: ${cause}`);
  }
}

/** The error that etcd means with a message, if it is one of those here. */
export function storeErrorOf(message: string): StoreError | undefined {
  const found = Object.entries(etcdMessages).find(([, text]) => text === message);
  return found && new StoreError(found[0] as StoreError['code']);
}

/** As the end of a range, it takes in all keys from the start on. etcd: a range_end of one zero byte. */
export const afterAllKeys = '\uffff';

/** The range of all keys. */
export const allKeys = { key: '', rangeEnd: afterAllKeys } as const;

/** The end of the range of all keys that start with a prefix. Kubernetes and etcd: clientv3.GetPrefixRangeEnd. */
export function prefixRangeEnd(prefix: string): string {
  for (let index = prefix.length - 1; index >= 0; index--) {
    const unit = prefix.charCodeAt(index);
    if (unit < 0xffff) return prefix.slice(0, index) + String.fromCharCode(unit + 1);
  }
  return afterAllKeys;
}

/** True if a key is the one key of a range, or in [key, rangeEnd). */
export function isInRange(range: Pick<RangeRequest, 'key' | 'rangeEnd'>, key: string): boolean {
  return range.rangeEnd === undefined ? key === range.key : key >= range.key && key < range.rangeEnd;
}
