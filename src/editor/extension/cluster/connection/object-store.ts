import type { KubernetesObject, ResourceRef } from '../../../../kubernetes/api/index.ts';
import { type Disposable, type DisposableStore, Emitter, type Listen } from '../../../../base/index.ts';
import {
  type Client,
  createInformerFactory,
  type Informer,
  type InformerFactory,
  type ReflectorSelection,
} from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { GroupResource } from './discovery.ts';

/**
 * The cluster's objects, as the extension knows them. Each resource has one watch, which all parts of the extension
 * share.
 */
export interface ObjectStore extends Disposable {
  /** Returns the informer of a resource. Its watch starts at the first call, and ends when the store is disposed. */
  informer<T extends KubernetesObject>(ref: ResourceRef<T>): Informer<T>;
  /** Returns the shared informer of a resource if it runs, and else one of `selection` whose watch ends with `until`. */
  borrow<T extends KubernetesObject>(
    ref: ResourceRef<T>,
    until: DisposableStore,
    selection?: ReflectorSelection,
  ): Informer<T>;
  /** The same watches, for code that has its own refs. */
  readonly informers: InformerFactory;
  /** The resources that have changed. Fires at most ten times a second. */
  readonly onDidChange: Listen<ReadonlySet<string>>;
  /** Calls `listener` only for changes of these resources. It starts no watch. */
  onDidChangeOf(resources: readonly GroupResource[], listener: () => void): Disposable;
}

/** The shortest time between two updates of trees, lenses and the status bar. */
export const refreshMs = 100;

/** Names a resource in one string: group/resource. */
export const resourceKey = (ref: GroupResource): string => `${ref.group}/${ref.resource}`;

/**
 * Creates a store that uses a client. onError is called for each failed list or watch. The store then tries again by
 * itself.
 */
export function createObjectStore(
  client: Client,
  clock: Clock,
  onError: (resource: string, error: unknown) => void,
  { watchList = true } = {},
): ObjectStore {
  const changes = new Emitter<ReadonlySet<string>>();
  const startFactory = (): InformerFactory => {
    const started = createInformerFactory({
      client,
      clock,
      watchList,
      onError: (ref, error) => onError(resourceKey(ref), error),
    });
    started.start();
    return started;
  };
  const factory = startFactory();
  const informers = new Map<string, unknown>();
  let changed = new Set<string>();
  let timer: Disposable | undefined;

  const note = (key: string) => {
    changed.add(key);
    timer ??= clock.schedule(refreshMs, () => {
      timer = undefined;
      const now = changed;
      changed = new Set();
      changes.fire(now);
    });
  };
  return {
    informer<T extends KubernetesObject>(ref: ResourceRef<T>) {
      const key = resourceKey(ref);
      let informer = informers.get(key) as Informer<T> | undefined;
      if (informer === undefined) {
        informer = factory.informer(ref);
        informer.addEventHandler({ onBatchEnd: () => note(key) });
        informers.set(key, informer);
      }
      return informer;
    },
    borrow: <T extends KubernetesObject>(ref: ResourceRef<T>, until: DisposableStore, selection?: ReflectorSelection) =>
      (informers.get(resourceKey(ref)) as Informer<T> | undefined) ??
      until.add(startFactory()).informer(ref, selection),
    informers: factory,
    onDidChange: changes.event,
    onDidChangeOf: (resources, listener) =>
      changes.event((keys) => resources.some((ref) => keys.has(resourceKey(ref))) && listener()),
    dispose() {
      timer?.dispose();
      factory.dispose();
      changes.dispose();
    },
  };
}
