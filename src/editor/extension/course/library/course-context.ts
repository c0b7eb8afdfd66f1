/** The entry loads this file in every window, so it must not import the course. */
import * as vscode from 'vscode';
import { progressKeyPrefix } from './progress-key.ts';

/** Where a folder of the workspace keeps a teacher's lessons. */
export const ownLessonsPath: readonly string[] = ['.drydock', 'lessons'];

/** True if the user has begun a lesson. `keys` are those of the global state. */
export const hasProgress = (keys: readonly string[]): boolean => keys.some((key) => key.startsWith(progressKeyPrefix));

let hadProgress: boolean | undefined;

/** Tells the palette whether the user has begun a lesson. */
export function setProgressContext(keys: readonly string[]): void {
  const has = hasProgress(keys);
  if (has !== hadProgress) void vscode.commands.executeCommand('setContext', 'drydock.hasProgress', has);
  hadProgress = has;
}

/** Tells the palette whether the workspace is a teacher's. */
export async function setTeacherContext(): Promise<void> {
  const { workspaceFolders = [], fs } = vscode.workspace;
  const found = await Promise.allSettled(
    workspaceFolders.map(({ uri }) => fs.stat(vscode.Uri.joinPath(uri, ...ownLessonsPath))),
  );
  const hasOwnLessons = found.some(({ status }) => status === 'fulfilled');
  await vscode.commands.executeCommand('setContext', 'drydock.hasOwnLessons', hasOwnLessons);
}
