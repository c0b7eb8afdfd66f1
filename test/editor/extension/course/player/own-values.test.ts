import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { findOwnValues, readScriptsWith } from '../../../../../src/editor/extension/course/player/own-values.ts';
import { noProgress } from '../../../../../src/editor/lessons/index.ts';

it('keeps a word that has passed its step, but no value of the old lab and none that does not fit', async () => {
  const lesson = await readLessonAt('etcd-keys', 'en');
  const target = { stepId: 'recap', isShown: false };
  const kept = (values: Record<string, string>, doneSteps = lesson.steps.map(({ id }) => id)) =>
    findOwnValues(lesson, path.join(lessonsFolder, lesson.id), { ...noProgress, values, doneSteps }, target);
  expect(kept({ bread: 'rye', lease: '0123456789abcdef' })).toEqual({ bread: 'rye' });
  expect(kept({ bread: 'rye' }, [])).toEqual({});
  expect(kept({ bread: 'a; b' })).toEqual({});
});

it('gives the script another value if the learner’s rules its own out', async () => {
  const lesson = await readLessonAt('configuration', 'en');
  const [first] = lesson.steps.flatMap(({ asks }) => asks);
  const scripts = readScriptsWith({ [first?.id ?? '']: 'red' }, lesson, path.join(lessonsFolder, lesson.id));
  expect(scripts.flatMap(({ values }) => [...values.values()]).slice(0, 2)).toEqual(['red', 'blue']);
});
