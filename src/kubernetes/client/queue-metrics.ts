import {
  type Counter,
  type Disposable,
  DisposableStore,
  exponentialBounds,
  type Histogram,
  type MetricsRegistry,
} from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

const secondsBounds = exponentialBounds(1e-8, 10, 10);

/** Counts what happens to the keys of one queue. Kubernetes: component-base/metrics/prometheus/workqueue. */
export class QueueMetrics implements Disposable {
  readonly retries: Counter;
  private readonly clock: Clock;
  private readonly adds: Counter;
  private readonly waits: Histogram;
  private readonly works: Histogram;
  private readonly addedMs = new Map<unknown, number>();
  private readonly takenMs = new Map<unknown, number>();
  private readonly gauges = new DisposableStore();

  constructor(registry: MetricsRegistry, name: string, clock: Clock, depth: () => number) {
    const labels = { name };
    const seconds = (family: string, help: string) => registry.histogram(family, help, secondsBounds).with(labels);
    const gauge = (family: string, help: string, read: () => number) =>
      this.gauges.add(registry.gauge(family, help, () => [[labels, read()]]));
    const running = () => Array.from(this.takenMs.values(), (sinceMs) => (clock.elapsedMs() - sinceMs) / 1000);
    this.clock = clock;
    this.adds = registry.counter('workqueue_adds_total', 'Keys that were added to a queue.').with(labels);
    this.retries = registry.counter('workqueue_retries_total', 'Keys that were tried again.').with(labels);
    this.waits = seconds('workqueue_queue_duration_seconds', 'How long a key waited in its queue.');
    this.works = seconds('workqueue_work_duration_seconds', 'How long the work on a key took.');
    gauge('workqueue_depth', 'Keys that wait in a queue.', depth);
    gauge('workqueue_unfinished_work_seconds', 'The time of all work that has not ended.', () =>
      running().reduce((sum, each) => sum + each, 0),
    );
    gauge('workqueue_longest_running_processor_seconds', 'The time of the longest work that has not ended.', () =>
      Math.max(0, ...running()),
    );
  }

  added(key: unknown): void {
    this.addedMs.set(key, this.clock.elapsedMs());
  }

  /** Counts the key's addition only now, because some keys are in the queue before anybody counts. */
  taken(key: unknown): void {
    const nowMs = this.clock.elapsedMs();
    this.adds.value++;
    this.waits.observe((nowMs - (this.addedMs.get(key) ?? nowMs)) / 1000);
    this.addedMs.delete(key);
    this.takenMs.set(key, nowMs);
  }

  done(key: unknown): void {
    this.works.observe((this.clock.elapsedMs() - (this.takenMs.get(key) ?? 0)) / 1000);
    this.takenMs.delete(key);
  }

  dispose(): void {
    this.gauges.dispose();
  }
}
