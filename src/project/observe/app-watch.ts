import { type Disposable, DisposableStore } from '../../base/index.ts';
import { type KubernetesObject, type ObjectRef, type ResourceRef, resourceRefs } from '../../kubernetes/api/index.ts';
import type { Informer, InformerFactory } from '../../kubernetes/client/index.ts';
import type { Run } from '../run/run.ts';

/** Without a reason, each abort would make an error with a stack. */
const changed = 'changed';

/** Reads the cluster's objects from the host's watches, and tells when one of them has changed. */
export class AppWatch implements Disposable {
  private readonly run: Run;
  private readonly followed = new Set<Informer<KubernetesObject>>();
  private readonly handlers = new DisposableStore();
  /** By uid: the last states of deleted workloads. A Job may be deleted as soon as it has ended. */
  private readonly deleted = new Map<string, KubernetesObject>();
  private informers: InformerFactory | undefined;
  private change = new AbortController();

  constructor(run: Run) {
    this.run = run;
  }

  /** True if all that was asked for has been listed. */
  get hasSynced(): boolean {
    return [...this.followed].every(({ hasSynced }) => hasSynced);
  }

  /** Empty until the watch has listed them. */
  list<T extends KubernetesObject>(resource: ResourceRef<T>, namespace = ''): readonly T[] {
    const informers = this.run.cluster.informers();
    if (informers !== this.informers) this.followed.clear(); // the earlier ones have failed
    this.informers = informers;
    const informer = informers.informer(resource, { namespace });
    this.follow(informer as unknown as Informer<KubernetesObject>);
    return informer.lister.list();
  }

  /** The object of this name, or else the last state of the one with this uid. */
  find({ kind, name, namespace }: ObjectRef, uid?: string): KubernetesObject | undefined {
    const resource = resourceRefs[kind as keyof typeof resourceRefs] as ResourceRef<KubernetesObject>;
    return this.list(resource, namespace).find(({ metadata }) => metadata.name === name) ?? this.deleted.get(uid ?? '');
  }

  /** Resolves after a change since the last call, after the delay, or when the signal aborts. */
  async next(delayMs: number, signal: AbortSignal): Promise<void> {
    const { change } = this;
    const stop = (): void => change.abort(changed);
    signal.addEventListener('abort', stop);
    if (!signal.aborted) await this.run.cluster.clock.sleep(delayMs, change.signal);
    signal.removeEventListener('abort', stop);
    this.change = new AbortController();
  }

  dispose(): void {
    this.handlers.dispose();
  }

  private follow(informer: Informer<KubernetesObject>): void {
    if (this.followed.has(informer)) return;
    this.followed.add(informer);
    const onDelete = (object: KubernetesObject): void => {
      if (informer.ref.kind === 'Job') this.deleted.set(object.metadata.uid, object);
    };
    this.handlers.add(informer.addEventHandler({ onDelete, onBatchEnd: () => this.change.abort(changed) }));
  }
}
