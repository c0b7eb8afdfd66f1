import { describe, expect, it } from 'vitest';
import { readCourse, readLessonAt } from '../../../scripts/lesson/course.ts';
import { toCourseView } from '../../../src/editor/extension/course/map/course-view.ts';
import {
  inPathOrder,
  listedIn,
  noProgress,
  parseTopics,
  withOwnVariants,
  withRecall,
} from '../../../src/editor/lessons/index.ts';

const course = readCourse('en');
const ids =
  'docker-build-python why-containers docker-build docker-push many-containers first-app heal-and-scale desired-state';
const lessons = inPathOrder(course, await Promise.all(ids.split(' ').map((id) => readLessonAt(id, 'en'))));
const [, node, python] = lessons;
/** A learner who has done so many steps of each variant. */
const learner = (inNode: number, inPython: number) => (id: string) => {
  const steps =
    id === node?.id ? node.steps.slice(0, inNode) : id === python?.id ? python.steps.slice(0, inPython) : [];
  return { ...noProgress, doneSteps: steps.map((step) => step.id) };
};

describe('a lesson with two variants', () => {
  it.each([
    [0, 0, 'docker-build'],
    [0, 1, 'docker-build-python'],
    [1, 1, 'docker-build-python'],
    [9, 8, 'docker-build'],
    [3, 9, 'docker-build-python'],
  ])('is listed once after %i steps with Node.js and %i with Python, as %s', (inNode, inPython, id) => {
    const own = withOwnVariants(course, lessons, learner(inNode, inPython));
    const listed = listedIn(own, lessons).map((lesson) => lesson.id);
    expect([listed.slice(0, 3), own.chapters.at(-1)?.lessons[0]]).toEqual([['why-containers', id, 'docker-push'], id]);
  });

  it('is done on the course map after either variant, which finds it by the words of both', () => {
    const progressOf = learner(1, 9);
    const sources = { lessons, glossary: [], topics: parseTopics('docker-build: { words: image }'), documents: [] };
    const view = toCourseView(
      { ...sources, course: withOwnVariants(course, lessons, progressOf) },
      progressOf,
      (text) => text,
    );
    expect(view.lessons.slice(0, 3).map(({ state }) => state)).toEqual(['new', 'done', 'new']);
    expect(JSON.stringify(view.lessons[1]?.passages)).toMatch(/app\.py.*app\.js/s);
    expect(view.lessons[1]?.keywords).toEqual(['image']);
    expect(view.records.map(({ title }) => title)).toEqual([
      'Images: your first build',
      'Images: your first build (Python)',
    ]);
  });

  it('comes back in a later recap, whichever variant was done', () => {
    const recalled = withRecall(lessons, (lesson) => lesson === python, course)
      .filter(({ steps }) => steps.at(-1)?.questions.at(-1)?.id === 'recall')
      .map(({ id }) => id);
    expect(recalled).toEqual(['desired-state']);
  });
});
