import { type JsonObject, serverText } from '../../base/index.ts';
import { isPlatformPackage } from '../nodejs/platform-packages.ts';
import type { Work } from '../../linux/lib/index.ts';
import type { LockedPackage, Lockfile } from './lockfile.ts';
import { NpmError } from './npm-project.ts';
import { checkPackage } from './registry-only.ts';

/** Cycles of conflicting versions would nest forever. */
const depthMax = 24;
const foldersMax = 10_000;

/** The project, or a package in some node_modules. */
interface Folder {
  readonly path: string;
  readonly depth: number;
  readonly parent?: Folder;
  readonly locked?: LockedPackage;
  readonly children: Map<string, Folder>;
}

/**
 * Lays out the locked packages in node_modules, so that each one finds the versions that the lock file gives it. Returns
 * the `packages` of a package-lock.json, without the project's own entry. Throws NpmError.
 */
export function* hoist(lock: Lockfile, peerNamesOf: (locked: LockedPackage) => readonly string[]): Work<JsonObject> {
  const root: Folder = { path: '', depth: 0, children: new Map() };
  const folders = [root];
  const entries: Record<string, JsonObject> = {};
  // Breadth first: a folder gets all its children before any of them looks for its own dependencies.
  for (const folder of folders) {
    const needed = neededBy(folder.locked, lock);
    for (const [name, locked] of needed) {
      // A plugin must see the same version of its peers as the package that uses it.
      const sharesPeers = (other: Folder) =>
        peerNamesOf(locked).every((peer) => {
          const [ours, theirs] = [needed.get(peer) ?? resolve(folder, peer)?.locked, resolve(other, peer)?.locked];
          return theirs === undefined || ours === undefined || ours === theirs;
        });
      const visible = resolve(folder, name);
      if (visible?.locked !== locked || !sharesPeers(visible))
        folders.push(addChild(visible === undefined && sharesPeers(root) ? root : folder, name, locked));
      if (folders.length > foldersMax || folder.depth > depthMax)
        throw new NpmError(
          serverText("The lock file needs over {0} packages or {1} levels, the lab's limit.", foldersMax, depthMax),
        );
      yield;
    }
    if (folder.locked !== undefined) entries[folder.path.slice(1)] = entryOf(folder.locked, needed);
  }
  return entries;
}

/** The range that only this package satisfies, if it is installed as `alias`. */
export function exactRange(alias: string, { name, version }: LockedPackage): string {
  return alias === name ? version : `npm:${name}@${version}`;
}

function neededBy(dependent: LockedPackage | undefined, lock: Lockfile): ReadonlyMap<string, LockedPackage> {
  const needed = new Map<string, LockedPackage>();
  for (const [name, id] of dependent?.dependencies ?? lock.direct) {
    const locked = lock.packages.get(id);
    if (dependent?.optionalNames.has(name) && (locked === undefined || isPlatformPackage(name))) continue;
    if (locked === undefined) throw new NpmError(`The lock file is broken: it has no entry for ${id}`);
    checkPackage(locked.descriptor);
    needed.set(name, locked);
  }
  return needed;
}

function resolve(folder: Folder | undefined, name: string): Folder | undefined {
  return folder && (folder.children.get(name) ?? resolve(folder.parent, name));
}

function addChild(parent: Folder, name: string, locked: LockedPackage): Folder {
  const path = `${parent.path}/node_modules/${name}`;
  const child = { path, depth: parent.depth + 1, parent, locked, children: new Map() };
  parent.children.set(name, child);
  return child;
}

function entryOf(locked: LockedPackage, needed: ReadonlyMap<string, LockedPackage>): JsonObject {
  const { name, version, integrity, optionalNames } = locked;
  const ranges = [...needed].map(([alias, dependency]) => [alias, exactRange(alias, dependency)] as const);
  return {
    name,
    version,
    integrity,
    dependencies: Object.fromEntries(ranges.filter(([alias]) => !optionalNames.has(alias))),
    optionalDependencies: Object.fromEntries(ranges.filter(([alias]) => optionalNames.has(alias))),
  };
}
