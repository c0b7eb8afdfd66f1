import { concatBytes, encodeText } from '../../../src/base/index.ts';
import { writeBackup } from '../../../src/control-plane/etcd/backup/index.ts';
import type { Contents } from '../../../src/control-plane/etcd/index.ts';

export const noPause = async () => {};

/** Keys that share revisions, long values, a long key, bytes that are no text, and a revision above every key's. */
export function sampleContents(count: number): Contents {
  const items = Array.from({ length: count }, (_, index) => {
    const bytes = encodeText(`value ${index} `.repeat(index % 97 === 7 ? 2000 : index % 20));
    const modRevision = 2 + ((index * 7) % Math.ceil(count / 3));
    return {
      key: `/k/${String(index).padStart(6, '0')}${index === 5 ? '\xff\x00'.repeat(3000) : ''}`,
      value: { object: undefined, bytes: () => bytes },
      createRevision: 2,
      modRevision,
      version: modRevision === 2 ? 1 : 2,
      ...(index === 3 ? { lease: 0x7000_0000_0000_0001n } : {}),
    };
  });
  const leases = [0x7000_0000_0000_0001n, -5n].map((id) => ({ id, ttlSeconds: 600 }));
  return { revision: count + 10, items, leases };
}

export async function fileOf(contents: Contents): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const chunk of (await writeBackup(contents, noPause)).chunks) parts.push(chunk);
  return concatBytes(parts);
}

/** Contents as data that can be compared. */
export const plain = (contents: Contents) => ({
  ...contents,
  items: contents.items.map((item) => ({ ...item, value: Buffer.from(item.value.bytes()).toString('latin1') })),
});
