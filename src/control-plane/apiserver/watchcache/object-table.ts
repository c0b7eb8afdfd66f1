import { addToSet, removeFromSet } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { IndexedField, Selection } from './selection.ts';

/** The current state of an object. */
export interface Entry {
  readonly key: string;
  /** '' if the resource has no namespaces. */
  readonly namespace: string;
  readonly name: string;
  object: KubernetesObject;
  /** The store's revision of this state. */
  modRevision: number;
  gone: boolean;
}

/** With fewer deleted entries than this, they are removed only by the next list. */
const holesMin = 100;

/** The objects of one namespace. They are sorted only when somebody lists them. */
class Bucket {
  readonly entries = new Map<string, Entry>();
  private ordered: Entry[] = [];
  private appended: Entry[] = [];
  private holes = 0;

  add(entry: Entry): void {
    this.entries.set(entry.name, entry);
    this.appended.push(entry);
  }

  remove(entry: Entry): void {
    this.entries.delete(entry.name);
    entry.gone = true;
    this.holes++;
    // If nobody lists for a long time, deleted entries would fill the memory.
    if (this.holes > holesMin && this.holes * 4 > this.entries.size) this.inOrder();
  }

  /** Sorted by name. The result is valid only until the next change. */
  inOrder(): readonly Entry[] {
    if (this.appended.length === 0 && this.holes === 0) return this.ordered;
    const added = this.appended.filter((entry) => !entry.gone).sort(byName);
    const old = this.holes === 0 ? this.ordered : this.ordered.filter((entry) => !entry.gone);
    this.ordered = mergeByName(old, added);
    this.appended = [];
    this.holes = 0;
    return this.ordered;
  }
}

/** The current objects of a resource, in the order of their keys in the store, with indexes. */
export class ObjectTable {
  private readonly buckets = new Map<string, Bucket>();
  private orderedNamespaces: string[] | undefined = [];
  private readonly indexes: readonly { readonly by: IndexedField; readonly entries: Map<string, Set<Entry>> }[];
  private count = 0;

  constructor(indexedFields: readonly IndexedField[]) {
    this.indexes = indexedFields.map((by) => ({ by, entries: new Map() }));
  }

  get size(): number {
    return this.count;
  }

  get(namespace: string, name: string): Entry | undefined {
    return this.buckets.get(namespace)?.entries.get(name);
  }

  add(entry: Entry): void {
    let bucket = this.buckets.get(entry.namespace);
    if (bucket === undefined) {
      bucket = new Bucket();
      this.buckets.set(entry.namespace, bucket);
      this.orderedNamespaces = undefined;
    }
    bucket.add(entry);
    this.count++;
    for (const { by, entries } of this.indexes) addToSet(entries, by.value(entry.object), entry);
  }

  replace(entry: Entry, object: KubernetesObject, modRevision: number): void {
    for (const { by, entries } of this.indexes) {
      const before = by.value(entry.object);
      const after = by.value(object);
      if (before === after) continue;
      removeFromSet(entries, before, entry);
      addToSet(entries, after, entry);
    }
    entry.object = object;
    entry.modRevision = modRevision;
  }

  remove(entry: Entry): void {
    const bucket = this.buckets.get(entry.namespace);
    if (bucket === undefined) return;
    bucket.remove(entry);
    this.count--;
    for (const { by, entries } of this.indexes) removeFromSet(entries, by.value(entry.object), entry);
    if (bucket.entries.size > 0) return;
    this.buckets.delete(entry.namespace);
    this.orderedNamespaces = undefined;
  }

  /** The selected objects, in the order of their keys. */
  list(selection: Selection): KubernetesObject[] {
    const objects: KubernetesObject[] = [];
    for (const entry of this.candidates(selection)) {
      if (selection.matches === undefined || selection.matches(entry.object)) objects.push(entry.object);
    }
    return objects;
  }

  /** The objects with this value in an indexed field, in any order. The result is valid only until the next change. */
  withValue(field: string, value: string): Iterable<Entry> {
    return this.indexes.find(({ by }) => by.field === field)?.entries.get(value) ?? [];
  }

  /** The entries that may match, in the order of their keys. The result is valid only until the next change. */
  candidates({ namespace, name, indexed }: Selection): readonly Entry[] {
    if (name !== undefined) {
      const namespaces = namespace === undefined ? this.namespacesInOrder() : [namespace];
      return namespaces.flatMap((each) => this.get(each, name) ?? []);
    }
    const index = indexed && this.indexes.find(({ by }) => by.field === indexed.field);
    if (index !== undefined && indexed !== undefined) {
      const found = [...(index.entries.get(indexed.value) ?? [])].sort(byKey);
      return namespace === undefined ? found : found.filter((entry) => entry.namespace === namespace);
    }
    if (namespace !== undefined) return this.buckets.get(namespace)?.inOrder() ?? [];
    return this.namespacesInOrder().flatMap((each) => this.buckets.get(each)?.inOrder() ?? []);
  }

  private namespacesInOrder(): readonly string[] {
    // The store compares whole keys, so a-b/ comes before a/.
    this.orderedNamespaces ??= [...this.buckets.keys()].sort((a, b) => compare(`${a}/`, `${b}/`));
    return this.orderedNamespaces;
  }
}

function mergeByName(left: readonly Entry[], right: readonly Entry[]): Entry[] {
  if (left.length === 0) return [...right];
  if (right.length === 0) return [...left];
  const merged: Entry[] = [];
  let i = 0;
  let j = 0;
  while (i < left.length && j < right.length) {
    const isLeftFirst = (left[i] as Entry).name < (right[j] as Entry).name;
    merged.push((isLeftFirst ? left[i++] : right[j++]) as Entry);
  }
  while (i < left.length) merged.push(left[i++] as Entry);
  while (j < right.length) merged.push(right[j++] as Entry);
  return merged;
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const byName = (a: Entry, b: Entry): number => compare(a.name, b.name);
const byKey = (a: Entry, b: Entry): number => compare(a.key, b.key);
