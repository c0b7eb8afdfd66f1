import type { Disposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';
import type { Answer, Command, Contents, LeaseId, LeaseStatus } from './commands.ts';

/** If a lease is still there so long after its end, it is revoked again. etcd: expiredLeaseRetryInterval. */
const retryMs = 3000;
/** A timer waits at most so long, and then looks again. Real timers can't wait for years. */
const waitMsMax = 24 * 3600 * 1000;

interface Running {
  readonly ttlSeconds: number;
  endMs: number;
  timer: Disposable | undefined;
}

/**
 * Ends leases when their time is over, and never before. It belongs to the one member that decides: make a new one
 * after a start and for a new leader, and all leases get their full time again. Without a clock, time stands still.
 */
export class LeaseTimer implements Disposable {
  private readonly running = new Map<LeaseId, Running>();
  private readonly clock: Clock | undefined;
  private readonly revoke: (id: LeaseId) => Promise<unknown>;

  /** `revoke` executes the command of that name. It may fail. */
  constructor(clock: Clock | undefined, leases: Contents['leases'], revoke: (id: LeaseId) => Promise<unknown>) {
    this.clock = clock;
    this.revoke = revoke;
    for (const { id, ttlSeconds } of leases) this.start(id, ttlSeconds);
  }

  /** Call it with every command that has succeeded. */
  follow(command: Command, answer: Answer): void {
    if (command.type === 'grant' && answer.type === 'grant') this.start(command.lease, answer.ttlSeconds);
    if (command.type !== 'revoke') return;
    this.running.get(command.lease)?.timer?.dispose();
    this.running.delete(command.lease);
  }

  /** See Etcd.keepAlive. A lease whose time is over can't be saved. */
  keepAlive(id: LeaseId): number | undefined {
    const lease = this.running.get(id);
    if (lease === undefined || lease.endMs <= this.nowMs()) return undefined;
    lease.endMs = this.nowMs() + lease.ttlSeconds * 1000; // its timer comes too early now, and waits again
    return lease.ttlSeconds;
  }

  /** See Etcd.lease. */
  status(id: LeaseId, keys: readonly string[]): LeaseStatus | undefined {
    const lease = this.running.get(id);
    if (lease === undefined) return undefined;
    const remainingSeconds = Math.max(0, Math.floor((lease.endMs - this.nowMs()) / 1000));
    return { id, grantedSeconds: lease.ttlSeconds, remainingSeconds, keys };
  }

  /** The one that ends first comes first. */
  ids(): readonly LeaseId[] {
    return [...this.running].sort(([, a], [, b]) => a.endMs - b.endMs).map(([id]) => id);
  }

  dispose(): void {
    for (const { timer } of this.running.values()) timer?.dispose();
    this.running.clear();
  }

  private nowMs(): number {
    return this.clock?.elapsedMs() ?? 0;
  }

  private start(id: LeaseId, ttlSeconds: number): void {
    const lease: Running = { ttlSeconds, endMs: this.nowMs() + ttlSeconds * 1000, timer: undefined };
    const look = () => {
      const leftMs = lease.endMs - this.nowMs();
      lease.timer = this.clock?.schedule(leftMs > 0 ? Math.min(Math.ceil(leftMs), waitMsMax) : retryMs, look);
      if (leftMs <= 0) this.revoke(id).catch(() => undefined); // the timer tries again
    };
    this.running.set(id, lease);
    look();
  }
}
