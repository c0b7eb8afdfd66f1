import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readGlossary, readLessons } from '../../../scripts/lesson/course.ts';
import { root } from '../../../scripts/root.ts';
import { plain, toPassages } from '../../../src/editor/book/index.ts';

const koreanTexts = [
  'lessons/**/{ko.md,summary.yaml,course.yaml}',
  'lessons/*/pictures/*',
  'lessons/practice/**/*.yaml',
  'media/l10n/*.ko.json',
  'package.nls.ko.json',
  'src/editor/language/guides/topics/*.ts',
];
const resultWordsMax = 65;

it('Korean texts spell each term as the glossary does', () => {
  const others = readGlossary('ko').flatMap(({ otherSpellings }) => otherSpellings);
  expect(others).toContain('의도한 상태');
  const otherSpelling = new RegExp(`(?<![가-힣‘])(?:${others.join('|')})`, 'g');
  const found = globSync(koreanTexts, { cwd: root }).flatMap((file) =>
    [...readFileSync(path.join(root, file), 'utf8').matchAll(otherSpelling)].map(([word]) => `${file}: ${word}`),
  );
  expect([...new Set(found)]).toEqual([]);
});

it('a result is short, because side facts go into notes', async () => {
  const long = (await readLessons('en')).flatMap((lesson) =>
    toPassages(lesson)
      .filter(({ result }) => plain(result).split(/\s+/).length > resultWordsMax)
      .map(({ id }) => `${lesson.id}/${id}`),
  );
  expect(long).toEqual([]);
});

it.each([
  ['en', /\b(?:scroll\w*|box below|write (?:it|that) below|press \*)/i],
  ['ko', /스크롤|입력란|아래에 (?:적으|쓰)세요|\*[을를] 누르/],
] as const)('the book has no directions for the screen (%s)', async (language, direction) => {
  const found = (await readLessons(language)).flatMap((lesson) =>
    toPassages(lesson).flatMap(({ id, body, task, result, notes }) => {
      const [words] = direction.exec([body, task, result, ...notes.map((note) => note.body)].join('\n')) ?? [];
      return words === undefined ? [] : `${lesson.id}/${id}: ${words}`;
    }),
  );
  expect(found).toEqual([]);
});
