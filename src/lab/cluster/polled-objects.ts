import { type Disposable, toDisposable } from '../../base/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { ShownObjects } from '../controllers/index.ts';

/** Watchers get changes so often, in ms of real time. */
const updateMs = 2_000;
/** Changes that are reported within this time become one update. */
const batchMs = 100;

/** A resource whose objects are computed only while somebody lists or watches them. */
export class PolledObjects implements ComputedResource, Disposable {
  private readonly shown = new ShownObjects();
  private readonly machineClock: Clock;
  private readonly compute: () => readonly KubernetesObject[];
  private watcherCount = 0;
  private isUpdateNear = false;
  private timer: Disposable | undefined;

  constructor(machineClock: Clock, compute: () => readonly KubernetesObject[]) {
    this.machineClock = machineClock;
    this.compute = compute;
  }

  get revision(): number {
    return this.shown.revision;
  }

  get(name: string): KubernetesObject | undefined {
    this.refresh();
    return this.shown.get(name);
  }

  list(): readonly KubernetesObject[] {
    this.refresh();
    return this.shown.list();
  }

  watch(listener: (events: readonly WatchEvent[]) => void): Disposable {
    const watch = this.shown.watch(listener);
    if (this.watcherCount++ === 0) this.plan();
    return toDisposable(() => {
      watch.dispose();
      if (--this.watcherCount === 0) this.timer?.dispose();
    });
  }

  /** Tells the watchers of changes now. */
  refresh(): void {
    this.shown.set(this.compute().map((object) => ({ object })));
  }

  /** Brings the watchers' next update forward. Without a watcher, it costs nothing. */
  refreshSoon(): void {
    if (this.watcherCount === 0 || this.isUpdateNear) return;
    this.timer?.dispose();
    this.plan(batchMs);
  }

  dispose(): void {
    this.timer?.dispose();
  }

  private plan(delayMs: number = updateMs): void {
    this.isUpdateNear = delayMs < updateMs;
    this.timer = this.machineClock.schedule(delayMs, () => {
      this.plan();
      this.refresh();
    });
  }
}
