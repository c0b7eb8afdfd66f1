import { expect } from 'vitest';
import { createLessonLibrary, type LessonLibrary } from '../../../src/editor/extension/lessons/lesson-library.ts';
import { workspace } from './fake-workspace.ts';

interface WindowPlaces {
  readonly extensionPath: string;
  readonly storage: string;
  readonly state: Map<string, unknown>;
  readonly workspace: string | undefined;
}

/** The library of a new window, with its lessons read. The test has to mock `vscode` with fake-workspace.ts. */
export async function openLibrary({
  extensionPath,
  storage,
  state,
  workspace: fsPath,
}: WindowPlaces): Promise<LessonLibrary> {
  workspace.workspaceFolders = fsPath === undefined ? [] : [{ uri: { fsPath } }];
  const globalState = {
    keys: () => [...state.keys()],
    get: (key: string) => state.get(key),
    update: async (key: string, value: unknown) => state.set(key, value),
  };
  const errors: string[] = [];
  const log = { error: (line: string) => errors.push(line), info: () => undefined };
  const context = { extensionPath, globalState, globalStorageUri: { fsPath: storage } };
  const library = createLessonLibrary(context as never, log as never);
  await library.lessons();
  expect(errors).toEqual([]);
  return library;
}
