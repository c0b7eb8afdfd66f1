import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../base/index.ts';
import {
  type EventHandler,
  type Informer,
  objectKey,
  onEveryChange,
  RateLimitedQueue,
  type RateLimits,
  reconciled,
  type ReconcileResult,
  type RunWorkersOptions,
} from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from './context.ts';

/** The handlers and timers of one controller. dispose() ends them all. */
export class Wiring extends DisposableStore {
  readonly context: ControllerContext;

  constructor(context: ControllerContext) {
    super();
    this.context = context;
  }

  on<T extends KubernetesObject>(informer: Informer<T>, handler: EventHandler<NoInfer<T>>): void {
    this.add(informer.addEventHandler(handler));
  }

  /** Calls `look` with each object that is added or changed. */
  onWrite<T extends KubernetesObject>(informer: Informer<T>, look: (object: T) => void): void {
    this.on(informer, { onAdd: look, onUpdate: (_old, object) => look(object) });
  }

  /** Calls `look` with each object that is added, changed or deleted. */
  onChange<T extends KubernetesObject>(informer: Informer<T>, look: (object: T) => void): void {
    this.add(onEveryChange(informer, look));
  }

  /** Waits periodMs, does the work, and begins again. lateMs says how late the timer was. */
  repeat(name: string, periodMs: number, work: (lateMs: number) => Promise<void>): void {
    const { clock, onError } = this.context;
    let timer: Disposable | undefined;
    const wait = (): void => {
      if (this.isDisposed) return;
      const dueMs = clock.elapsedMs() + periodMs;
      timer = clock.schedule(periodMs, () => {
        work(clock.elapsedMs() - dueMs)
          .catch((error: unknown) => onError(name, error))
          .finally(wait);
      });
    };
    this.add({ dispose: () => timer?.dispose() });
    wait();
  }
}

type WorkerOptions = Pick<RunWorkersOptions<string>, 'concurrency' | 'onError'>;

/** What most controllers are: handlers put keys into a queue, and workers reconcile them. */
export class ControlLoop extends Wiring {
  readonly queue: RateLimitedQueue<string>;
  /** Adds the object's key to the queue. */
  readonly enqueue = (object: KubernetesObject): void => this.queue.add(objectKey(object));

  constructor(context: ControllerContext, rateLimits?: RateLimits) {
    super(context);
    this.queue = new RateLimitedQueue(context.clock, rateLimits);
  }

  /** Starts the workers. */
  run(reconcile: RunWorkersOptions<string>['reconcile'], options: WorkerOptions): this {
    this.add(this.context.runWorkers({ queue: this.queue, reconcile, ...options }));
    return this;
  }

  /** Once the informers have synced, runs one pass for all their changes within collectMs. Passes never overlap. */
  async runOnChange(
    informers: readonly Informer<KubernetesObject>[],
    collectMs: number,
    pass: () => Promise<void>,
  ): Promise<void> {
    await Promise.all(informers.map((informer) => informer.waitForSync()));
    for (const informer of informers) this.onChange(informer, () => this.queue.addAfter('', collectMs));
    this.run(() => pass().then(() => reconciled), { concurrency: 1 });
  }

  /** Starts workers for the objects of one kind. Each that `needsWork` gets a pass when it is written or enqueued. */
  workOn<T extends KubernetesObject>(
    informer: Informer<T>,
    needsWork: (object: T) => boolean,
    work: (object: T) => Promise<ReconcileResult | void>,
    options: WorkerOptions,
  ): this {
    this.onWrite(informer, (object) => needsWork(object) && this.enqueue(object));
    return this.run(async (key) => {
      const object = informer.lister.getByKey(key);
      return object !== undefined && needsWork(object) ? ((await work(object)) ?? reconciled) : reconciled;
    }, options);
  }
}
