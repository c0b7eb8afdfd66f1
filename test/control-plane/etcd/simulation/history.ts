import { decodeText } from '../../../../src/base/index.ts';
import type {
  Command,
  KeyValue,
  LeaseId,
  Step,
  StoreEvent,
  Transaction,
} from '../../../../src/control-plane/etcd/index.ts';
import { check } from './log-checks.ts';

interface Row {
  readonly value: string;
  readonly modRevision: number;
  readonly lease: LeaseId | undefined;
}

/** All keys at one revision, and the events that led there. */
interface Moment {
  readonly rows: ReadonlyMap<string, Row>;
  readonly events: string;
}

/** Every write of a client puts its own name under this key. So each has a revision, and can be found. */
export const signature = 'written-by';

/**
 * What one etcd without any trouble would have done with the committed commands, one after the other. A history is
 * linearizable if every answer fits this order, and no request takes effect before one that was answered earlier.
 */
export class History {
  /** The highest revision that any client has been told. */
  toldRevision = 1;
  /** The leases that exist. */
  readonly leases = new Set<LeaseId>();
  private readonly revokedMs = new Map<LeaseId, number>();
  private readonly promisedMs = new Map<LeaseId, number>();
  private readonly nothing: Moment = { rows: new Map(), events: '' };
  private readonly moments = [this.nothing, this.nothing];
  /** By the name of the write. */
  private readonly writes = new Map<string, string>();

  get revision(): number {
    return this.moments.length - 1;
  }

  /** Call it with each committed command, in the order of the log. */
  commit(command: Command, nowMs: number): void {
    if (command.type === 'transaction') this.write(command);
    else if (command.type === 'grant') this.leases.add(command.lease);
    else if (command.type === 'revoke' && this.leases.delete(command.lease)) {
      this.revokedMs.set(command.lease, nowMs);
      this.promise(command.lease, 0);
      const keys = [...this.rows].filter(([, { lease }]) => lease === command.lease).map(([key]) => key);
      this.change(keys.sort().map((key) => ({ type: 'delete', key })));
    }
  }

  /** `toldBefore` is what toldRevision was when the request began. */
  wrote(name: string, toldBefore: number, { revision, succeeded }: { revision: number; succeeded: boolean }): void {
    const [wanted, got] = [this.writes.get(name), `${revision} ${succeeded}`];
    check(wanted !== undefined, 'nothing lost', () => `${name} is acknowledged, but not committed`);
    check(wanted === got, 'linearizable', () => `${name} was answered with ${got}, not ${wanted}`);
    this.tell(revision, toldBefore + 1);
  }

  /** A read of all keys. */
  read(toldBefore: number, { revision, items }: { revision: number; items: readonly KeyValue[] }): void {
    const rows = [...(this.moments[revision] ?? this.nothing).rows];
    const wanted = rows.map(([key, { value, modRevision }]) => `${key}=${value}@${modRevision}`).sort();
    const got = items.map(({ key, value, modRevision }) => `${key}=${decodeText(value.bytes())}@${modRevision}`).sort();
    check(`${wanted}` === `${got}`, 'linearizable', () => `revision ${revision} was read as ${got}, not ${wanted}`);
    this.tell(revision, toldBefore);
  }

  /** One call of a watcher of all keys. */
  watched(lastRevision: number, revision: number, events: readonly StoreEvent[]): void {
    check(revision === lastRevision + 1, 'watch order', () => `revision ${revision} came after ${lastRevision}`);
    const [wanted, got] = [this.moments[revision]?.events, `${events.map(({ type, key }) => `${type} ${key}`)}`];
    check(wanted === got, 'watch completeness', () => `revision ${revision} came as ${got}, not ${wanted}`);
    this.tell(revision, 0);
  }

  /** A client was told that the lease lasts until then. */
  promise(lease: LeaseId, untilMs: number): void {
    const promisedMs = Math.max(untilMs, this.promisedMs.get(lease) ?? 0);
    this.promisedMs.set(lease, promisedMs);
    const earlyMs = promisedMs - (this.revokedMs.get(lease) ?? promisedMs);
    check(earlyMs <= 0, 'no lease early', () => `lease ${lease} has ended ${earlyMs} ms too soon`);
  }

  private get rows(): Moment['rows'] {
    return (this.moments.at(-1) as Moment).rows;
  }

  private tell(revision: number, revisionMin: number): void {
    check(revision >= revisionMin, 'linearizable', () => `an answer has revision ${revision}, not ${revisionMin}`);
    this.toldRevision = Math.max(this.toldRevision, revision);
  }

  private write({ conditions, success, failure }: Transaction): void {
    const succeeded = conditions.every(({ key, operand }) => (this.rows.get(key)?.modRevision ?? 0) === operand);
    const steps = succeeded ? success : failure;
    if (steps.some((step) => step.type === 'put' && typeof step.lease === 'bigint' && !this.leases.has(step.lease)))
      return;
    this.change(steps);
    const name = this.rows.get(signature)?.value as string;
    check(!this.writes.has(name), 'at most once', () => `${name} is committed twice`);
    this.writes.set(name, `${this.revision} ${succeeded}`);
  }

  private change(steps: readonly Step[]): void {
    const rows = new Map(this.rows);
    const events: string[] = [];
    for (const step of steps) {
      if (step.type === 'delete' && rows.delete(step.key)) events.push(`delete ${step.key}`);
      if (step.type !== 'put') continue;
      const lease = step.lease as LeaseId | undefined;
      rows.set(step.key, { value: decodeText(step.value as Uint8Array), modRevision: this.revision + 1, lease });
      events.push(`put ${step.key}`);
    }
    if (events.length > 0) this.moments.push({ rows, events: `${events}` });
  }
}
