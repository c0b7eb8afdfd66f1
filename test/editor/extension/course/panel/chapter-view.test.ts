import { expect, it } from 'vitest';
import { toChapterView } from '../../../../../src/editor/extension/course/panel/chapter-view.ts';
import { type Lesson, noProgress } from '../../../../../src/editor/lessons/index.ts';

const course = {
  path: [
    { title: 'One', lessons: ['intro', 'node'] },
    { title: 'Two', lessons: ['pods'] },
  ],
  variants: [['node', 'python'].map((id) => ({ id, name: id }))],
};
const lessons = ['intro', 'node', 'python', 'pods', 'own'].map(
  (id) => ({ id, title: id, steps: [{ id: 'only', added: 0 }] }) as unknown as Lesson,
);
const afterFinishing = (finished: string, skipped?: string) =>
  toChapterView(finished, course, lessons, (id) => ({
    ...noProgress,
    doneSteps: id === finished ? ['only'] : [],
    isSkipped: id === skipped,
  }));

it('counts a lesson that was finished in any of its variants', () =>
  expect(afterFinishing('python')).toEqual({
    title: 'One',
    lessons: [
      { title: 'intro', isDone: false },
      { title: 'node', isDone: true },
    ],
    nextTitle: 'Two',
  }));

it('leaves out a skipped lesson, unless the learner has finished it after all', () => {
  expect(afterFinishing('node', 'intro')?.lessons).toEqual([{ title: 'node', isDone: true }]);
  expect(afterFinishing('intro', 'intro')?.lessons).toHaveLength(2);
});

it('names the next chapter only at the end of one that has a successor', () =>
  expect(['intro', 'node', 'pods'].map((id) => afterFinishing(id)?.nextTitle)).toEqual([undefined, 'Two', undefined]));

it('has no chapter for a teacher’s lesson', () => expect(afterFinishing('own')).toBeUndefined());
