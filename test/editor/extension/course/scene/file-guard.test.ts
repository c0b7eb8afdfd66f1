import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { FileGuard } from '../../../../../src/editor/extension/course/scene/file-guard.ts';
import { copyLessonFiles } from '../../../../../src/editor/extension/course/scene/lesson-files.ts';
import { findFileDamage, noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const lesson = await readLessonAt('ingress', 'en');
const source = path.join(lessonsFolder, 'ingress');
const file = 'files/api.yaml';
const shipped = readFileSync(path.join(source, file), 'utf8');

async function open(shownStep: string, folder = temporaryFolder()) {
  await copyLessonFiles(source, folder, false);
  const { clock } = createSimulatedWorld(1);
  const editor = { isUnsaved: false };
  let state = stateWithoutCluster(lesson, { ...noProgress, shownStep });
  const pass = () => {
    state = stateWithoutCluster(lesson, { ...noProgress, shownStep, doneSteps: [shownStep] });
    return guard.review();
  };
  const window = { state: () => state, isUnsaved: () => editor.isUnsaved, onChange: () => undefined };
  const guard = new FileGuard({ clock, source, folder, ...window });
  onTestFinished(() => guard.dispose());
  await guard.review();
  const damageAfter = async (ms: number) => {
    await guard.review();
    await clock.advance(ms);
    await guard.review();
    return guard.damaged.map(({ damage }) => damage);
  };
  const save = (text: string) => writeFileSync(path.join(folder, file), text);
  return { guard, folder, editor, damageAfter, save, pass };
}

it.each([
  ['an edit', shipped, shipped.replaceAll('api', 'other'), undefined],
  ['a template', shipped, `${shipped}{{- if .Values.tls }}\n`, undefined],
  ['a manifest that is written from nothing', '# Write it here.\n', 'kind: [', undefined],
  ['an empty file', shipped, '', 'overwritten'],
  ['a pasted command', shipped, 'kubectl get pods', 'overwritten'],
  ['a syntax error', shipped, `${shipped}: [`, 'invalid'],
])('judges %s', (_, before, now, damage) => expect(findFileDamage(file, before, now)).toBe(damage));

it('is silent while the learner types, with and without auto-save', async () => {
  const { save, editor, damageAfter } = await open('port');
  for (const text of ['', 'api', 'apiVersion:']) {
    save(text);
    expect(await damageAfter(8000)).toEqual([]);
  }
  editor.isUnsaved = true;
  expect(await damageAfter(60_000)).toEqual([]);
  editor.isUnsaved = false;
  expect(await damageAfter(10_000)).toEqual(['overwritten']);
  save(shipped);
  expect(await damageAfter(0)).toEqual([]);
});

it.each(['path', 'port'])(
  'restores earlier work in the step %s, if the file was ruined before it opened',
  async (step) => {
    const { folder, save } = await open('host');
    save(`${shipped}# mine\n`);
    await open('path', folder);
    save('oops');

    const { guard } = await open(step, folder);
    await guard.review(true);
    await guard.restore(file);
    expect(readFileSync(path.join(folder, file), 'utf8')).toBe(`${shipped}# mine\n`);
    expect(readFileSync(path.join(folder, 'drydock-backup', '1', file), 'utf8')).toBe('oops');
  },
);

it('restores the work with which a step passed, and backs up the unsaved text', async () => {
  const { folder, save, pass } = await open('path');
  save(`${shipped}# mine\n`);
  await pass();
  save('oops');

  const { guard } = await open('port', folder);
  await guard.review(true);
  await guard.restore(file, 'typed');
  expect(readFileSync(path.join(folder, file), 'utf8')).toBe(`${shipped}# mine\n`);
  const backups = ['1', '2'].map((name) => readFileSync(path.join(folder, 'drydock-backup', name, file), 'utf8'));
  expect(backups).toEqual(['oops', 'typed']);
});

it('restores only a file that it has reported, also without its folder', async () => {
  const { guard, folder, damageAfter } = await open('port');
  rmSync(path.join(folder, 'files'), { recursive: true });
  expect(await damageAfter(1000)).toEqual(['missing']);
  for (const other of ['files/door.yaml', '../outside']) await guard.restore(other);
  expect(guard.restored).toBeUndefined();
  await guard.restore(file);
  expect(readFileSync(path.join(folder, file), 'utf8')).toBe(shipped);
});
