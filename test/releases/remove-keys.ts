import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { decodeFrames } from '../../src/nodes/containers/disks/frames.ts';
import { crc32, sha256 } from '../../src/platform/index.ts';

/** Takes the private keys out of a stopped lab's data folder. Its next start makes new ones. */
export function removeKeys(folder: string): void {
  for (const name of ['pki', 'volumes/node-secrets']) rmSync(path.join(folder, name), { recursive: true, force: true });
  for (const name of globSync('volumes/node-*.journal', { cwd: folder })) {
    const file = path.join(folder, name);
    writeFileSync(file, withBlankKeys(readFileSync(file)));
  }
}

/**
 * Overwrites the key files of a node's disk in place, so the layout stays the release's own. Their digests follow: the
 * node then takes them for its unchanged files, and renews them.
 */
function withBlankKeys(journal: Buffer): Buffer {
  const frames = [...decodeFrames(journal)];
  const digestOf = (bytes: Uint8Array): string => sha256(bytes).slice(0, 24);
  for (const record of frames.flatMap(({ records }) => records)) {
    if (!('bytes' in record) || !Buffer.from(record.bytes).includes('PRIVATE KEY')) continue;
    const [before, after] = [digestOf(record.bytes), digestOf(record.bytes.fill(0x20))];
    while (journal.includes(before)) journal.write(after, journal.indexOf(before));
  }
  let start = 0;
  for (const { end } of frames) {
    journal.writeUInt32BE(crc32(journal.subarray(start + 4, end)) >>> 0, start);
    start = end;
  }
  return journal;
}
