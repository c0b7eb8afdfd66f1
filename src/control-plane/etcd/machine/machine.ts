import type { Answer, Command, Contents, LeaseId, Put, ReviveValue, Step } from '../commands.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { Quota } from '../quota.ts';
import {
  type Change,
  type Operation,
  type StoredValue,
  type StoreEvent,
  StoreError,
  type TxnRequest,
  type TxnResult,
} from '../store.ts';
import { Leases } from './leases.ts';
import { chosenSteps, decide, Draft } from './txn-steps.ts';

export interface MachineOptions {
  /** Default: values are only bytes. */
  readonly revive?: ReviveValue;
  /** Default: no quota. All members must have the same. */
  readonly quotaBytes?: number;
}

/** What came of a request. */
export interface Applied<A> {
  readonly answer: A | StoreError;
  /** Undefined: no key has changed. */
  readonly change: Change | undefined;
}

/** A value that is only its bytes. */
export const reviveAsBytes: ReviveValue = (bytes) => new BytesValue(bytes);

/** A class needs less memory than a closure. */
class BytesValue implements StoredValue {
  readonly object = undefined;
  private readonly encoded: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.encoded = bytes;
  }

  bytes(): Uint8Array {
    return this.encoded;
  }
}

/**
 * All that a member of etcd knows: keys, leases and the alarm. Pure: no IO, no clock. Machines that apply the same
 * commands in the same order have the same contents. etcd: etcdserver/apply.go.
 */
export class Machine {
  readonly mvcc: Mvcc;
  readonly leases: Leases;
  private readonly revive: ReviveValue;
  private readonly quota: Quota | undefined;
  private isAlarmRaised: boolean;
  /** A machine that was made from contents has less history than this says. Before the first compaction it is -1. */
  private compactRevision: number;

  /** Starts with contents, and without their history. */
  static from(contents: Contents, options: MachineOptions = {}): Machine {
    const mvcc = new Mvcc(contents.revision, contents.revision > 1 ? contents.revision : 0);
    for (const item of contents.items) mvcc.restore(item);
    return new Machine(options, mvcc, contents);
  }

  constructor(options: MachineOptions = {}, mvcc = new Mvcc(), rest: Omit<Contents, 'revision' | 'items'> = noLeases) {
    this.mvcc = mvcc;
    this.revive = options.revive ?? reviveAsBytes;
    this.quota = options.quotaBytes === undefined ? undefined : new Quota(mvcc, options.quotaBytes);
    this.leases = new Leases(rest.leases, mvcc);
    this.isAlarmRaised = rest.isAlarmRaised === true;
    this.compactRevision = rest.compactRevision ?? (mvcc.compactRevision || -1);
  }

  /** True while the alarm NOSPACE is raised: by a command, or because the quota is reached. */
  get isFull(): boolean {
    return this.isAlarmRaised || this.quota?.isReached === true;
  }

  contents(): Contents {
    return { ...this.withoutKeys(), items: [...this.mvcc.statesFrom('', this.mvcc.revision)] };
  }

  withoutKeys(): Omit<Contents, 'items'> {
    const { mvcc, isAlarmRaised, compactRevision } = this;
    return { revision: mvcc.revision, leases: this.leases.list(), isAlarmRaised, compactRevision };
  }

  /** Applies a command, or refuses it. Whoever takes it from a client calls checkCommand first. */
  apply<C extends Command>(command: C): Applied<Answer<C>> {
    try {
      return this.run(command) as Applied<Answer<C>>;
    } catch (error) {
      return refused(error);
    }
  }

  /** Applies a transaction of the API server directly. Its values get their revision, and are not encoded. */
  txn({ compare, operations }: TxnRequest): Applied<TxnResult> {
    const { mvcc } = this;
    if (!mvcc.compare(compare)) {
      const current = compare.map(({ key }) => mvcc.head(key));
      return { answer: { succeeded: false, revision: mvcc.revision, current }, change: undefined };
    }
    let admitted = operations;
    try {
      if (this.isFull) admitted = operations.map((operation) => this.admit(operation));
    } catch (error) {
      return refused(error);
    }
    const change = mvcc.apply(admitted);
    if (change !== undefined) this.count(change);
    const events = change?.events ?? [];
    const puts = (events.every(isPut) ? events : events.filter(isPut)).map(({ keyValue }) => keyValue);
    return { answer: { succeeded: true, revision: mvcc.revision, puts }, change };
  }

  private run(command: Command): Applied<Answer> {
    const { revision } = this.mvcc;
    switch (command.type) {
      case 'compact':
        if (command.revision <= this.compactRevision) throw new StoreError('compacted');
        if (command.revision > this.mvcc.compactRevision) this.mvcc.compact(command.revision);
        this.compactRevision = command.revision;
        return { answer: { type: 'compact', revision }, change: undefined };
      case 'grant': {
        if (this.isFull) throw new StoreError('no-space');
        const ttlSeconds = this.leases.grant(command.lease, command.ttlSeconds);
        return { answer: { type: 'grant', revision, ttlSeconds }, change: undefined };
      }
      case 'revoke':
        return this.revoke(command.lease);
      case 'alarm':
        this.isAlarmRaised = command.isRaised;
        return { answer: { type: 'alarm', revision }, change: undefined };
      default:
        return this.step(command);
    }
  }

  private revoke(lease: LeaseId): Applied<Answer> {
    const change = this.mvcc.apply(this.leases.revoke(lease).map((key) => ({ type: 'delete', key })));
    if (change !== undefined) this.count(change);
    return { answer: { type: 'revoke', revision: this.mvcc.revision }, change };
  }

  /** Everything that can refuse a step is checked before the first change. */
  private step(step: Step): Applied<Answer> {
    if (this.isAlarmRaised && mayPut(step)) throw new StoreError('no-space');
    const decided = decide(step, this.mvcc);
    const steps = chosenSteps(decided);
    for (const put of steps) if (put.type === 'put') this.checkPut(put, put === step);
    let isForgotten = false;
    for (const read of steps) {
      if (read.type !== 'read' || !read.revision || (read === step && read.revision < 0)) continue;
      if (read.revision > this.mvcc.revision) throw new StoreError('future-revision');
      if (read.revision < this.compactRevision) throw new StoreError('compacted');
      isForgotten ||= read.revision > 0 && read.revision < this.mvcc.compactRevision;
    }
    const draft = new Draft(this.mvcc, this.revive);
    const answer = draft.run(decided);
    const change = draft.commit();
    if (change !== undefined) this.count(change);
    if (!isForgotten) return { answer, change };
    // Other members may still have that revision. So this one has to write like them, but it can't tell what they read.
    return { answer: new StoreError(change === undefined ? 'compacted' : 'timed-out'), change };
  }

  private checkPut({ key, value, lease }: Put, isAlone: boolean): void {
    if (value !== undefined) this.quota?.admit(key, value.length);
    const lacksLease = typeof lease === 'bigint' && !this.leases.has(lease);
    const lacksKey = (value === undefined || lease === 'keep') && this.mvcc.head(key) === undefined;
    // If both are missing, etcd names the lease for a put, and the key for a transaction.
    if (lacksLease && (isAlone || !lacksKey)) throw new StoreError('lease-not-found');
    if (lacksKey) throw new StoreError('key-not-found');
  }

  private admit(operation: Operation): Operation {
    if (operation.type === 'delete') return operation;
    if (this.isAlarmRaised) throw new StoreError('no-space');
    const value = operation.value(this.mvcc.revision + 1);
    this.quota?.admit(operation.key, value.bytes().length);
    return { ...operation, value: () => value };
  }

  private count(change: Change): void {
    this.quota?.count(change);
    this.leases.follow(change);
  }
}

const noLeases = { leases: [] };
const isPut = ({ type }: StoreEvent) => type === 'put';

function refused(error: unknown): Applied<never> {
  if (error instanceof StoreError) return { answer: error, change: undefined };
  throw error;
}

/** Like etcd, the alarm overlooks a put in an inner transaction. The quota does not. */
function mayPut(step: Step): boolean {
  const steps = step.type === 'transaction' ? [...step.success, ...step.failure] : [step];
  return steps.some(({ type }) => type === 'put');
}
