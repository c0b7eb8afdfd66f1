import type nodeFs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { codeOf } from '../../../src/base/index.ts';
import { nameBytes } from '../../../src/platform/browser/files/file-tree.ts';
import { tabFiles } from '../../../src/platform/browser/files/tab-files.ts';
import * as promises from '../../../src/platform/browser/node/fs-promises.ts';
import * as tabFs from '../../../src/platform/browser/node/fs.ts';

const fs = tabFs as unknown as typeof nodeFs;
const oldText = 'o'.repeat(566);

/** Each replaces the file `target` with the text, which is also in the file `source`. */
const writers = {
  writeFileSync: async (target: string, text: string) => fs.writeFileSync(target, text),
  writeFile: (target: string, text: string) => promises.writeFile(target, text, { flush: true }),
  copyFile: (target: string, _: string, source: string) => promises.copyFile(source, target),
  cp: (target: string, _: string, source: string) => promises.cp(source, target),
};

/** Resolves with the code of the error, if the write fails with only so much room. */
async function withRoom(roomBytes: number, write: () => Promise<void>) {
  const { bytesMax } = tabFiles;
  tabFiles.bytesMax = tabFiles.usedBytes + roomBytes;
  try {
    return await write().catch(codeOf);
  } finally {
    tabFiles.bytesMax = bytesMax;
  }
}

describe.each(Object.entries(writers))('%s in a tab that is nearly full', (_, write) => {
  it.each([
    ['a longer text', oldText, 700],
    ['a shorter text', oldText, 400],
    ['a new file', undefined, 700],
  ])('stores all of %s, or changes nothing', async (_, before, length) => {
    const text = 'n'.repeat(length);
    const codes = new Set<unknown>();
    for (let roomBytes = 0; roomBytes <= nameBytes + 2 * length; roomBytes += 101) {
      for (const room of [roomBytes, nameBytes + 2 * length]) {
        const folder = fs.mkdtempSync('/tmp/test-');
        const [source, target] = [`${folder}/source`, `${folder}/target`];
        fs.writeFileSync(source, text);
        if (before !== undefined) fs.writeFileSync(target, before);

        const code = await withRoom(room, () => write(target, text, source));
        codes.add(code);
        const expected = code === undefined ? text : before;
        expect(fs.existsSync(target) ? fs.readFileSync(target, 'utf8') : undefined, `${room} bytes`).toBe(expected);
        expect(fs.readdirSync(folder)).toHaveLength(expected === undefined ? 1 : 2);
        fs.rmSync(folder, { recursive: true });
      }
    }
    expect(codes).toContain(undefined);
    expect([...codes].filter((code) => code !== undefined && code !== 'ENOSPC')).toEqual([]);
    if (length > oldText.length) expect(codes).toContain('ENOSPC');
  });
});

it('saves a shorter text in a full tab, so that the learner can make room', async () => {
  const target = `${fs.mkdtempSync('/tmp/test-')}/target`;
  fs.writeFileSync(target, oldText);
  expect(await withRoom(0, async () => fs.writeFileSync(target, oldText.slice(1)))).toBeUndefined();
  expect(fs.readFileSync(target, 'utf8')).toBe(oldText.slice(1));
});
