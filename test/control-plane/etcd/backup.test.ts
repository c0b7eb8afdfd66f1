// @module-tag cpu-bound
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import {
  BackupError,
  hasChecksum,
  readBackup,
  statusOfBackup,
  verifyChecksum,
  withoutChecksum,
  writeBackup,
} from '../../../src/control-plane/etcd/backup/index.ts';
import { fileOf, noPause, plain, sampleContents } from './backup-samples.ts';

/** Saved from etcd 3.4.23 by test/long/backup.test.ts, with what etcd and etcdctl said about it. */
const real = gunzipSync(readFileSync(new URL('testdata/real-snapshot.db.gz', import.meta.url)));
const said = JSON.parse(
  gunzipSync(readFileSync(new URL('testdata/real-snapshot.json.gz', import.meta.url))).toString(),
);

describe('a snapshot file', () => {
  it.each([0, 1, 9, 3000])('gives back the %i keys that were written, with their leases', async (count) => {
    const contents = sampleContents(count);
    expect(plain(await readBackup(await fileOf(contents), noPause))).toEqual(plain(contents));
  });

  it('is written in small chunks with pauses between them, and knows its length before', async () => {
    let pauses = 0;
    const file = await writeBackup(sampleContents(3000), async () => void pauses++);
    const lengths: number[] = [];
    for await (const chunk of file.chunks) lengths.push(chunk.length);
    expect(lengths.reduce((sum, length) => sum + length)).toBe(file.lengthBytes);
    expect(Math.max(...lengths)).toBeLessThan(200_000);
    expect(pauses).toBeGreaterThan(file.lengthBytes / 100_000);
  });

  it("of a real etcd has the keys that etcd served, and etcdctl's figures", async () => {
    expect(statusOfBackup(real)).toEqual(said.status);
    const { revision, items, leases } = plain(await readBackup(real, noPause));
    expect(revision).toBe(said.revision);
    expect(items.map(({ lease, ...item }) => item)).toEqual(said.items);
    expect(leases).toEqual([{ id: items.find((item) => item.key === 'leased')?.lease, ttlSeconds: 600 }]);
  });

  it('is refused if one bit is wrong, if it is cut off, or if it is something else', async () => {
    const flipped = Uint8Array.from(real, (byte, at) => (at === 20_000 ? byte ^ 1 : byte));
    expect([hasChecksum(flipped), hasChecksum(withoutChecksum(flipped))]).toEqual([true, false]);
    const cause = expect.stringMatching(/^expected sha256 \[[\d ]+\], got \[[\d ]+\]$/);
    await expect(verifyChecksum(flipped, noPause)).rejects.toMatchObject({ cause });
    await expect(readBackup(flipped, noPause)).rejects.toThrow('the snapshot is damaged: its checksum is wrong');
    await expect(readBackup(real.subarray(0, 16384), noPause)).rejects.toThrow(
      /damaged: it has 16384 bytes, but should/,
    );
    for (const other of [new Uint8Array(0), new Uint8Array(20_000).fill(65)])
      await expect(readBackup(other, noPause)).rejects.toThrow('this file is not a snapshot of etcd');
  });

  it('is refused if a branch leads to itself', async () => {
    const file = Buffer.from(withoutChecksum(await fileOf(sampleContents(200))));
    const branch = Array.from({ length: file.length / 4096 }).findIndex((_, id) => file[id * 4096 + 8] === 1);
    file.writeUInt32LE(branch, branch * 4096 + 24);
    await expect(readBackup(file, noPause)).rejects.toThrow(`page ${branch} is used twice`);
  });

  it('gives no other error than BackupError, whichever byte at the start of a page is wrong', async () => {
    const file = Buffer.from(withoutChecksum(await fileOf(sampleContents(5))));
    let refused = 0;
    for (let at = 0; at < file.length; at += at % 4096 === 159 ? 4096 - 159 : 1) {
      file[at] = (file[at] as number) ^ 0xff;
      await readBackup(file, noPause).catch((error) => {
        if (!(error instanceof BackupError)) throw error;
        refused++;
      });
      file[at] = (file[at] as number) ^ 0xff;
    }
    expect(refused).toBeGreaterThan(200);
  });
});
