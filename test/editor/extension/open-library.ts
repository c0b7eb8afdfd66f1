import { cpSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { root } from '../../../scripts/root.ts';
import {
  createLessonLibrary,
  type LessonLibrary,
} from '../../../src/editor/extension/course/library/lesson-library.ts';
import { workspace } from '../../support/fake-vscode.ts';

interface WindowPlaces {
  /** The extension's folder and its storage. */
  readonly home: string;
  readonly state: Map<string, unknown>;
  readonly workspace: string | undefined;
}

/** Gives an extension's folder a course with only the lesson `helm`, which is quick to read. Returns its folder. */
export function installSmallCourse(home: string): string {
  const course = path.join(home, 'dist', 'lessons');
  for (const part of ['course.yaml', 'helm'])
    cpSync(path.join(root, 'lessons', part), path.join(course, part), { recursive: true });
  writeFileSync(path.join(course, 'glossary.md'), '');
  return course;
}

/** The library of a new window, with its lessons read. The test has to mock `vscode` with fake-workspace.ts. */
export async function openLibrary({ home, state, workspace: fsPath }: WindowPlaces): Promise<LessonLibrary> {
  workspace.workspaceFolders = fsPath === undefined ? [] : [{ uri: { fsPath } }];
  const globalState = {
    keys: () => [...state.keys()],
    get: (key: string) => state.get(key),
    update: async (key: string, value: unknown) => state.set(key, value),
  };
  const errors: string[] = [];
  const log = { error: (line: string) => errors.push(line), info: () => undefined };
  const context = { extensionPath: home, globalState, globalStorageUri: { fsPath: home } };
  const library = createLessonLibrary(context as never, log as never);
  await library.lessons();
  expect(errors).toEqual([]);
  return library;
}
