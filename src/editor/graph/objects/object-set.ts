import { isLookupKind } from '../relations/kinds.ts';
import { RelationIndex } from '../relations/relation-index.ts';
import type { Linked } from '../relations/relation.ts';
import type { ObjectItem } from './object-item.ts';

/** An object and its place among the others. */
export interface Entry {
  readonly item: ObjectItem;
  /** Counts up in the order in which objects came. */
  readonly order: number;
  /** When it was deleted, in ms. */
  readonly goneAtMs?: number;
}

/** The pods of one owner, or those without an owner that run the same images. */
export interface PodFamily {
  readonly key: string;
  readonly pods: Map<string, Entry>;
  /** Changes with each change of a pod. */
  version: number;
}

/** The objects of one namespace, oldest first. */
export interface Space {
  /** Without the pods. */
  readonly objects: Map<string, Entry>;
  readonly families: Map<string, PodFamily>;
}

/** A deleted object keeps its place until nothing was deleted for so long, so that nothing moves while the user looks. */
export const quietMs = 2000;
/** In a cluster that is never quiet, it goes after this time. */
const goneMsMax = 10_000;

/** All objects of a picture. A change of one object costs one step. */
export class ObjectSet {
  /** By namespace. '' has the objects without one. */
  readonly spaces = new Map<string, Space>();
  /** Also has the objects that are gone but still drawn. */
  readonly index: RelationIndex = new RelationIndex();
  /** By uid: the objects that are only in the index. */
  private readonly lookups = new Map<string, ObjectItem>();
  private readonly byKey = new Map<string, Entry>();
  private readonly keysByUid = new Map<string, string>();
  private readonly gone = new Set<string>();
  private lastGoneMs = 0;
  private count = 0;

  /** Objects of the same age keep the order of the list if they have no age, and else stand by name. */
  constructor(items: readonly ObjectItem[] = []) {
    const ageOf = ({ createdAt, name }: ObjectItem): string => createdAt && createdAt + name;
    const aged = items.map((item) => ({ item, age: ageOf(item) }));
    for (const { item } of aged.sort((a, b) => (a.age < b.age ? -1 : a.age > b.age ? 1 : 0))) this.upsert(item);
  }

  /** Also finds an object that is gone but still drawn. */
  get(key: string): Entry | undefined {
    return this.byKey.get(key);
  }

  ofUid(uid: string): Entry | undefined {
    return this.byKey.get(this.keysByUid.get(uid) ?? '');
  }

  update(upserted: readonly ObjectItem[], deleted: readonly string[], nowMs: number): void {
    for (const uid of deleted) {
      const lookup = this.lookups.get(uid);
      if (lookup !== undefined && this.lookups.delete(uid)) this.index.delete(lookup);
      const entry = this.ofUid(uid);
      if (entry === undefined) continue;
      this.put({ ...entry, goneAtMs: nowMs });
      this.gone.add(entry.item.key);
      this.lastGoneMs = nowMs;
    }
    for (const item of upserted) this.upsert(item);
  }

  /**
   * Takes only the states from a part of a newer list. A pod becomes the one that has its name now. Boxes and lines
   * wait for the whole list, because a part would show references as broken.
   */
  updateStates(items: readonly ObjectItem[]): void {
    for (const { key, uid, health, state, ratio, ready, run } of items) {
      const before = this.byKey.get(key)?.item;
      // An owner keeps its uid, because what it owns in this picture refers to it.
      if (before !== undefined) this.upsert({ ...before, health, state, ratio, ready, ...(run && { uid, run }) });
    }
  }

  /** Forgets the deleted objects whose time is over, except those with a key in `held`. True if others still wait. */
  sweep(nowMs: number, held: ReadonlySet<string>): boolean {
    let isWaiting = false;
    for (const key of this.gone) {
      const { item, goneAtMs = 0 } = this.byKey.get(key) as Entry;
      if (held.has(key)) continue;
      if (nowMs - this.lastGoneMs >= quietMs || nowMs - goneAtMs >= goneMsMax) this.remove(item);
      else isWaiting = true;
    }
    return isWaiting;
  }

  /** A new object with the name of a deleted one takes its place. */
  private upsert(item: ObjectItem): void {
    if (isLookupKind(item)) {
      this.lookups.set(item.uid, item);
      return this.index.put(item);
    }
    const before = this.byKey.get(item.key);
    if (before !== undefined && familyKeyOf(before.item) !== familyKeyOf(item)) this.remove(before.item);
    if (before !== undefined) this.keysByUid.delete(before.item.uid);
    this.gone.delete(item.key);
    this.keysByUid.set(item.uid, item.key);
    this.index.put(toLinked(item));
    this.put({ item, order: before?.order ?? this.count++ });
  }

  private put(entry: Entry): void {
    const { key, namespace = '' } = entry.item;
    const space = this.spaces.get(namespace) ?? { objects: new Map(), families: new Map<string, PodFamily>() };
    const familyKey = familyKeyOf(entry.item);
    this.spaces.set(namespace, space);
    this.byKey.set(key, entry);
    if (familyKey === undefined) return void space.objects.set(key, entry);
    const family = space.families.get(familyKey) ?? { key: familyKey, pods: new Map(), version: 0 };
    space.families.set(familyKey, family);
    family.pods.set(key, entry);
    family.version++;
  }

  private remove(item: ObjectItem): void {
    const { key, uid, namespace = '' } = item;
    const { objects, families } = this.spaces.get(namespace) as Space;
    const family = families.get(familyKeyOf(item) ?? '');
    this.index.delete(item);
    this.byKey.delete(key);
    this.keysByUid.delete(uid);
    this.gone.delete(key);
    objects.delete(key);
    if (family?.pods.delete(key)) family.version++;
    if (family?.pods.size === 0) families.delete(family.key);
    if (objects.size + families.size === 0) this.spaces.delete(namespace);
  }
}

const familyKeyOf = ({ run, owner, namespace, detail }: ObjectItem): string | undefined =>
  run && `pods/${owner?.uid ?? `${namespace}/${detail}`}`;

/** An item as the table of relations reads it. The references of a workload's template belong to its pods. */
export function toLinked(item: ObjectItem): Linked {
  const { pod, kind } = item;
  return pod === undefined
    ? item
    : { ...item, labels: pod.labels, ...(kind === 'Pod' && { references: pod.references }) };
}
