import { randomUUID } from 'node:crypto';
import { utimes } from 'node:fs/promises';
import path from 'node:path';
import { encodeText } from '../../base/index.ts';
import type { FileCache } from '../file-cache.ts';
import { sha256 } from './hashes.ts';
import { system } from './systems/index.ts';
import { mkdir, readdir, readFile, rm, stat, writeFile } from './systems/retrying-fs.ts';

/** Each file begins with the checksum of the rest. So it needs no flush, and no lock: a rename publishes it whole. */
const checksumLength = 64;
const unfinishedSuffix = '.tmp';
/** An unfinished file of this age is that of a killed process. */
const unfinishedMsMax = 10 * 60_000;

/** A cache with one file for each entry. A file's date tells when it was last used. */
export function createFileCache(folder: string, bytesMax: number): FileCache {
  const fileOf = (key: string): string => path.join(folder, sha256(encodeText(key)));
  return {
    async read(key) {
      const content = await readFile(fileOf(key)).catch(() => undefined);
      if (content === undefined) return undefined;
      const bytes = content.subarray(checksumLength);
      if (content.toString('latin1', 0, checksumLength) !== sha256(bytes)) return undefined;
      await utimes(fileOf(key), new Date(), new Date()).catch(() => undefined);
      return bytes;
    },
    async write(key, bytes) {
      const roomBytes = bytesMax - checksumLength - bytes.length;
      if (roomBytes < 0) return;
      const unfinished = path.join(folder, randomUUID() + unfinishedSuffix);
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 });
        await shrink(folder, roomBytes);
        await writeFile(unfinished, [encodeText(sha256(bytes)), bytes], { mode: 0o600 });
        await system.replaceFile(unfinished, fileOf(key));
      } catch {
        await rm(unfinished, { force: true }).catch(() => undefined); // a full or read-only disk only costs time
      }
    },
  };
}

async function shrink(folder: string, bytesMax: number): Promise<void> {
  const files: { readonly file: string; readonly size: number; readonly mtimeMs: number }[] = [];
  for (const name of await readdir(folder)) {
    const file = path.join(folder, name);
    const facts = await stat(file).catch(() => undefined); // another process may have removed it
    if (facts !== undefined) files.push({ file, size: facts.size, mtimeMs: facts.mtimeMs });
  }

  let keptBytes = 0;
  for (const { file, size, mtimeMs } of files.sort((a, b) => b.mtimeMs - a.mtimeMs)) {
    const isAbandoned = file.endsWith(unfinishedSuffix) && Date.now() - mtimeMs > unfinishedMsMax;
    if (!isAbandoned) keptBytes += size;
    if (isAbandoned || keptBytes > bytesMax) await rm(file, { recursive: true, force: true });
  }
}
