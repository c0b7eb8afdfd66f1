import { decodeText, encodeText } from '../../base/index.ts';
import { newestFormatOf, StoreError } from '../../control-plane/etcd/index.ts';
import type { Disk } from '../../platform/index.ts';
import { storeFolder } from './control-planes/index.ts';

/**
 * The format of everything in a lab's folder. Raise it with each change that an earlier release would misread, such as
 * a new kind of record, other keys, or another major version of PostgreSQL.
 */
const formatVersion = 2;
const versionFile = 'format-version';

/** The lab's folder has a format that this Drydock does not know. */
export class NewerDataError extends Error {
  constructor(version: number) {
    super(
      `The cluster's data was made by a newer Drydock, nothing was changed. It has format ${version}, and this Drydock reads up to format ${formatVersion}. Update Drydock, or choose another folder with --data-dir`,
    );
  }
}

/** Rejects with NewerDataError if a newer Drydock has used the lab's folder. Only reads. */
export async function refuseNewerData(disk: Disk): Promise<void> {
  const version = Math.max(versionIn(await disk.read(versionFile)) ?? 0, newestFormatOf(await disk.list(storeFolder)));
  if (version > formatVersion) throw new NewerDataError(version);
}

/**
 * Writes the format's version into a lab's folder, which the caller has locked and checked with refuseNewerData. If the
 * file is there and holds no version, rejects with StoreError corrupt, unless `salvage` is true.
 */
export async function noteFormatVersion(disk: Disk, salvage: boolean): Promise<void> {
  const bytes = await disk.read(versionFile);
  const version = versionIn(bytes);
  if (bytes !== undefined && version === undefined && !salvage)
    throw new StoreError('corrupt', `the file ${versionFile} must hold a number`);
  if (version !== formatVersion) await disk.writeAtomic(versionFile, encodeText(`${formatVersion}\n`));
}

function versionIn(bytes: Uint8Array | undefined): number | undefined {
  const text = bytes === undefined ? '' : decodeText(bytes).trim();
  return /^[1-9]\d*$/.test(text) ? Number(text) : undefined;
}
