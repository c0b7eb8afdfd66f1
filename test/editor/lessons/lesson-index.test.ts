import { expect, it } from 'vitest';
import { readCourse, readGlossary, readLessonAt } from '../../../scripts/lesson/course.ts';
import { parseTopics, withTerms } from '../../../src/editor/lessons/index.ts';
import { mapOf } from './course-sources.ts';

const glossary = readGlossary('en');
const lesson = withTerms(await readLessonAt('pods', 'en'), glossary);
const sources = {
  course: readCourse('en'),
  lessons: [lesson],
  glossary,
  topics: parseTopics('pods: { words: pod }'),
  documents: [],
};

it('does not index the text of a lesson again when the progress changes', () => {
  const [before] = mapOf(sources).lessons;
  const [after] = mapOf(sources, { pods: lesson.steps.slice(0, 1).map(({ id }) => id) }).lessons;
  expect([before?.state, after?.state]).toEqual(['new', 'begun']);
  expect(after?.passages[0]).toBeDefined();
  expect(after?.passages[0]).toBe(before?.passages[0]);
});

it('follows a lesson that was read again, and another glossary', () => {
  expect(mapOf(sources).lessons[0]?.terms.length).toBeGreaterThan(0);
  expect(mapOf({ ...sources, glossary: [] }).lessons[0]?.terms).toEqual([]);

  const changed = { ...lesson, steps: lesson.steps.map((step) => ({ ...step, title: 'Changed' })) };
  expect(mapOf({ ...sources, lessons: [changed] }).lessons[0]?.passages[0]?.title).toBe('Changed');
});
