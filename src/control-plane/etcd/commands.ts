import type { Change, KeyValue, StoredValue } from './store.ts';

/*
 * What etcd can be asked, as plain data. A Raft entry holds one command. Kubernetes' own writes use only a small part
 * of this: see Store.txn. etcd: rpc.proto.
 */

/** The name of a lease, a signed number of 64 bits. */
export type LeaseId = bigint;

/** One key, or the keys in [key, rangeEnd). See afterAllKeys. */
export interface KeyRange {
  readonly key: string;
  readonly rangeEnd?: string;
}

export interface Read extends KeyRange {
  readonly type: 'read';
  readonly revision?: number;
  readonly limit?: number;
  readonly sort?: {
    readonly by: 'key' | 'version' | 'createRevision' | 'modRevision' | 'value';
    readonly isDescending: boolean;
  };
  readonly countOnly?: boolean;
  /** Leaves out the keys whose revisions are outside of these bounds. */
  readonly bounds?: {
    readonly modRevisionMin?: number;
    readonly modRevisionMax?: number;
    readonly createRevisionMin?: number;
    readonly createRevisionMax?: number;
  };
}

export interface Put {
  readonly type: 'put';
  readonly key: string;
  /** Undefined: the value stays. */
  readonly value: Uint8Array | undefined;
  /** Undefined: no lease. */
  readonly lease?: LeaseId | 'keep';
}

export interface Delete extends KeyRange {
  readonly type: 'delete';
}

/** True if it holds for every key of the range. */
export type Condition = KeyRange & { readonly relation: '=' | '!=' | '<' | '>' } & (
    | { readonly target: 'version' | 'createRevision' | 'modRevision'; readonly operand: number }
    | { readonly target: 'value'; readonly operand: Uint8Array }
    | { readonly target: 'lease'; readonly operand: LeaseId }
  );

/** All of its changes get one revision. */
export interface Transaction {
  readonly type: 'transaction';
  readonly conditions: readonly Condition[];
  readonly success: readonly Step[];
  readonly failure: readonly Step[];
}

export type Step = Read | Put | Delete | Transaction;

export type Command =
  | Step
  | { readonly type: 'compact'; readonly revision: number }
  /** Whoever asks chooses the id. */
  | { readonly type: 'grant'; readonly lease: LeaseId; readonly ttlSeconds: number }
  | { readonly type: 'revoke'; readonly lease: LeaseId }
  /** Raises or clears the alarm NOSPACE. */
  | { readonly type: 'alarm'; readonly isRaised: boolean };

/** What each type of command answers. */
interface Answers {
  read: { readonly items: readonly KeyValue[]; readonly count: number; readonly more: boolean };
  /** A store in another process does not tell what was `written`. */
  put: { readonly previous: KeyValue | undefined; readonly written?: KeyValue };
  delete: { readonly previous: readonly KeyValue[] };
  transaction: { readonly succeeded: boolean; readonly answers: readonly Answer<Step>[] };
  compact: unknown;
  /** The time to live that was granted. It is longer than a very short wish. */
  grant: { readonly ttlSeconds: number };
  revoke: unknown;
  alarm: unknown;
}

/** The answer to a command, with the store's revision after it. */
export type Answer<C extends Command = Command> = {
  [Type in C['type']]: { readonly type: Type; readonly revision: number } & Answers[Type];
}[C['type']];

export interface LeaseStatus {
  readonly id: LeaseId;
  readonly grantedSeconds: number;
  readonly remainingSeconds: number;
  readonly keys: readonly string[];
}

/** Everything in a store at one revision, without history: what a backup holds, and what a new member starts with. */
export interface Contents {
  readonly revision: number;
  /** In the order of their keys. */
  readonly items: readonly KeyValue[];
  readonly leases: readonly { readonly id: LeaseId; readonly ttlSeconds: number }[];
  /** True if a command has raised the alarm. */
  readonly isAlarmRaised?: boolean;
  /** The revision of the last compaction, which all members agree on. Default: `revision`. */
  readonly compactRevision?: number;
}

/** A part of the changes in a range. */
export interface History {
  /** Each has all events of its revision that are in the range. */
  readonly changes: readonly Change[];
  /** Where to go on. If the store has not reached it yet, nothing is left, and a watch can start there. */
  readonly nextRevision: number;
}

/** Makes a value from bytes that were read or received. modRevision is the revision at which they were written. */
export type ReviveValue = (bytes: Uint8Array, modRevision: number) => StoredValue;
