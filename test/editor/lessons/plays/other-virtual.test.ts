// @module-tag virtual-time
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { playLesson } from '../../../../scripts/lesson/play-lesson.ts';
import { root } from '../../../../scripts/root.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { playLessons } from './play-lessons.ts';

const program = await playLessons('other', 'virtual');

const template = path.join(root, 'media', 'my-lesson');

it('plays the template of a teacher’s lesson', () => playLesson(template, { program }));

it('plays a teacher’s lesson with other kinds of checks', () =>
  playLesson(path.join(import.meta.dirname, '..', 'testdata', 'checks'), { program }));

it.each([
  ['ready: 3', 'ready: 1', 'step scale: the step passes before the learner does anything'],
  ['scale deployment', 'scael deployment', 'step scale: "kubectl scael deployment/web --replicas=3" fails'],
  [
    '  - id: scale\n',
    '  - id: scale\n    problems: []\n    about: pods/nobody\n',
    'step scale: the view apps does not draw what the step is about',
  ],
])('says what is wrong with a teacher’s lesson in which "%s" is "%s"', async (from, to, report) => {
  const home = temporaryFolder();
  const folder = path.join(home, 'my-lesson');
  cpSync(template, folder, { recursive: true });
  const file = path.join(folder, 'lesson.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  await expect(playLesson(folder, { program })).rejects.toThrow(`${report}\n`);
});
