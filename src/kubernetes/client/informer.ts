import { addTo, createDeferred, type Disposable, DisposableStore, toDisposable } from '../../base/index.ts';
import type { KubernetesObject, ResourceRef } from '../api/index.ts';
import type { Clock } from '../../platform/index.ts';
import type { Client } from './client.ts';
import { byControllerUid, controllerUidOf, Indexer, type IndexFunction, type Lister, objectKey } from './indexer.ts';
import { type Reflector, type ReflectorSelection, startReflector } from './reflector.ts';

/**
 * Receives each change as soon as it arrives, in order. The lister already has the change. A handler must not throw or
 * block: it only adds keys to a queue. If the watch was interrupted, an update may skip versions, and onDelete gets the
 * last version that the informer saw.
 */
export interface EventHandler<T extends KubernetesObject> {
  onAdd?(object: T, inInitialList: boolean): void;
  onUpdate?(old: T, object: T): void;
  onDelete?(object: T): void;
  /** Called after the last change of each batch. */
  onBatchEnd?(): void;
}

/** A shared cache of one resource, which one watch keeps up to date. Kubernetes: client-go SharedIndexInformer. */
export interface Informer<T extends KubernetesObject> {
  readonly ref: ResourceRef<T>;
  readonly lister: Lister<T>;
  /** True once the first list is in the store. */
  readonly hasSynced: boolean;
  /** Adds an index and fills it. Does nothing if an index of this name exists. */
  addIndex(name: string, of: IndexFunction<T>): void;
  /** Adds the index byControllerUid. */
  addControllerIndex(): void;
  /** Adds a handler. It first gets onAdd for each object that is already in the store. */
  addEventHandler(handler: EventHandler<T>): Disposable;
  /** Resolves when hasSynced is true. Never rejects: while the server is down, it waits. */
  waitForSync(): Promise<void>;
}

/** Creates informers, one for each resource and selection. Kubernetes: client-go SharedInformerFactory. */
export interface InformerFactory extends Disposable {
  /** Returns the informer of a resource and selection. After start(), a new informer starts at once. */
  informer<T extends KubernetesObject>(ref: ResourceRef<T>, selection?: ReflectorSelection): Informer<T>;
  start(): void;
  /** Resolves when all informers so far have synced. */
  waitForSync(): Promise<void>;
}

export interface InformerFactoryOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly watchList?: boolean;
  readonly onError?: (ref: ResourceRef<KubernetesObject>, error: unknown) => void;
}

/** Creates a factory that uses one client. The informers wait for start(). */
export function createInformerFactory(options: InformerFactoryOptions): InformerFactory {
  const informers = new Map<string, SharedInformer<KubernetesObject>>();
  const started = new DisposableStore();
  let isStarted = false;
  /** By the name that a CustomResourceDefinition of their resource has. */
  const reflectors = new Map<string, Reflector[]>();
  const seeDefinition = ({ metadata }: KubernetesObject) => {
    for (const reflector of reflectors.get(metadata.name) ?? []) reflector.expectServed();
  };

  const run = (informer: SharedInformer<KubernetesObject>, selection: ReflectorSelection) => {
    const reflector = started.add(
      startReflector({
        resource: options.client.resource(informer.ref),
        selection,
        clock: options.clock,
        target: informer,
        watchList: options.watchList ?? false,
        onError: (error) => options.onError?.(informer.ref, error),
      }),
    );
    const name = `${informer.ref.resource}.${informer.ref.group}`;
    addTo(reflectors, name, reflector);
    if (name === 'customresourcedefinitions.apiextensions.k8s.io')
      informer.addEventHandler({ onAdd: seeDefinition, onUpdate: (_, next) => seeDefinition(next) });
  };
  const waiting: (() => void)[] = [];
  return {
    informer<T extends KubernetesObject>(ref: ResourceRef<T>, selection: ReflectorSelection = {}): Informer<T> {
      const { namespace, labelSelector, fieldSelector } = selection;
      const key = [ref.group, ref.version, ref.resource, namespace, labelSelector, fieldSelector].join('|');
      const existing = informers.get(key);
      if (existing !== undefined) return existing as unknown as Informer<T>; // same resource in the key, so same T
      const informer = new SharedInformer(ref);
      const untyped = informer as unknown as SharedInformer<KubernetesObject>;
      informers.set(key, untyped);
      if (isStarted) run(untyped, selection);
      else waiting.push(() => run(untyped, selection));
      return informer;
    },
    start() {
      if (isStarted || started.isDisposed) return;
      isStarted = true;
      for (const start of waiting.splice(0)) start();
    },
    async waitForSync() {
      await Promise.all([...informers.values()].map((informer) => informer.waitForSync()));
    },
    dispose() {
      started.dispose();
      for (const informer of informers.values()) informer.dispose();
    },
  };
}

/** Calls `look` with each object that is added, changed or deleted. */
export function onEveryChange<T extends KubernetesObject>(
  informer: Informer<T>,
  look: (object: T) => void,
): Disposable {
  return informer.addEventHandler({
    onAdd: (object) => look(object),
    onUpdate: (_old, object) => look(object),
    onDelete: look,
  });
}

class SharedInformer<T extends KubernetesObject> implements Informer<T>, Disposable {
  readonly ref: ResourceRef<T>;
  readonly lister = new Indexer<T>();
  private handlers: readonly EventHandler<T>[] = [];
  private readonly synced = createDeferred<void>();
  hasSynced = false;

  constructor(ref: ResourceRef<T>) {
    this.ref = ref;
  }

  addIndex(name: string, of: IndexFunction<T>): void {
    this.lister.addIndex(name, of);
  }

  addControllerIndex(): void {
    this.lister.addIndex(byControllerUid, controllerUidOf);
  }

  addEventHandler(handler: EventHandler<T>): Disposable {
    this.handlers = [...this.handlers, handler];
    if (this.lister.size > 0) {
      for (const object of this.lister.list()) handler.onAdd?.(object, true);
      handler.onBatchEnd?.();
    }
    return toDisposable(() => {
      this.handlers = this.handlers.filter((other) => other !== handler);
    });
  }

  waitForSync(): Promise<void> {
    return this.synced.promise;
  }

  replace(items: readonly T[]): void {
    const gone = new Set(this.lister.keys());
    for (const object of items) {
      gone.delete(objectKey(object));
      this.set(object, !this.hasSynced);
    }
    for (const key of gone) this.remove(key, undefined);
    this.hasSynced = true;
    this.synced.resolve();
    for (const handler of this.handlers) handler.onBatchEnd?.();
  }

  apply(events: readonly { readonly type: string; readonly object: T }[]): void {
    for (const { type, object } of events) {
      if (type === 'DELETED') this.remove(objectKey(object), object);
      else this.set(object, false);
    }
    for (const handler of this.handlers) handler.onBatchEnd?.();
  }

  dispose(): void {
    this.handlers = [];
  }

  private set(object: T, inInitialList: boolean): void {
    const old = this.lister.set(object);
    if (old === undefined) {
      for (const handler of this.handlers) handler.onAdd?.(object, inInitialList);
    } else if (old.metadata.uid !== object.metadata.uid) {
      // The object was deleted and created again while the watch was interrupted.
      for (const handler of this.handlers) handler.onDelete?.(old);
      for (const handler of this.handlers) handler.onAdd?.(object, false);
    } else if (old.metadata.resourceVersion !== object.metadata.resourceVersion) {
      for (const handler of this.handlers) handler.onUpdate?.(old, object);
    }
  }

  private remove(key: string, last: T | undefined): void {
    const old = this.lister.delete(key);
    if (old === undefined) return;
    for (const handler of this.handlers) handler.onDelete?.(last ?? old);
  }
}
