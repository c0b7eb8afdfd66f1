import { type Disposable, Emitter, toDisposable } from '../../base/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import { formatTime, type PodChange } from '../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../kubernetes/client/index.ts';
import type { ContainerChange } from '../../nodes/kubelet/index.ts';
import { PodObserver, type PodSources } from './pod-observer.ts';

/** Watchers get every change, and a list has the latest so many. */
const changesMax = 5_000;

/** Serves PodChange. While nobody watches, it observes nothing and keeps nothing. */
export class PodChanges implements ComputedResource, Disposable {
  revision = 1;
  private readonly sources: () => PodSources;
  private readonly kept = new Map<string, PodChange>();
  private readonly changed = new Emitter<readonly WatchEvent[]>();
  private watcherCount = 0;
  private observer: PodObserver | undefined;

  constructor(sources: () => PodSources) {
    this.sources = sources;
  }

  get(name: string): PodChange | undefined {
    return this.kept.get(name);
  }

  list(): readonly PodChange[] {
    return [...this.kept.values()];
  }

  watch(listener: (events: readonly WatchEvent[]) => void): Disposable {
    const watch = this.changed.event(listener);
    if (this.watcherCount++ === 0) this.observer = new PodObserver(this.sources(), (spec) => this.add(spec));
    return toDisposable(() => {
      watch.dispose();
      if (--this.watcherCount === 0) this.dispose();
    });
  }

  /** For the kubelets. */
  noteContainer(change: ContainerChange): void {
    this.observer?.noteContainer(change);
  }

  dispose(): void {
    this.observer?.dispose();
    this.observer = undefined;
    this.kept.clear();
  }

  private add(spec: PodChange['spec']): void {
    const resourceVersion = String(++this.revision);
    const name = `change-${resourceVersion}`;
    const metadata = { name, uid: name, resourceVersion, creationTimestamp: formatTime(spec.atMs) };
    const object = Object.freeze({ apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'PodChange', metadata, spec });
    this.kept.set(name, object);
    this.kept.delete(`change-${this.revision - changesMax}`);
    this.changed.fire([{ type: 'ADDED', object }]);
  }
}
