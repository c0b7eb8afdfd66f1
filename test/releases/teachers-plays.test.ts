// @module-tag isolated
/** Plays teachers' lessons that 0.5 or 0.6 accepted, as `lesson check` and as a replay do. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { replayIn, withLessonLab, withLessonWindow } from '../../scripts/lesson/replay.ts';
import { isWindows } from '../support/portable.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();

/** A lesson `nine` whose step applies files/app.yaml. */
function writeLesson(checks: readonly object[], script: object = {}): string {
  const folder = path.join(temporaryFolder(), 'nine');
  const work = { id: 'work', type: 'do', commands: ['kubectl apply -f files/app.yaml'], checks };
  const structure = { id: 'nine', namespace: 'nine', steps: [work, { id: 'recap', type: 'recap' }] };
  const texts = checks.map((_, index) => `- check c${index}: Done\n`).join('');
  const files = {
    'lesson.yaml': JSON.stringify(structure),
    'learner.yaml': JSON.stringify({ work: script }),
    'en.md': `# Nine\n\nWeek nine.\n\n## work: Work\n\nDo it.\n\n${texts}\n## recap: Recap\n\nSay it.\n\n- compare: So.\n`,
    'files/app.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\ndata: {mode: test}\n',
  };
  mkdirSync(path.join(folder, 'files'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
  return folder;
}

const isLive = { id: 'c0', object: 'configmaps/app', equals: { 'data.mode': 'live' } };
const edit = { file: 'files/app.yaml', replace: 'test', with: 'live' };
const selects = (value: string) => ({ id: 'c1', after: 'c0', object: `namespaces -l lab.drydock.dev/lesson=${value}` });

it("passes a lesson of 0.5 with warnings, whose check selects the namespace by the lesson's name", async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const first = [
    { file: '../kept.yaml', from: 'files/app.yaml' },
    { file: '../kept.yaml', replace: 'mode', with: 'kept' },
    { ...edit, run: 'false' },
  ];
  await playLesson(writeLesson([isLive, selects('nine')], { wrong: [{ do: [edit], meets: 'c0' }], first }), {
    program,
  });
  expect(log.mock.calls.flat()).toEqual(
    [
      `"../kept.yaml" is outside the lesson's folder, so a replay does not write it`,
      `"../kept.yaml" is outside the lesson's folder, so a replay does not write it`,
      'write file and run as separate actions. Only file is played',
      'files/app.yaml has no "test" to replace',
    ].map((problem) => `  ⚠ nine: learner.yaml, line 1: ${problem}`),
  );
});

it("passes a lesson of 0.6, whose check selects the namespace by the lesson's id", () =>
  playLesson(writeLesson([isLive, selects('teacher.nine')], { first: [edit] }), { program }));

it.each([
  ['labels: {lab.drydock.dev/lesson: teacher.nine}', 'teacher.nine'],
  ['- key: lab.drydock.dev/lesson\n  operator: In\n  values: ["teacher.nine"]', 'teacher.nine'],
  ['equals: {metadata.labels.lab\\.drydock\\.dev/lesson: teacher.nine}', 'teacher.nine'],
  ['lab.drydock.dev/lesson: nine # not teacher.nine', undefined],
  ['lab.drydock.dev/lesson: teacher.nineteen', undefined],
  ['host: teacher.nine', undefined],
])('finds the label that a manifest expects: %j', async (text, label) => {
  const folder = writeLesson([isLive]);
  writeFileSync(path.join(folder, 'files', 'policy.yaml'), text);
  expect((await readLessonAt(folder, 'en')).namespaceLabel).toBe(label);
});

it('writes no file outside the lesson in a replay, also through a link', async () => {
  const links = isWindows ? {} : { link: 'mine.txt', dangling: 'new.txt', folder: '.' };
  const throughLinks = isWindows ? [] : ['link', 'dangling', 'folder/mine.txt', 'folder/new.txt'];
  const writes = ['../mine.txt', 'files/../../new.txt', ...throughLinks].map((file) => ({ file, text: 'harm' }));
  await withLessonWindow(writeLesson([isLive], { first: [...writes, edit] }), { program }, async (window) => {
    const outside = path.dirname(window.folder);
    writeFileSync(path.join(outside, 'mine.txt'), 'mine');
    for (const [name, target] of Object.entries(links))
      symlinkSync(path.join(outside, target), path.join(window.folder, name));
    const { doneSteps } = await withLessonLab(window, (lab) => replayIn(lab, window, {}));
    expect(doneSteps).toEqual(['work']);
    expect(readdirSync(outside).sort()).toEqual(['mine.txt', 'nine']);
    expect(readFileSync(path.join(outside, 'mine.txt'), 'utf8')).toBe('mine');
  });
});
