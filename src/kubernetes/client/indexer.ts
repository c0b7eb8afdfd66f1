import { addToSet, assertDefined, removeFromSet } from '../../base/index.ts';
import type { KubernetesObject } from '../api/index.ts';

type IndexValues = string | readonly string[] | undefined;

/** The place of an object in the store. It stays when the object changes, so an update rarely touches an index. */
interface Slot<T> {
  readonly key: string;
  object: T;
}

/** For each value of an index, its objects. */
type Buckets<T> = Map<string, Set<Slot<T>>>;

/** Returns the value or values under which an index stores an object. undefined: the index leaves the object out. */
export type IndexFunction<T extends KubernetesObject> = (object: T) => IndexValues;

/** Reads from a store. The objects are shared, but each list is new: it stays as it is when the store changes. */
export interface Lister<T extends KubernetesObject> {
  /** By key: `namespace/name`, or `name` for cluster-scoped objects. */
  getByKey(key: string): T | undefined;
  get(namespace: string | undefined, name: string): T | undefined;
  /** All objects, or only those for which matches() returns true. */
  list(matches?: (object: T) => boolean): T[];
  /** The objects of a namespace, or only those for which matches() returns true. */
  listNamespace(namespace: string, matches?: (object: T) => boolean): T[];
  /** The objects that an index stores under a value. Create the index first (addIndex). */
  byIndex(index: string, value: string): T[];
  /** The first object of byIndex, without a look at the others. */
  firstByIndex(index: string, value: string): T | undefined;
  /** All values under which an index stores objects. */
  indexValues(index: string): Iterable<string>;
  /** How many objects an index stores under a value. */
  countByIndex(index: string, value: string): number;
  readonly size: number;
}

/** The key that was made or stored last. Handlers ask for it next, and a Map finds the very same string fastest. */
const last: { namespace: string | undefined; name: string; key: string } = { namespace: undefined, name: '', key: '' };

function remember(namespace: string | undefined, name: string, key: string): string {
  last.namespace = namespace;
  last.name = name;
  return (last.key = key);
}

/** The key of an object in stores and queues: `namespace/name`, or `name`. Kubernetes: cache.MetaNamespaceKeyFunc. */
export function objectKey({ metadata }: KubernetesObject): string {
  return keyOf(metadata.namespace, metadata.name);
}

/** Joins a namespace and a name into a key. */
export function keyOf(namespace: string | undefined, name: string): string {
  if (namespace === undefined || namespace === '') return name;
  return name === last.name && namespace === last.namespace
    ? last.key
    : remember(namespace, name, `${namespace}/${name}`);
}

/** Splits a key into namespace and name. */
export function splitKey(key: string): { readonly namespace?: string; readonly name: string } {
  const slash = key.indexOf('/');
  return slash < 0 ? { name: key } : { namespace: key.slice(0, slash), name: key.slice(slash + 1) };
}

/** Index by the uid of the controlling owner. Objects without such an owner are under orphansIn(namespace). */
export const byControllerUid = 'controllerUid';

/** The value under which byControllerUid stores the objects of a namespace that no controller owns. */
export const orphansIn = (namespace: string | undefined) => `orphans/${namespace ?? ''}`;

const noObjects: readonly never[] = Object.freeze([]);

/** Stores objects by key, and updates its indexes at each change. Kubernetes: client-go tools/cache, Indexer. */
export class Indexer<T extends KubernetesObject> implements Lister<T> {
  private readonly byKey = new Map<string, Slot<T>>();
  /** By namespace and name, so that finding an object needs no new key. '' is for objects without a namespace. */
  private readonly byName = new Map<string, Map<string, Slot<T>>>();
  private readonly indexes: { readonly name: string; readonly of: IndexFunction<T>; readonly buckets: Buckets<T> }[] =
    [];

  get size(): number {
    return this.byKey.size;
  }

  /** Adds an index and fills it. Does nothing if an index of this name exists. */
  addIndex(name: string, of: IndexFunction<T>): void {
    if (this.indexes.some((index) => index.name === name)) return;
    const buckets: Buckets<T> = new Map();
    this.indexes.push({ name, of, buckets });
    for (const slot of this.byKey.values()) changeBuckets(addToSet, buckets, of(slot.object), slot);
  }

  /** Stores an object. Returns the previous one, if any. */
  set(object: T): T | undefined {
    const { namespace = '', name } = object.metadata;
    const slot = this.byName.get(namespace)?.get(name);
    if (slot === undefined) return void this.add(namespace, name, object);
    const old = slot.object;
    slot.object = object;
    remember(namespace, name, slot.key);
    for (const { of, buckets } of this.indexes) {
      const previous = of(old);
      const next = of(object);
      if (previous === next) continue;
      changeBuckets(removeFromSet, buckets, previous, slot);
      changeBuckets(addToSet, buckets, next, slot);
    }
    return old;
  }

  /** Removes an object and returns it. Returns undefined if the key is unknown. */
  delete(key: string): T | undefined {
    const slot = this.byKey.get(key);
    if (slot === undefined) return undefined;
    const { namespace = '', name } = slot.object.metadata;
    this.byKey.delete(key);
    const names = this.byName.get(namespace);
    if (names?.delete(name) === true && names.size === 0) this.byName.delete(namespace);
    for (const { of, buckets } of this.indexes) changeBuckets(removeFromSet, buckets, of(slot.object), slot);
    return slot.object;
  }

  keys(): Iterable<string> {
    return this.byKey.keys();
  }

  getByKey(key: string): T | undefined {
    return this.byKey.get(key)?.object;
  }

  get(namespace: string | undefined, name: string): T | undefined {
    return this.byName.get(namespace ?? '')?.get(name)?.object;
  }

  list(matches?: (object: T) => boolean): T[] {
    return objectsIn(this.byKey, matches);
  }

  listNamespace(namespace: string, matches?: (object: T) => boolean): T[] {
    return objectsIn(this.byName.get(namespace), matches);
  }

  byIndex(index: string, value: string): T[] {
    return objectsIn(this.bucketsOf(index).get(value));
  }

  firstByIndex(index: string, value: string): T | undefined {
    return this.bucketsOf(index).get(value)?.values().next().value?.object;
  }

  countByIndex(index: string, value: string): number {
    return this.bucketsOf(index).get(value)?.size ?? 0;
  }

  indexValues(index: string): Iterable<string> {
    return this.bucketsOf(index).keys();
  }

  private add(namespace: string, name: string, object: T): void {
    const slot = { key: keyOf(namespace, name), object };
    this.byKey.set(slot.key, slot);
    if (this.byName.get(namespace)?.set(name, slot) === undefined) this.byName.set(namespace, new Map([[name, slot]]));
    for (const { of, buckets } of this.indexes) changeBuckets(addToSet, buckets, of(object), slot);
  }

  private bucketsOf(name: string): Buckets<T> {
    return assertDefined(
      this.indexes.find((index) => index.name === name),
      `index ${name}`,
    ).buckets;
  }
}

function objectsIn<T>(slots: Map<string, Slot<T>> | Set<Slot<T>> | undefined, matches?: (object: T) => boolean): T[] {
  const objects: T[] = [];
  slots?.forEach(({ object }: Slot<T>) => {
    if (matches === undefined || matches(object)) objects.push(object);
  });
  return objects;
}

function changeBuckets<T>(change: typeof addToSet, buckets: Buckets<T>, values: IndexValues, slot: Slot<T>): void {
  if (typeof values === 'string') change(buckets, values, slot);
  else if (values !== undefined) for (const value of values) change(buckets, value, slot);
}

/** The index function of byControllerUid. */
export function controllerUidOf({ metadata }: KubernetesObject): string {
  for (const owner of metadata.ownerReferences ?? noObjects) if (owner.controller === true) return owner.uid;
  return orphansIn(metadata.namespace);
}
