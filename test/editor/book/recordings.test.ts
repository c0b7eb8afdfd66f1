import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder, readCourseFile, readLessons } from '../../../scripts/lesson/course.ts';
import { translateHint } from '../../../scripts/lesson/output/korean-hints.ts';
import { findChangedSteps } from '../../../scripts/lesson/output/recording-file.ts';
import { redact } from '../../../scripts/lesson/output/redact.ts';
import { readOutputRules } from '../../../scripts/lesson/output/rules.ts';
import { readRecording, recordingFile } from '../../../src/editor/book/index.ts';
import { decodeTextFile } from '../../../src/formats/index.ts';
import { openTextFolder } from '../../../src/platform/real/index.ts';

const course = await Promise.all(
  (await readLessons('en')).map(async (lesson) => {
    const folder = await openTextFolder(path.join(lessonsFolder, lesson.id), decodeTextFile);
    return { lesson, folder, recording: await readRecording(folder) };
  }),
);
const lines = course.flatMap(({ lesson, recording }) =>
  [...(recording?.steps.values() ?? [])]
    .flat()
    .flatMap((command) => command.lines.map((line) => ({ id: lesson.id, ...line }))),
);

it('each lesson has a recording of exactly the commands that its page shows', async () => {
  for (const { lesson, folder, recording } of course)
    expect
      .soft(
        findChangedSteps(lesson, await readOutputRules(lesson, folder), recording),
        `npm run lesson -- record lessons/${lesson.id}`,
      )
      .toEqual([]);
});

it('the recordings have no key, no control character and no path of a computer', () => {
  const text = course
    .flatMap(({ lesson, recording }) => (recording ? readCourseFile(lesson.id, recordingFile) : []))
    .join('');
  expect(text).toContain('READY');
  expect(
    text.match(/.*(?:drydock-(?:learner|run)-|node_modules|\/Users\/|\/home\/(?!learner)|[^\P{Cc}\n\t]).*/gu),
  ).toBeNull();
  expect(redact(text, new Map())).toBe(text);
});

it('Drydock’s own messages are declared with "translate", and are Korean in the Korean book', () => {
  const undeclared = lines.filter(({ korean, text }) => korean === undefined && translateHint(text) !== text);
  expect(undeclared.map(({ id, text }) => `${id}: ${text}`)).toEqual([]);
  const korean = lines.flatMap((line) => line.korean ?? []);
  expect(korean).not.toEqual([]);
  expect(korean.filter((text) => !/\p{sc=Hangul}/u.test(text))).toEqual([]);
});

it('translates a tool’s message however short it is, but no part of another line and no text of the editor', () => {
  expect(translateHint('  Did you mean nginx?')).toMatch(/^ {2}\S.*\p{sc=Hangul}/u);
  expect(translateHint('Error: There is no file ci.yaml')).toMatch(/^Error: .*\p{sc=Hangul}/u);
  for (const line of ['    port: 80', 'New pods stay Pending. Scheduled pods keep running.'])
    expect(translateHint(line)).toBe(line);
});
