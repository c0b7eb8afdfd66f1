/** test/long/released-data.test.ts records these files. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type * as vscode from 'vscode';
import { readPracticeCatalog } from '../../scripts/lesson/course.ts';
import { createPracticeStore } from '../../src/editor/extension/course/library/practice-store.ts';
import {
  kindOfTask,
  makeExercise,
  parseCode,
  parseRecord,
  type Recipe,
  recipeOfLesson,
  skillId,
} from '../../src/editor/practice/index.ts';
import { describeExercise } from './practice.ts';
import { recordedFile, releasesSince } from './releases.ts';
import { readProgress } from '../support/read-progress.ts';

const catalog = await readPracticeCatalog();
const make = (recipe: Recipe | undefined) => recipe && makeExercise(catalog, recipe, 'en');

/** Drops the checksum of a puzzle whose earlier Ingress the API server refuses. Its fault is still the pattern in the path. */
const withoutChangedScene = (line: string): string =>
  line.includes('ingress-pattern') ? line.slice(0, line.lastIndexOf(' ')) : line;

describe.each(releasesSince('3bbbc089'))('practice of %s', (release) => {
  const read = (name: string) => readFileSync(recordedFile(release, name), 'utf8');
  const stored = JSON.parse(read('practice.json'));
  const state = createPracticeStore({ get: (key: string) => stored[key] } as vscode.Memento).get();

  it('has codes that name the same exercises today', () => {
    const lines = read('practice-codes.txt').trim().split(/\r?\n/);
    const exercises = lines.map((line) => make(parseCode(line.slice(0, line.indexOf(' ')))));
    const described = exercises.map((exercise) => (exercise ? describeExercise(exercise) : ''));
    expect(described.map(withoutChangedScene)).toEqual(lines.map(withoutChangedScene));
  });

  it('is read whole, from VS Code and from an export', () => {
    const record = stored['practice.record'];
    expect(state).toMatchObject({ record, exam: stored['practice.exam'], includesAll: true });
    expect(parseRecord(readProgress(read('progress-export.json')).practice)).toMatchObject(record);
  });

  it('names only faults and tasks that still exist, also in the exam that runs', () => {
    const known = [
      ...catalog.faults.map(({ id }) => skillId('puzzle', id)),
      ...catalog.tasks.map((task) => skillId(kindOfTask(task), task.id)),
    ];
    expect(state.record.skills.filter(({ id }) => !known.includes(id))).toEqual([]);
    const tasks = state.exam?.tasks ?? [];
    expect(tasks.map(({ lessonId }) => make(recipeOfLesson(lessonId))?.lesson.namespace)).toEqual(
      tasks.map(({ namespace }) => namespace),
    );
  });
});
