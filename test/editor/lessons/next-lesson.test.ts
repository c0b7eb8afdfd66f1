import { describe, expect, it } from 'vitest';
import { readCourse, readLessonAt } from '../../../scripts/lesson/course.ts';
import { isCoreLesson, lessonsToContinue, noProgress } from '../../../src/editor/lessons/index.ts';

const course = readCourse('en');
const model = await readLessonAt('pods', 'en');

describe('the lesson to go on with', () => {
  const ids = ['docker-push', 'dockerfile', 'many-containers', 'first-app', 'of-a-teacher'];
  const lessons = ids.map((id) => ({ ...model, id, added: Number(id === 'dockerfile') }));

  it.each([
    ['done new new new new', 'dockerfile'],
    ['done new new new done', 'dockerfile'],
    ['done new done new new', 'first-app'],
    ['skipped new skipped new new', 'first-app'],
    ['done begun done new new', 'dockerfile'],
    ['new new done new new', 'docker-push'],
    ['done new done done done', 'dockerfile'],
  ])('after %s is %s', (states, next) => {
    const progressOf = (lessonId: string) => {
      const state = states.split(' ')[ids.indexOf(lessonId)];
      const done = model.steps.slice(0, state === 'done' ? undefined : Number(state === 'begun'));
      return { ...noProgress, isSkipped: state === 'skipped', doneSteps: done.map(({ id }) => id) };
    };
    expect(lessonsToContinue(course, lessons, progressOf)[0]?.id).toBe(next);
  });
});

describe('the path', () => {
  const order = course.path.flatMap((part) => part.lessons);

  it('has the core lessons in their order, with their variants', () => {
    expect(order.filter((id) => isCoreLesson(course, id))).toEqual(course.core);
    expect(isCoreLesson(course, 'docker-build-python')).toBe(true);
  });

  it('lets the welcome page skip all of Docker, and all before the first app', () => {
    const all = order.flatMap((id) => course.variants.find(([usual]) => usual?.id === id)?.map((one) => one.id) ?? id);
    const skipped = all.filter((id, index) => id.startsWith('docker') || index < all.indexOf('first-app'));
    expect(course.docker).toEqual(skipped);
  });
});
