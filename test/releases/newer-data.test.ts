import { mkdir, mkdtemp, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { NewerLabError } from '../../src/editor/extension/runtime/cluster-process.ts';
import { openOrSalvageLab } from '../../src/editor/extension/cluster/lab/salvage-lab.ts';
import { formatProgressFile, NewerLessonError, parseProgressFile, readLesson } from '../../src/editor/lessons/index.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildParts } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const home = temporaryFolder();
await buildParts(['cli', 'yaml', 're2js'], path.join(home, 'dist'));
const program = { cliPath: path.join(home, 'dist', 'cli.js') };

async function labWith(file: string, text: string): Promise<string> {
  const lab = await mkdtemp(path.join(home, 'lab-'));
  await mkdir(path.dirname(path.join(lab, file)), { recursive: true });
  await writeFile(path.join(lab, file), text);
  return lab;
}

/** The folder and all in it, each with the time of its last change. */
async function changeTimes(lab: string) {
  const names = ['', ...(await readdir(lab, { recursive: true }))];
  return Promise.all(names.map(async (name) => [name, (await stat(path.join(lab, name))).mtimeMs]));
}

describe('a data folder', { timeout: 60_000 }, () => {
  it.each([
    ['format-version', [], 4],
    ['format-version', ['--salvage'], 4],
    ['etcd/log-0000000000000001.v3', ['--salvage'], 2],
  ])('with a later format in %s is refused and stays unchanged, with the flags %j', async (file, flags, known) => {
    const lab = await labWith(file, '5\n');
    const before = await changeTimes(lab);
    await expect(spawnLab(program, home, ['--data-dir', lab, ...flags])).rejects.toThrow(
      new Error(
        `drydock up ended with 1: The cluster's data was made by a newer Drydock, nothing was changed. It has format ${known + 1}, and this Drydock reads up to format ${known}. Update Drydock, or choose another folder with --data-dir\n`,
      ),
    );
    expect(await changeTimes(lab)).toEqual(before);
  });

  it('with a later format is not offered for recovery in VS Code', async () => {
    const dataDir = await labWith('format-version', '10\n');
    const places = { cliPath: program.cliPath, dataDir, kubeconfigPath: path.join(dataDir, 'kubeconfig') };
    const opening = openOrSalvageLab(
      { ...places, nodes: 1, unknownImages: 'error', onLog: () => undefined },
      () => undefined,
      () => Promise.reject(new Error('the user was asked')),
    );
    await expect(opening).rejects.toBeInstanceOf(NewerLabError);
    expect(await readdir(dataDir)).toEqual(['format-version']);
  });

  it('whose version is no number is damaged, and --salvage writes it anew', async () => {
    const lab = await labWith('format-version', '"\n');
    await expect(spawnLab(program, home, ['--data-dir', lab])).rejects.toThrow(
      "The cluster's data is damaged: the file format-version must hold a number.",
    );
    await (await spawnLab(program, home, ['--data-dir', lab, '--nodes=1', '--salvage'])).stop();
    expect(await readFile(path.join(lab, 'format-version'), 'utf8')).toBe('4\n');
  });
});

describe('exported progress', () => {
  it('states its format', () =>
    expect(JSON.parse(formatProgressFile(new Map()))).toEqual({
      kind: 'DrydockProgress',
      formatVersion: 2,
      lessons: {},
    }));

  it.each([
    ['"formatVersion": 3', 'newer'],
    ['"formatVersion": "x", "lessons": {}', 'damaged'],
    ['"lessons": {}', 'progress'],
  ])('with %s is read as %s', (fields, expected) =>
    expect(parseProgressFile(`{ "kind": "DrydockProgress", ${fields} }`).type).toBe(expected),
  );
});

describe('lesson.yaml', () => {
  const readWith = (lines: string) => {
    const structure = `id: a\n${lines}\nminutes: 5\nsteps: [{ id: end, type: recap }]`;
    const read = async (file: string) => (file === 'en.md' ? '# Title\n\n## end: End\n' : structure);
    return readLesson({ name: 'a', paths: ['lesson.yaml', 'en.md'], read }, 'en');
  };

  it('may state its format', async () => expect(await readWith('formatVersion: 1')).toEqual(await readWith('')));

  it('of a later format is refused for that, not for its new fields', async () => {
    const reading = readWith('video: a.mp4\nformatVersion: 2');
    await expect(reading).rejects.toBeInstanceOf(NewerLessonError);
    await expect(reading).rejects.toThrow(
      'lesson.yaml, line 3: this lesson was made by a newer Drydock, nothing was changed. It has format 2, and this Drydock reads up to format 1. Update Drydock',
    );
  });

  it.each(['0', '1.5', 'two', 'null'])('has no format %s', (value) =>
    expect(readWith(`formatVersion: ${value}`)).rejects.toThrow(
      'lesson.yaml, line 2: formatVersion has to be a whole number, such as 1',
    ),
  );
});
