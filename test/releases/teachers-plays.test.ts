// @module-tag virtual-time
/** Plays teachers' lessons as `lesson check` and as a replay do. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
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
const byName = { id: 'c1', after: 'c0', object: 'namespaces -l lab.drydock.dev/lesson=nine' };

it("passes a lesson whose check selects the namespace by the lesson's name", () =>
  playLesson(writeLesson([isLive, byName], { first: [edit] }), { program }));

it('writes no file outside the lesson through a link in a replay', async () => {
  const links = isWindows ? {} : { link: 'mine.txt', dangling: 'new.txt', folder: '.' };
  const throughLinks = isWindows ? [] : ['link', 'dangling', 'folder/mine.txt', 'folder/new.txt'];
  const writes = throughLinks.map((file) => ({ file, text: 'harm' }));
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
