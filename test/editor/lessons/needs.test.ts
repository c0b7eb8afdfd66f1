import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder, readCourseFile } from '../../../scripts/lesson/course.ts';
import { type LessonNeed, lessonNeeds, parseLesson, parsePlaces } from '../../../src/editor/lessons/index.ts';
import { practiceFolder } from '../../../src/editor/practice/index.ts';

const word = (names: string) => new RegExp(`(?<![\\w.-])(?:${names})(?![\\w-])`);

/** The images and programs behind each need, as in `FROM python:3.14`, `git add .` and `repository: true`. */
const uses: Readonly<Record<LessonNeed, RegExp>> = {
  git: word('git [a-z]+|repository: true'),
  python: word('python3?|pip3?|flask|gunicorn'),
  postgresql: word('postgres(?:ql)?|psql|pg_\\w+'),
  npm: word('npm|npx|yarn'),
};

/** Texts for the reader, which no lab runs. */
const prose = /\.md$|(?:^|\/)(?:pictures\/|(?:summary|recording|output)\.yaml$)/;

function needsUsedIn(name: string): readonly LessonNeed[] {
  const folder = path.join(lessonsFolder, name);
  const text = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .filter((file) => !prose.test(path.relative(folder, file).replaceAll(path.sep, '/')))
    .map((file) => readFileSync(file, 'utf8').replace(/^needs:.*|^\s*#.*/gm, ''))
    .join('\n');
  return lessonNeeds.filter((need) => uses[need].test(text));
}

it('each lesson and milestone declares exactly the needs whose images and programs it uses', () => {
  const names = readdirSync(lessonsFolder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== practiceFolder)
    .map(({ name }) => name);
  const byLesson = (needsOf: (name: string) => readonly string[]) =>
    Object.fromEntries(names.map((name) => [name, needsOf(name)] as const).filter(([, needs]) => needs.length > 0));
  const declared = byLesson((name) => {
    const structure = readCourseFile(name, 'lesson.yaml');
    return structure.includes('needs:') ? parsePlaces(structure).at('needs').texts() : [];
  });
  expect(declared).toMatchObject({ gitops: ['git'], 'web-service-python': ['python', 'postgresql'] });
  expect(declared).toEqual(byLesson(needsUsedIn));
});

it('no puzzle and no task needs the desktop, so a code opens everywhere', () => {
  expect(needsUsedIn(practiceFolder)).toEqual([]);
});

it('rejects a need that Drydock does not know', () => {
  const structure = 'id: mine\nneeds: [java]\nsteps: [{ id: recap, type: recap }]';
  const words = '# Mine\n\nShort.\n\n## recap: Recap\n\nSay it.\n\n- compare: So.';
  expect(() => parseLesson(structure, words)).toThrow('needs takes only git, python, postgresql, npm');
});
