import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { concatBytes, createTarReader, encodeBase64, encodeText, tarEnd, writeEntry } from '../../src/base/index.ts';
import { copyOf, emptyTree } from '../../src/lab/docker-engine/files/file-tree.ts';
import { readTar } from '../../src/lab/docker-engine/files/tar-archive.ts';
import { readArchive } from '../../src/tools/helm/chart/archive.ts';
import { createSimulatedLab } from '../nodes/containers/lab.ts';

const file = (name: string) =>
  writeEntry({ name, type: 'file', mode: 0o644, modifiedMs: 0, data: encodeText('x'.repeat(700)) });
/** The second entry starts at 1536 with a long name. Its header starts at 2560, and its data at 3072. */
const archive = concatBytes([file('web/a'), file(`web/${'b'.repeat(120)}`), tarEnd]);
const cuts = {
  'in the first header': 400,
  'after a header': 512,
  'in a later header': 1536 + 400,
  'in a long name': 2048 + 50,
  'after a long name': 2560,
  'after a block of data': 3072 + 512,
  'in the last block of data': 3072 + 600,
};

/** Each one rejects if it does not take the archive. */
const readers: Record<string, (bytes: Uint8Array) => Promise<unknown>> = {
  async 'kubectl cp and docker cp'(bytes) {
    const reader = createTarReader(async () => undefined);
    await reader.write(bytes);
    reader.end();
  },
  helm: async (bytes) => readArchive(gzipSync(bytes), { gunzip: (zipped: Uint8Array) => gunzipSync(zipped) } as never),
  "Docker's engine": (bytes) => readTar([bytes], copyOf(emptyTree), async () => undefined),
  async 'tar in a container'(bytes) {
    const lab = createSimulatedLab();
    const { id } = await lab.run({ image: 'alpine', command: ['sleep', '999'] });
    const { stderr } = await lab.exec(id, ['sh', '-c', `echo ${encodeBase64(bytes)} | base64 -d | tar x -C /tmp`]);
    if (stderr !== '') throw new Error(stderr);
  },
};

for (const [name, read] of Object.entries(readers)) {
  it.each(Object.entries(cuts))(`${name}: an archive that ends %s is refused`, async (_, lengthBytes) => {
    await expect(read(archive.subarray(0, lengthBytes))).rejects.toThrow(/unexpected EOF|invalid tar header/i);
  });

  it(`${name}: a whole archive is taken, also without the zeros at its end, as by Go and GNU tar`, async () => {
    await read(archive);
    await read(archive.subarray(0, -tarEnd.length));
  });
}

it("Docker's engine takes an archive whose last file is whole but not padded, as docker sends it", async () => {
  const files = copyOf(emptyTree);
  await readTar([archive.subarray(0, 3072 + 700)], files, async () => undefined);
  expect(files.list('/web')).toEqual(['a', 'b'.repeat(120)]);
});
