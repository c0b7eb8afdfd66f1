import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { findGit } from '../../src/platform/real/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const folders = (process.env['PATH'] ?? '').split(path.delimiter);

async function isFound(on: readonly string[]): Promise<boolean> {
  const environment = { PATH: on.join(path.delimiter), SystemRoot: process.env['SystemRoot'] };
  return (await findGit({ environment, variables: {}, outputBytesMax: 1024 })) !== undefined;
}

describe('finding git', () => {
  it('passes over a folder that is called like the program', async () => {
    const first = temporaryFolder();
    for (const name of ['git', 'git.exe']) mkdirSync(path.join(first, name));
    expect([await isFound([first]), await isFound([first, ...folders])]).toEqual([false, true]);
  });

  it('looks into folders that are written in quotes', async () => {
    expect(await isFound(folders.map((folder) => `"${folder}"`))).toBe(true);
  });

  it('never looks into a folder that depends on the working folder', async () => {
    const relative = folders.map((folder) => path.relative('.', folder)).filter((folder) => !path.isAbsolute(folder));
    expect(await isFound(['', '.', ...relative])).toBe(false);
  });
});
