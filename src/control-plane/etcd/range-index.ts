import { type Disposable, toDisposable } from '../../base/index.ts';
import type { KeyRange } from './commands.ts';
import { isInRange } from './store.ts';

/** The items with the same range. */
interface Group<T> {
  readonly range: KeyRange;
  readonly items: Set<T>;
}

/**
 * Finds the items whose range has a key, without looking at the others. All keys of a range begin with the same stem:
 * what its start and its end have in common. So only the ranges under the beginnings of a key are compared with it.
 */
export class RangeIndex<T> {
  /** By the length of the stem, the stem, and the range. */
  private readonly levels = new Map<number, Map<string, Map<string, Group<T>>>>();
  /** A shortcut for `find`, until a second range is added. Usually only the API server watches, with one range. */
  private only: { readonly range: KeyRange; readonly found: readonly ReadonlySet<T>[] } | undefined;

  get isEmpty(): boolean {
    return this.levels.size === 0;
  }

  add({ key, rangeEnd }: KeyRange, item: T): Disposable {
    const range = rangeEnd === undefined ? { key } : { key, rangeEnd };
    let length = rangeEnd === undefined ? key.length : 0;
    while (length < key.length && key[length] === rangeEnd?.[length]) length++;
    const [stem, name] = [key.slice(0, length), JSON.stringify(range)];
    const isFirst = this.isEmpty;
    const stems = entryOf(this.levels, length, () => new Map<string, Map<string, Group<T>>>());
    const groups = entryOf(stems, stem, () => new Map<string, Group<T>>());
    const { items } = entryOf(groups, name, () => ({ range, items: new Set<T>() }));
    items.add(item);
    if (isFirst) this.only = { range, found: [items] };
    else if (this.only?.found[0] !== items) this.only = undefined;
    return toDisposable(() => {
      if (!items.delete(item) || items.size > 0) return;
      groups.delete(name);
      if (groups.size === 0) stems.delete(stem);
      if (stems.size === 0) this.levels.delete(length);
    });
  }

  /** One set for each range that has the key. The sets are live: an item that is removed leaves them at once. */
  find(key: string): readonly ReadonlySet<T>[] {
    if (this.only !== undefined && isInRange(this.only.range, key)) return this.only.found;
    const found: ReadonlySet<T>[] = [];
    for (const [length, stems] of this.levels) {
      const groups = length > key.length ? undefined : stems.get(key.slice(0, length));
      if (groups === undefined) continue;
      for (const { range, items } of groups.values()) if (isInRange(range, key)) found.push(items);
    }
    return found;
  }

  /** Removes all items, and returns them. */
  takeAll(): readonly T[] {
    const groups = [...this.levels.values()].flatMap((stems) =>
      [...stems.values()].flatMap((all) => [...all.values()]),
    );
    const taken = groups.flatMap(({ items }) => [...items]);
    for (const { items } of groups) items.clear();
    this.levels.clear();
    return taken;
  }
}

function entryOf<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
