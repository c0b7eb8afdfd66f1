// @module-tag mocks-vscode
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { supplyFile } from '../../../../../src/editor/extension/course/project/project-files.ts';
import { FileGuard } from '../../../../../src/editor/extension/course/scene/file-guard.ts';
import { copyLessonFiles, lessonKubeconfig } from '../../../../../src/editor/extension/course/scene/lesson-files.ts';
import { makeLessonRepository } from '../../../../../src/editor/extension/course/scene/lesson-repository.ts';
import { placeFiles, planFolder } from '../../../../../src/editor/extension/course/transfer/place-files.ts';
import { noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';
import { openFileState } from '../../../../../src/editor/web/files/file-state.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';
import { saveLabEntries } from '../../../../../src/tools/shared/node/lab-kubeconfig.ts';
import { canLimitFileSize, withFileSizeLimit } from '../../../../support/failing-writes.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => ({ l10n: { t: (text: string) => text } }));

const lesson = await readLessonAt('ingress', 'en');
const source = path.join(lessonsFolder, 'ingress');
const file = 'files/api.yaml';
const shipped = readFileSync(path.join(source, file), 'utf8');
const mine = `${shipped}# mine\n`;
const kubeconfigOf = (name: string): string =>
  JSON.stringify({
    clusters: [{ name, cluster: { server: 'https://127.0.0.1:1' } }],
    users: [{ name, user: { token: name } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  });

/** Each fills an empty folder, and resolves with the write that may fail. */
const writers: Readonly<Record<string, (folder: string) => Promise<() => Promise<unknown>>>> = {
  async 'Retry, which backs the lesson’s files up'(folder) {
    await copyWithOwnText(folder, mine);
    return () => copyLessonFiles(source, folder, true);
  },
  async 'the checkpoint of a step'(folder) {
    await copyWithOwnText(folder, mine);
    await review(folder, 'host');
    return () => review(folder, 'path');
  },
  async 'the restore of a ruined file'(folder) {
    await copyWithOwnText(folder, 'oops');
    const guard = await review(folder, 'port');
    return () => guard.restore(file, 'an unsaved text');
  },
  'an import of files': prepareImport,
  async 'a supplied manifest of the project'(folder) {
    writeFileSync(path.join(folder, 'web.yaml'), '');
    return () => supplyFile(path.join(folder, 'web.yaml'), shipped);
  },
  async 'a lesson’s repository'(folder) {
    writeFileSync(path.join(folder, 'application.yaml'), `${mine}repoURL: /path/of/this/folder\n`);
    return () => makeLessonRepository(folder);
  },
  async 'a tab’s progress'(folder) {
    const state = openFileState(path.join(folder, 'state.json'));
    await state.update('note', 'old');
    return async () => state.update('note', mine);
  },
  async 'the lab’s entries in a kubeconfig'(folder) {
    writeFileSync(path.join(folder, 'config'), `# mine\n${kubeconfigOf('work')}`);
    return () => saveLabEntries(path.join(folder, 'config'), kubeconfigOf('drydock'));
  },
  async 'a lesson’s kubeconfig'(folder) {
    writeFileSync(path.join(folder, 'config'), kubeconfigOf('drydock'));
    return () => lessonKubeconfig(folder, 'shop', path.join(folder, 'config'));
  },
};

const limitsBytes = [0, 1, ...Array.from({ length: 15 }, (_, power) => 3 * 2 ** power)];

it.for(Object.entries(writers))('%s leaves whole files on a full disk', async ([, prepare], { skip }) => {
  if (!canLimitFileSize()) skip('there is no prlimit');
  const written = await attempt(prepare, Number.MAX_SAFE_INTEGER);
  expect(written.hasSucceeded).toBe(true);
  const whole = [...written.before.values(), ...written.after.values()];

  let cutCount = 0;
  for (const limitBytes of limitsBytes) {
    const { before, after } = await attempt(prepare, limitBytes);
    if ([...after.values()].sort().join() !== [...written.after.values()].sort().join()) cutCount++;
    for (const [name, text] of after) expect(whole, `${name} with ${limitBytes} bytes`).toContain(text);
    // An old text may go only where the whole write replaces it. A file as the lesson ships it is copied again.
    for (const [name, text] of [...before].filter(([name, text]) => text !== readOriginal(name))) {
      const isReplaced = after.has(name) && ![...written.after.values()].includes(text);
      expect(isReplaced || [...after.values()].includes(text), `${name} with ${limitBytes} bytes`).toBe(true);
    }
  }
  expect(cutCount).toBeGreaterThan(0);
});

it('an import that fails leaves the learner’s file in its place', async ({ skip }) => {
  if (!canLimitFileSize()) skip('there is no prlimit');
  const { before, hasSucceeded, after } = await attempt(prepareImport, 10);
  expect([hasSucceeded, after]).toEqual([false, before]);
});

async function prepareImport(folder: string): Promise<() => Promise<unknown>> {
  await copyWithOwnText(folder, mine);
  const content = Buffer.from(`${mine}# imported\n`);
  const backups = path.join(folder, 'drydock-backup');
  const own = { name: 'own', kind: 'lesson', path: folder, label: '', backups, sources: [source] } as const;
  const files = ['files/new.yaml', file].map((name, index) => ({
    folder: 'own',
    path: name,
    content: index === 0 ? Buffer.from('new') : content,
  }));
  return async () => placeFiles([await planFolder(own, files)]);
}

async function attempt(prepare: (typeof writers)[string], limitBytes: number) {
  const folder = temporaryFolder();
  const write = await prepare(folder);
  const before = readAll(folder);
  const hasSucceeded = await withFileSizeLimit(limitBytes, write);
  return { before, hasSucceeded, after: readAll(folder) };
}

/** The texts by their path, without the folder's own name. A `.tmp` file is never read, and the next write replaces it. */
function readAll(folder: string): ReadonlyMap<string, string> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.tmp'))
    .map(({ parentPath, name }) => path.join(parentPath, name));
  return new Map(files.map((one) => [path.relative(folder, one), readFileSync(one, 'utf8').replaceAll(folder, '')]));
}

const readOriginal = (name: string): string | undefined =>
  existsSync(path.join(source, name)) ? readFileSync(path.join(source, name), 'utf8') : undefined;

async function copyWithOwnText(folder: string, text: string): Promise<void> {
  await copyLessonFiles(source, folder, false);
  writeFileSync(path.join(folder, file), text);
}

async function review(folder: string, shownStep: string): Promise<FileGuard> {
  const state = stateWithoutCluster(lesson, { ...noProgress, shownStep });
  const window = { state: () => state, isUnsaved: () => false, onChange: () => undefined };
  const guard = new FileGuard({ clock: createSimulatedWorld(1).clock, source, folder, ...window });
  await guard.review(true);
  return guard;
}
