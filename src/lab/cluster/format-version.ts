import { decodeText, encodeText } from '../../base/index.ts';
import type { Encryption } from '../../control-plane/apiserver/index.ts';
import { isSharedStore, newestFormatOf, type Store, StoreError } from '../../control-plane/etcd/index.ts';
import type { Disk } from '../../platform/index.ts';
import { storeFolder } from './control-planes/index.ts';
import type { HostOptions } from './host-options.ts';
import { portFile } from './host-port.ts';
import { hasFirstFormatFiles, ranWithoutFormatCheck } from './migrations/unchecked-release.ts';

/**
 * The format of everything in a lab's folder. Raise it once in a release that adds a migration, or makes another change
 * that an earlier release would misread, such as a new kind of record or another major version of PostgreSQL.
 */
const formatVersion = 4;
/** The format of the store's files, which their names end with. */
const storeFormatVersion = 2;
const versionFile = 'format-version';
/** Holds the former version, from before the version is raised until all migrations are done. */
const migratingFile = 'migrating';

/** The lab's folder has a format that this Drydock does not know. */
export class NewerDataError extends Error {
  constructor(version: number, knownVersion: number) {
    super(
      `The cluster's data was made by a newer Drydock, nothing was changed. It has format ${version}, and this Drydock reads up to format ${knownVersion}. Update Drydock, or choose another folder with --data-dir`,
    );
  }
}

/** Rejects with NewerDataError if a newer Drydock has used the lab's folder. Only reads. */
export async function refuseNewerData(disk: Disk): Promise<void> {
  const version = versionIn(await disk.read(versionFile)) ?? 0;
  if (version > formatVersion) throw new NewerDataError(version, formatVersion);
  const storeVersion = newestFormatOf(await disk.list(storeFolder));
  if (storeVersion > storeFormatVersion) throw new NewerDataError(storeVersion, storeFormatVersion);
}

/**
 * Raises the version of a lab's folder, and then migrates its files. So no earlier release opens a half-migrated lab.
 * The caller has locked the folder and checked it with refuseNewerData. If the file is there and holds no version,
 * rejects with StoreError corrupt, unless the lab is being salvaged.
 */
export async function upgradeFolder({ world, salvage, log }: HostOptions): Promise<void> {
  const { disk, clock } = world;
  const bytes = await disk.read(versionFile);
  const version = versionIn(bytes);
  if (bytes !== undefined && version === undefined && salvage !== true)
    throw new StoreError('corrupt', `the file ${versionFile} must hold a number`);

  const isOlder = version !== formatVersion && (bytes !== undefined || (await hasData(disk)));
  let format = versionIn(await disk.read(migratingFile));
  if (format === undefined && (isOlder || (await hasFirstFormatFiles(disk)))) {
    format = version ?? 1;
    await disk.writeAtomic(migratingFile, encodeText(`${format}\n`));
  }
  if (version !== formatVersion) await disk.writeAtomic(versionFile, encodeText(`${formatVersion}\n`));
  if (format !== undefined) await (await loadMigrations(clock)).migrateFiles({ disk, format, clock, log });
}

/** Migrates the objects, which ends what upgradeFolder has begun. Call it before an API server starts. */
export async function upgradeStore(store: Store, encryption: Encryption, options: HostOptions): Promise<void> {
  const { world, persistent, log } = options;
  const isBegun = persistent && (await world.disk.read(migratingFile)) !== undefined;
  // No version of this folder tells who has written to an etcd of other processes.
  if (!isBegun && !isSharedStore(store) && !(await ranWithoutFormatCheck(store))) return;
  const isDone = await (await loadMigrations(world.clock)).migrateStore(store, encryption, log);
  if (isBegun && isDone) await world.disk.remove(migratingFile);
}

function loadMigrations(clock: HostOptions['world']['clock']) {
  const loading = import('./migrations/migrate.ts');
  clock.holdFor?.(loading);
  return loading;
}

async function hasData(disk: Disk): Promise<boolean> {
  return (await disk.list(storeFolder)).length > 0 || (await disk.read(portFile)) !== undefined;
}

function versionIn(bytes: Uint8Array | undefined): number | undefined {
  const text = bytes === undefined ? '' : decodeText(bytes).trim();
  return /^[1-9]\d*$/.test(text) ? Number(text) : undefined;
}
