import type { Disposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

/**
 * A queue of keys for controllers. Kubernetes: client-go util/workqueue.
 * - take() returns keys in the order in which they were added.
 * - A key that is added twice before take() is returned only once.
 * - After take(), a key is not returned again before done(key). If it is added in between, it is returned afterwards.
 * - No add() is lost: each one leads to a later take() of that key, unless the queue shuts down.
 */
export class WorkQueue<K> implements Disposable {
  private readonly queue: K[] = [];
  private head = 0;
  private readonly dirty = new Set<K>();
  private readonly processing = new Set<K>();
  private isShutDown = false;
  /** The consumer sets this function. The queue calls it each time a key is ready to take. */
  onReady: ((key: K) => void) | undefined;

  get length(): number {
    return this.queue.length - this.head;
  }

  get shutDown(): boolean {
    return this.isShutDown;
  }

  add(key: K): void {
    if (this.isShutDown || this.dirty.has(key)) return;
    this.dirty.add(key);
    if (this.processing.has(key)) return;
    this.push(key);
  }

  /** Returns the next key, or undefined if the queue is empty. Call done(key) when the work on it is over. */
  take(): K | undefined {
    if (this.head === this.queue.length) return undefined;
    const key = this.queue[this.head++] as K;
    if (this.head === this.queue.length || (this.head > 1024 && this.head * 2 > this.queue.length)) {
      this.queue.splice(0, this.head);
      this.head = 0;
    }
    this.processing.add(key);
    this.dirty.delete(key);
    return key;
  }

  done(key: K): void {
    this.processing.delete(key);
    if (this.dirty.has(key)) this.push(key);
  }

  /** Ends the queue: it drops all keys and ignores later adds. */
  dispose(): void {
    this.isShutDown = true;
    this.queue.length = 0;
    this.head = 0;
    this.dirty.clear();
  }

  private push(key: K): void {
    this.queue.push(key);
    this.onReady?.(key);
  }
}

/** A queue that can add a key after a delay. If one key has two delays, the earlier time counts. */
export class DelayingQueue<K> extends WorkQueue<K> {
  protected readonly clock: Clock;
  private readonly waiting = new Map<K, { readonly atMs: number; readonly timer: Disposable }>();

  constructor(clock: Clock) {
    super();
    this.clock = clock;
  }

  addAfter(key: K, delayMs: number): void {
    if (this.shutDown) return;
    if (delayMs <= 0) return this.add(key);
    const atMs = this.clock.elapsedMs() + delayMs;
    const earlier = this.waiting.get(key);
    if (earlier !== undefined) {
      if (earlier.atMs <= atMs) return;
      earlier.timer.dispose();
    }
    const timer = this.clock.schedule(delayMs, () => {
      this.waiting.delete(key);
      this.add(key);
    });
    this.waiting.set(key, { atMs, timer });
  }

  override dispose(): void {
    super.dispose();
    for (const { timer } of this.waiting.values()) timer.dispose();
    this.waiting.clear();
  }
}

export interface RateLimits {
  /** How long a key waits after its first failure. Each further failure doubles the wait. */
  readonly baseDelayMs: number;
  readonly maxDelayMs: number;
  /** A limit for all failing keys together: tokens per second, and the most tokens that can be saved. */
  readonly tokensPerSecond: number;
  readonly burst: number;
}

/** Kubernetes: workqueue.DefaultControllerRateLimiter. */
const defaultRateLimits: RateLimits = { baseDelayMs: 5, maxDelayMs: 1_000_000, tokensPerSecond: 10, burst: 100 };

/** A queue in which a failing key waits longer each time, until forget(key). */
export class RateLimitedQueue<K> extends DelayingQueue<K> {
  private readonly limits: RateLimits;
  private readonly failures = new Map<K, number>();
  private tokens: number;
  private refilledMs: number;

  constructor(clock: Clock, limits: RateLimits = defaultRateLimits) {
    super(clock);
    this.limits = limits;
    this.tokens = limits.burst;
    this.refilledMs = clock.elapsedMs();
  }

  /** Adds the key after its own back-off or after the wait for a token, whichever is longer. */
  addRateLimited(key: K): void {
    const failures = this.failures.get(key) ?? 0;
    this.failures.set(key, failures + 1);
    const backoffMs = Math.min(this.limits.maxDelayMs, this.limits.baseDelayMs * 2 ** failures);
    this.addAfter(key, Math.max(backoffMs, this.takeTokenMs()));
  }

  /** Call it when a key has succeeded or is given up. Its next failure starts again with the shortest wait. */
  forget(key: K): void {
    this.failures.delete(key);
  }

  private takeTokenMs(): number {
    const nowMs = this.clock.elapsedMs();
    const { tokensPerSecond, burst } = this.limits;
    this.tokens = Math.min(burst, this.tokens + ((nowMs - this.refilledMs) * tokensPerSecond) / 1000) - 1;
    this.refilledMs = nowMs;
    return this.tokens >= 0 ? 0 : (-this.tokens * 1000) / tokensPerSecond;
  }
}
