import { type Disposable, toDisposable } from '../../base/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { ShownObjects } from './shown-objects.ts';

/** Changes within this time become one event. */
const batchMs = 100;
/** Finds the changes that nobody reports. */
const pollMs = 1000;

/** Objects that are computed only for a request, and while somebody watches them. The list is empty until `connect`. */
export class OnDemandObjects implements ComputedResource {
  private readonly shown = new ShownObjects();
  private source: { readonly clock: Clock; compute(): readonly KubernetesObject[] } | undefined;
  private watchCount = 0;
  private batchTimer: Disposable | undefined;
  private pollTimer: Disposable | undefined;

  get revision(): number {
    return this.shown.revision;
  }

  connect(clock: Clock, compute: () => readonly KubernetesObject[]): void {
    this.source = { clock, compute };
    this.invalidate();
  }

  /** Call this when the objects may have changed. */
  invalidate(): void {
    if (this.watchCount > 0) this.batchTimer ??= this.source?.clock.schedule(batchMs, () => this.refresh());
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
    this.watchCount++;
    this.refresh();
    const watch = this.shown.watch(listener);
    return toDisposable(() => {
      watch.dispose();
      if (--this.watchCount === 0) this.cancelTimers();
    });
  }

  private refresh(): void {
    if (this.source === undefined) return;
    this.cancelTimers();
    if (this.watchCount > 0) this.pollTimer = this.source.clock.schedule(pollMs, () => this.refresh());
    this.shown.set(this.source.compute().map((object) => ({ object })));
  }

  private cancelTimers(): void {
    this.pollTimer?.dispose();
    this.batchTimer?.dispose();
    this.batchTimer = undefined;
  }
}
