import type { Disposable } from '../base/index.ts';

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
  status(): StoreStatus;
  /** Waits for current writes, stops a snapshot that is being written, and closes the files. */
  close(): Promise<void>;
}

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
   */
  | { readonly type: 'put'; readonly key: string; readonly value: (revision: number) => StoredValue }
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

/**
 * The store refused a request. compacted and future-revision: the store does not have the requested revision.
 * no-space: it is full. Other codes: the store does not work.
 */
export class StoreError extends Error {
  readonly code: 'compacted' | 'future-revision' | 'unavailable' | 'closed' | 'corrupt' | 'too-large' | 'no-space';
  constructor(code: StoreError['code'], message: string) {
    super(message);
    this.name = 'StoreError';
    this.code = code;
  }
}

/** The end of the range of all keys that start with a prefix. Kubernetes and etcd: clientv3.GetPrefixRangeEnd. */
export function prefixRangeEnd(prefix: string): string {
  for (let index = prefix.length - 1; index >= 0; index--) {
    const unit = prefix.charCodeAt(index);
    if (unit < 0xffff) return prefix.slice(0, index) + String.fromCharCode(unit + 1);
  }
  return '\uffff';
}
