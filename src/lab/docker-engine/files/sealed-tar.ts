import { createHash } from 'node:crypto';
import { concatBytes, decodeText, tarEnd, tarFlags, writeTarHeader } from '../../../base/index.ts';
import type { Pause } from '../engine-options.ts';
import { digestOf } from './blobs.ts';
import { slicesOf } from './file-tree.ts';

/*
 * tar has no checksum for the contents of files. So a seal follows the archive: one more entry, whose name has the
 * checksum of all before it. It is a named pipe, which readTar skips, also in older versions of the lab.
 */

const sealPrefix = 'drydock-seal-';
/** Its header, and the two blocks that end an archive. */
const sealBytes = 3 * 512;

/** Passes an archive on, and adds its seal. */
export async function* sealed(archive: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  for await (const chunk of archive) {
    hash.update(chunk);
    yield chunk;
  }
  const name = `${sealPrefix}sha256:${hash.digest('hex')}`;
  const seal = { name, flag: tarFlags.namedPipe, sizeBytes: 0, mode: 0o644, modifiedMs: 0, target: '' };
  yield concatBytes([writeTarHeader(seal, 'layer'), tarEnd]);
}

/** True if an archive has changed since it was sealed. One of an older version has no seal, and passes. */
export async function isSealBroken(bytes: Uint8Array, pause: Pause): Promise<boolean> {
  const [name = ''] = decodeText(bytes.subarray(-sealBytes).subarray(0, 100)).split('\0');
  if (!name.startsWith(`${sealPrefix}sha256:`)) return false;
  return name !== sealPrefix + (await digestOf(slicesOf(bytes.subarray(0, -sealBytes)), pause));
}
