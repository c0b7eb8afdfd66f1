import { type Disposable, type MetricsRegistry, toDisposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';
import { QueueMetrics } from './queue-metrics.ts';
import type { RateLimitedQueue } from './workqueue.ts';

/** The result of reconciling one key: done; done, but look again later; or failed, so try again after a back-off. */
export type ReconcileResult =
  { readonly done: true } | { readonly requeueAfterMs: number } | { readonly retry: true; readonly error: unknown };

/** The key needs no more work. */
export const reconciled: ReconcileResult = { done: true };

/** The worker tries the key again after a back-off. The error is for the log. */
export function retryLater(error: unknown): ReconcileResult {
  return { retry: true, error };
}

export interface RunWorkersOptions<K> {
  readonly clock: Clock;
  readonly queue: RateLimitedQueue<K>;
  /** How many keys are worked on at the same time. One key is never worked on twice at a time. */
  readonly concurrency: number;
  /**
   * Compares the wanted state of the key's object with the current state, both from the caches, and makes them equal.
   * If it throws, the key is tried again and onError gets the error. Only a StatusError is normal; others are bugs.
   */
  readonly reconcile: (key: K) => ReconcileResult | Promise<ReconcileResult>;
  readonly onError?: (key: K, error: unknown) => void;
  /** Counts the queue's work under this name, from its first key on. */
  readonly metrics?: { readonly registry: MetricsRegistry; readonly name: string };
}

/**
 * Takes keys from the queue and reconciles them. Work starts in the turn of the event loop after an add, so that many
 * events about one object need only one pass. dispose() ends the queue; passes that have begun still finish.
 */
export function runWorkers<K>(options: RunWorkersOptions<K>): Disposable {
  const { queue, clock, concurrency, reconcile, metrics } = options;
  let active = 0;
  let turn: Disposable | undefined;
  let counts: QueueMetrics | undefined;
  const counted = () =>
    (counts ??= metrics && new QueueMetrics(metrics.registry, metrics.name, clock, () => queue.length));

  const finish = (key: K, result: ReconcileResult) => {
    if ('retry' in result) {
      options.onError?.(key, result.error);
      queue.addRateLimited(key);
      if (counts !== undefined) counts.retries.value++;
    } else {
      queue.forget(key);
      if ('requeueAfterMs' in result) queue.addAfter(key, result.requeueAfterMs);
    }
    active--;
    counts?.done(key);
    queue.done(key);
  };
  const fail = (key: K, error: unknown) => {
    finish(key, retryLater(error));
  };
  const runOne = (key: K) => {
    active++;
    counted()?.taken(key);
    try {
      const result = reconcile(key);
      if (result instanceof Promise) {
        result
          .then(
            (value) => finish(key, value),
            (error: unknown) => fail(key, error),
          )
          .then(planTurn);
      } else finish(key, result);
    } catch (error) {
      fail(key, error);
    }
  };
  const work = () => {
    turn = undefined;
    while (active < concurrency) {
      const key = queue.take();
      if (key === undefined) return;
      runOne(key);
    }
  };
  const planTurn = () => {
    if (turn !== undefined || queue.shutDown || active >= concurrency || queue.length === 0) return;
    turn = clock.schedule(0, work);
  };

  queue.onReady = (key) => {
    counted()?.added(key);
    planTurn();
  };
  planTurn();
  return toDisposable(() => {
    turn?.dispose();
    counts?.dispose();
    queue.onReady = undefined;
    queue.dispose();
  });
}
