import type { ProxiedPort } from './service-ports.ts';

type Lists<Key> = ReadonlyMap<Key, readonly ProxiedPort[]>;

/**
 * Service ports by a key. It is never modified. A new version shares the big map with the old one, and has its changes
 * in a small one, so that a change among 5,000 Services does not copy them all.
 */
export class PortIndex<Key> {
  private readonly older: Lists<Key>;
  /** An empty list hides the older one. */
  private readonly newer: Lists<Key>;

  constructor(older: Lists<Key> = new Map(), newer: Lists<Key> = new Map()) {
    this.older = older;
    this.newer = newer;
  }

  /** The ports of a key, by name. Undefined if it has none. */
  get(key: Key): readonly ProxiedPort[] | undefined {
    const ports = this.newer.get(key) ?? this.older.get(key);
    return ports?.length ? ports : undefined;
  }

  has(key: Key): boolean {
    return this.get(key) !== undefined;
  }

  keys(): readonly Key[] {
    return [...this].map(([key]) => key);
  }

  *[Symbol.iterator](): Iterator<readonly [Key, readonly ProxiedPort[]]> {
    for (const entry of this.older) if (!this.newer.has(entry[0])) yield entry;
    for (const entry of this.newer) if (entry[1].length > 0) yield entry;
  }

  /** Returns a version without some ports and with others. keysOf says under which keys a port is found. */
  changed(
    removed: readonly ProxiedPort[],
    added: readonly ProxiedPort[],
    keysOf: (port: ProxiedPort) => readonly (Key | undefined)[],
  ): PortIndex<Key> {
    const lists = new Map<Key, Set<ProxiedPort>>();
    const listOf = (key: Key) => {
      const list = lists.get(key) ?? new Set(this.get(key));
      lists.set(key, list);
      return list;
    };
    for (const port of removed) for (const key of keysOf(port)) if (key !== undefined) listOf(key).delete(port);
    for (const port of added) for (const key of keysOf(port)) if (key !== undefined) listOf(key).add(port);
    if (lists.size === 0) return this;
    const newer = new Map(this.newer);
    for (const [key, list] of lists) newer.set(key, [...list].sort(byName));
    const next = new PortIndex(this.older, newer);
    return newer.size ** 2 > this.older.size ? new PortIndex(new Map(next)) : next;
  }
}

/** The order of the ports' rules. */
export const byName = (a: ProxiedPort, b: ProxiedPort): number => (a.name < b.name ? -1 : 1);
