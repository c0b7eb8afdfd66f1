import { describe, expect, it } from 'vitest';
import { readCourse, readLessonAt } from '../../../scripts/lesson/course.ts';
import { isCoreLesson, lessonToContinue, noProgress, withFinishTime } from '../../../src/editor/lessons/index.ts';

const course = readCourse('en');
const model = await readLessonAt('pods', 'en');

describe('the lesson to go on with', () => {
  const ids = ['docker-push', 'dockerfile', 'many-containers', 'first-app', 'docker-compose', 'teacher.a', 'teacher.b'];
  const lessons = ids.map((id) => ({ ...model, id, added: Number(id === 'dockerfile') }));

  // A number is the time at which the lesson was finished. `done` has none, as in earlier releases.
  it.each([
    ['new', 'docker-push'],
    ['done', 'many-containers'], // the next of the core path
    ['new done', 'many-containers'],
    ['new new done', 'first-app'],
    ['new new new done', 'docker-compose'],
    ['new new done new new done', 'first-app'],
    ['new new 1 new new 2', 'teacher.b'],
    ['new new 1 new new new 2', 'first-app'],
    ['2 new new 1', 'many-containers'],
    ['1 new new 2', 'docker-compose'],
    ['skipped new skipped', 'first-app'],
    ['done new skipped', 'first-app'],
    ['done begun done', 'dockerfile'],
    ['begun new done begun', 'first-app'],
    ['done new done done done done done', 'dockerfile'],
    ['done done done done done done done', undefined],
  ])('after %s is %s', (states, next) => {
    const progressOf = (lessonId: string) => {
      const state = states.split(' ')[ids.indexOf(lessonId)];
      const finishedAtMs = Number(state) || undefined;
      const done = model.steps.slice(0, state === 'done' || finishedAtMs ? undefined : Number(state === 'begun'));
      return { ...noProgress, finishedAtMs, isSkipped: state === 'skipped', doneSteps: done.map(({ id }) => id) };
    };
    expect(lessonToContinue(course, lessons, progressOf)?.id).toBe(next);
  });
});

describe('the time at which a lesson was finished', () => {
  const finished = { ...noProgress, doneSteps: model.steps.map(({ id }) => id) };

  it('is noted once, and goes when the lesson starts over', () => {
    const noted = withFinishTime(model, noProgress, finished, 5);
    const times = [noted, withFinishTime(model, noted, finished, 9), withFinishTime(model, noted, noProgress, 9)];
    expect(times.map(({ finishedAtMs }) => finishedAtMs)).toEqual([5, 5, undefined]);
  });

  it('stays unknown for a lesson of an earlier release that is opened again', () => {
    expect(withFinishTime(model, finished, { ...finished, note: 'again' }, 9).finishedAtMs).toBeUndefined();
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
