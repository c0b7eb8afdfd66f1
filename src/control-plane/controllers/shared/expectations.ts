import { controllerOf, hasReason, type Pod } from '../../../kubernetes/api/index.ts';
import type { EventHandler } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { isNamespaceTerminating } from './errors.ts';
import { slowStartBatch } from './slow-start.ts';

interface Expectation {
  adds: number;
  /** Uids of pods that were deleted but that the cache still shows. */
  readonly deletes: Set<string>;
  readonly sinceMs: number;
}

/** What one pass does to the pods of an owner. */
export interface PodWrites {
  readonly creations: readonly (() => Promise<unknown>)[];
  readonly doomed: readonly Pod[];
  readonly deletePod: (pod: Pod) => Promise<unknown>;
}

/** After this time the caches count as correct, whatever was expected. Kubernetes: ExpectationsTimeout. */
export const expectationsTimeoutMs = 300_000;

/**
 * Remembers what a controller has created and deleted until its caches show it. Before that, the controller must not
 * count what it sees, or it would create or delete twice. Kubernetes: UIDTrackingControllerExpectations.
 */
export class Expectations {
  private readonly clock: Clock;
  /** Only what is still open. For pods, the key is the uid of their owner. */
  private readonly open = new Map<string, Expectation>();

  /** Add it to the informer of pods, before the handlers that start a pass. */
  readonly podHandler: EventHandler<Pod> = {
    onAdd: (pod) => this.settle(controllerOf(pod)?.uid, 1),
    onUpdate: (old, pod) => {
      if (pod.metadata.deletionTimestamp !== undefined) this.settle(controllerOf(old)?.uid, 0, pod);
    },
    onDelete: (pod) => this.settle(controllerOf(pod)?.uid, 0, pod),
  };

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** True if the cache has shown everything that was expected for key, or if the time is over. */
  satisfied(key: string): boolean {
    const expectation = this.open.get(key);
    return expectation === undefined || this.clock.elapsedMs() - expectation.sinceMs >= expectationsTimeoutMs;
  }

  /**
   * Runs the creations in growing batches, and deletes the pods. Rejects with the first error, when all have ended. It is
   * no error if a pod is gone already, or if the namespace is being deleted: another try would not help.
   */
  async changePods(ownerUid: string, { creations, doomed, deletePod }: PodWrites): Promise<void> {
    if (creations.length + doomed.length === 0) return;
    const deletes = new Set(doomed.map((pod) => pod.metadata.uid));
    this.open.set(ownerUid, { adds: creations.length, deletes, sinceMs: this.clock.elapsedMs() });
    const errors: unknown[] = [];
    const next = creations.values();
    const { successes, error } = await slowStartBatch(creations.length, async () => next.next().value?.());
    this.settle(ownerUid, creations.length - successes);
    if (error !== undefined && !isNamespaceTerminating(error)) errors.push(error);
    await Promise.all(
      doomed.map((pod) =>
        deletePod(pod).catch((failure: unknown) => {
          this.settle(ownerUid, 0, pod);
          if (!hasReason(failure, 'NotFound')) errors.push(failure);
        }),
      ),
    );
    if (errors.length > 0) throw errors[0];
  }

  /** For other objects than pods. Replaces all that was expected for key. */
  expectCreations(key: string, count: number): void {
    if (count > 0) this.open.set(key, { adds: count, deletes: new Set(), sinceMs: this.clock.elapsedMs() });
    else this.forget(key);
  }

  /** Says that a creation was seen, or that it has failed and will never be seen. */
  creationObserved(key: string): void {
    this.settle(key, 1);
  }

  forget(key: string): void {
    this.open.delete(key);
  }

  private settle(key: string | undefined, adds: number, deleted?: Pod): void {
    if (key === undefined) return;
    const expectation = this.open.get(key);
    if (expectation === undefined) return;
    expectation.adds -= adds;
    if (deleted !== undefined) expectation.deletes.delete(deleted.metadata.uid);
    if (expectation.adds <= 0 && expectation.deletes.size === 0) this.forget(key);
  }
}
