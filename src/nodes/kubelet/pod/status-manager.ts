import type { Disposable } from '../../../base/index.ts';
import { controllerOf, hasReason, type Pod } from '../../../kubernetes/api/index.ts';
import type { ResourceClient } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { PodDriver } from './pod-driver.ts';
import { removalDelayMs } from './removal-delay.ts';

/**
 * Writes the status of pods to the API server. Each pod has one write at a time; later changes go into the next write.
 * When a deleted pod's last status is written, removes the pod from the API server. Kubernetes: kubelet/status,
 * Manager.
 */
export interface StatusManager extends Disposable {
  /** Call this if the pod's status may have changed. */
  touch(driver: PodDriver): void;
}

export interface StatusManagerOptions {
  readonly pods: ResourceClient<Pod>;
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
}

/** The time until a failed write is tried again. Kubernetes: status manager's syncPeriod. */
const retryMs = 10_000;

/** The status manager of one node. Failed writes are tried again after 10 s. */
export function createStatusManager({ pods, clock, onError }: StatusManagerOptions): StatusManager {
  let isDisposed = false;
  const dirty = new Set<PodDriver>();
  const writing = new Set<PodDriver>();
  const timers = new Set<Disposable>();
  let flushing: Disposable | undefined;

  /** All changes in one turn of the event loop go into one write. */
  const flushSoon = () => {
    flushing ??= clock.schedule(0, flush);
  };
  const flush = () => {
    flushing = undefined;
    const batch = [...dirty];
    dirty.clear();
    for (const driver of batch) {
      if (writing.has(driver)) dirty.add(driver);
      else void write(driver);
    }
  };
  const write = async (driver: PodDriver) => {
    const status = driver.unwrittenStatus();
    if (status === undefined) return finish(driver);
    writing.add(driver);
    let failed = false;
    try {
      driver.update(await pods.updateStatus({ ...driver.pod, status }));
    } catch (error) {
      failed = !(await resolveFailure(driver, error));
    }
    writing.delete(driver);
    if (isDisposed) return;
    if (failed) retryLater(driver);
    else if (dirty.has(driver)) flushSoon();
    else finish(driver);
  };
  /** Returns true if the write need not be tried again after a pause. */
  const resolveFailure = async (driver: PodDriver, error: unknown): Promise<boolean> => {
    if (hasReason(error, 'NotFound')) return true;
    if (!hasReason(error, 'Conflict')) {
      onError(error);
      return false;
    }
    try {
      const newest = await pods.get(driver.pod.metadata);
      if (newest.metadata.uid !== driver.pod.metadata.uid) return true;
      driver.update(newest);
      dirty.add(driver);
      return true;
    } catch (failure) {
      return hasReason(failure, 'NotFound');
    }
  };
  const finish = (driver: PodDriver) => {
    if (!driver.worker.isFinished || driver.pod.metadata.deletionTimestamp === undefined) return;
    if (controllerOf(driver.pod)?.kind === 'StatefulSet') schedule(removalDelayMs(clock), () => remove(driver));
    else remove(driver);
  };
  const remove = (driver: PodDriver): void => {
    const { metadata } = driver.pod;
    pods.delete(metadata, { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } }).catch((error: unknown) => {
      if (hasReason(error, 'NotFound', 'Conflict') || isDisposed) return;
      onError(error);
      retryLater(driver);
    });
  };
  const retryLater = (driver: PodDriver) => schedule(retryMs, () => touch(driver));
  const schedule = (delayMs: number, run: () => void): void => {
    const timer = clock.schedule(delayMs, () => {
      timers.delete(timer);
      run();
    });
    timers.add(timer);
  };
  const touch = (driver: PodDriver) => {
    if (isDisposed) return;
    dirty.add(driver);
    if (!writing.has(driver)) flushSoon();
  };
  return {
    touch,
    dispose() {
      isDisposed = true;
      flushing?.dispose();
      for (const timer of timers) timer.dispose();
      dirty.clear();
    },
  };
}
