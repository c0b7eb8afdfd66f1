// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { readCourse, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { toLessonView } from '../../../../../src/editor/extension/course/panel/lesson-view.ts';
import { type LessonProgress, noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const course = readCourse('en');
const ids = ['docker-build', 'docker-build-python', 'docker-push', 'rbac', 'locked-out'];
const lessons = await Promise.all(ids.map((id) => readLessonAt(id, 'en')));
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id) ?? expect.fail(id);
const finished = (id: string) => ({ [id]: { doneSteps: lessonOf(id).steps.map((step) => step.id) } });

it.each<[string, string, Record<string, Partial<LessonProgress>>, string[]]>([
  ['locked-out', 'nothing is done', {}, ['rbac']],
  ['locked-out', 'rbac is only begun', { rbac: { doneSteps: ['guess'] } }, ['rbac']],
  ['locked-out', 'rbac is finished', finished('rbac'), []],
  ['locked-out', 'it is solved', finished('locked-out'), []],
  ['docker-push', 'nothing is done', {}, ['docker-build']],
  ['docker-push', 'another variant is finished', finished('docker-build-python'), []],
  ['docker-push', 'Docker is skipped', { 'docker-build': { isSkipped: true } }, []],
  [
    'docker-push',
    'its second step is shown',
    { 'docker-push': { shownStep: lessonOf('docker-push').steps[1]?.id } },
    [],
  ],
])('%s names the lessons that it lacks when %s', (id, _, progress, expected) => {
  const progressOf = (lessonId: string) => ({ ...noProgress, ...progress[lessonId] });
  const options = { course, lessons, progressOf, glossary: [], allButtons: false };
  const { missedLessons } = toLessonView(stateWithoutCluster(lessonOf(id), progressOf(id)), options);
  expect(missedLessons?.map((lesson) => lesson.id)).toEqual(expected);
});

it('a learner who follows the path or the core path misses no lesson', () => {
  const path = course.path.flatMap((part) => part.lessons);
  expect([...course.buildsOn.keys()].filter((id) => !path.includes(id))).toEqual([]);
  for (const order of [path, course.core])
    for (const [at, id] of order.entries())
      expect(order.slice(0, at), id).toEqual(expect.arrayContaining([...(course.buildsOn.get(id) ?? [])]));
});

it('each broken cluster says what it builds on, because it teaches nothing itself', () => {
  const taught = course.chapters.flatMap((chapter) => chapter.lessons);
  const untaught = course.path.flatMap((part) => part.lessons).filter((id) => !taught.includes(id));
  expect(untaught).toContain('locked-out');
  expect(untaught.filter((id) => !course.buildsOn.has(id))).toEqual([]);
});
