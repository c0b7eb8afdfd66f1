import { describe, expect, it } from 'vitest';
import { readGlossary, readLessons } from '../../../scripts/lesson/course.ts';
import { findMarkupMistakes } from '../../../scripts/lesson/markup-mistakes.ts';
import { toPassages, toSearchPassages } from '../../../src/editor/book/index.ts';
import { parseLesson, withTerms } from '../../../src/editor/lessons/index.ts';
import { searchPassages } from '../../../webview/course/search-passages.ts';

const lessonOf = (one: string, two = '') =>
  parseLesson(
    'id: x\nminutes: 5\nsteps: [{ id: one, type: recap }, { id: two, type: recap }]',
    `# X\n## one: One\n${one}\n## two: Two\n${two}`,
  );

describe('a note', () => {
  const text =
    'Why.\n- result: Done.\n### note: Free `disk`\nPrune a pod.\n\n```\n### note: code\n```\n### note: B\nMore.';

  it('runs up to the next one, and is no part of the text or the result', () =>
    expect(lessonOf(text).steps[0]).toMatchObject({
      body: 'Why.',
      result: 'Done.',
      notes: [
        { title: 'Free `disk`', body: 'Prune a pod.\n\n```\n### note: code\n```' },
        { title: 'B', body: 'More.' },
      ],
    }));

  it.each(['prune', 'disk'])('is found by “%s”, under its own title', (word) => {
    const passages = toPassages(lessonOf(text)).flatMap((passage) => toSearchPassages('x', passage));
    expect(searchPassages(passages, [word])).toMatchObject([{ step: 'one.1', title: 'Free disk' }]);
  });

  it('does not use up the underline of a term', () => {
    const [one, two] = withTerms(lessonOf(text, 'A pod.'), readGlossary('en')).steps;
    expect(one?.notes[0]?.body).toContain('[pod](term:pod)');
    expect(two?.body).toBe('A [pod](term:pod).');
  });
});

describe('a direction for the screen', () => {
  it.each([
    ['A. <screen>Scroll `up`.</screen> B.', 'A. Scroll `up`. B.', 'A. B.'],
    ['A.<screen> B.</screen> C.', 'A. B. C.', 'A. C.'],
    ['<screen>Look.</screen> A. <screen>Press.</screen>', 'Look. A. Press.', 'A.'],
    ['A.\n- task: <screen>Press.</screen>', 'A.\n\nPress.', 'A.'],
    ['- A.\n- <screen>Press.</screen>', '- A.\n- Press.', '- A.'],
  ])('is in the lesson, and not in the book: %j', (text, onScreen, inBook) => {
    const lesson = lessonOf(text);
    expect(lesson.steps[0]?.body).toBe(onScreen);
    expect(toPassages(lesson)[0]).toMatchObject({ body: inBook, task: '' });
  });

  it.each(['`<screen>a</screen>`', '```\n<screen>a</screen>\n```', 'a <screen> b'])('is not %j', (text) => {
    expect(lessonOf(text).steps[0]?.body).toBe(text);
    expect(toPassages(lessonOf(text))[0]?.body).toBe(text);
  });
});

it.each([
  ['[a](lesson:lables)', 'opens no passage'],
  ['[a](lesson:labels/nope)', 'opens no passage'],
  ['[a](lesson:teacher.labels)', 'opens no passage'],
  ['<screen>a\nb</screen>', 'on one line'],
  ['### Note: A', 'begins with exactly'],
  ['### note: A\n![a](pictures/a.yaml)', 'cannot show a picture'],
])('a teacher is warned of %j', (text, warning) =>
  expect(findMarkupMistakes(lessonOf(text), 'class/x')).toEqual([expect.stringContaining(warning)]),
);

it.each(['en', 'ko'] as const)('the course has no mistake in its notes, links and directions (%s)', async (language) =>
  expect((await readLessons(language)).flatMap((lesson) => findMarkupMistakes(lesson, lesson.id))).toEqual([]),
);
