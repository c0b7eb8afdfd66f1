import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { isAvailable } from '../../runtime/runtime.ts';
import { terminalFolderOf } from '../../views/terminal/own-folder.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import { projectFolder } from '../project/project-folder.ts';
import type { WorkPlaces } from './work-folders.ts';

/** What an export and an import need of their window. */
export interface TransferTools {
  readonly context: Pick<vscode.ExtensionContext, 'extensionPath' | 'globalStorageUri'>;
  readonly library: LessonLibrary;
  readonly practiceStore: PracticeStore;
}

/** Where this window keeps the user's work. */
export async function findWorkPlaces({ context, library }: TransferTools): Promise<WorkPlaces> {
  const openFolders = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri.fsPath);
  // On a computer, the open folder is the user's own project. Only its lessons are Drydock's.
  const tabFolder = isAvailable('folders') ? undefined : openFolders[0];
  return {
    extensionPath: context.extensionPath,
    storage: context.globalStorageUri.fsPath,
    terminal: terminalFolderOf(context),
    project: projectFolder(),
    workspace: tabFolder ?? path.join(homedir(), 'drydock-playground'),
    openFolders,
    lessonIds: [...(await library.lessons()).map(({ id }) => id), ...(await library.allProgress()).keys()],
    folderOf: (id) => library.folderPathOf({ id, milestone: undefined }),
    sourceOf: (id) => library.sourceOf({ id }),
  };
}
