/** Exports the stored work without VS Code. The page loads this in a browser that is too old for the rest. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type * as vscode from 'vscode';
import { createTranslate, inEnglish, type Language } from '../../base/index.ts';
import { korean } from '../../base/korean.ts';
import { tabFiles } from '../../platform/browser/files/tab-files.ts';
import { readIndexedDb } from '../../platform/browser/storage/indexed-db.ts';
import { loadRoots } from '../../platform/browser/storage/load-roots.ts';
import { keys } from '../../platform/browser/storage/records.ts';
import { isNewer } from '../../platform/browser/storage/store-tree.ts';
import { LessonStorage } from '../extension/course/library/lesson-storage.ts';
import { createPracticeStore } from '../extension/course/library/practice-store.ts';
import { describeLackingFiles } from '../extension/course/map/export-gaps.ts';
import {
  formatExport,
  type LearnerFolders,
  listUnexportedFiles,
  nameLearnerFolders,
} from '../extension/course/map/learner-files.ts';
import { projectFolder } from '../extension/course/project/project-folder.ts';
import { terminalHomeOf } from '../extension/views/terminal/own-folder.ts';
import { milestoneId } from '../lessons/index.ts';
import { exportFileName } from '../practice/index.ts';
import { openFileState } from './files/file-state.ts';
import { extensionPath, unpackOwnFiles } from './files/own-files.ts';
import { stateFile, storageFolder } from './files/stored-paths.ts';
import { storageName, workFolder } from './page/page-commands.ts';

/** The file to download, if there is work, and what to tell the learner. */
export interface StoredExport {
  readonly file?: { readonly name: string; readonly text: string };
  readonly note: string;
}

/** Makes the file that *Export…* makes. It stores nothing. Rejects if the database or the site can't be read. */
export async function exportStoredWork(language: Language): Promise<StoredExport> {
  addArrayMethods();
  const t = language === 'ko' ? createTranslate(korean) : inEnglish;
  const records = await readIndexedDb(storageName);
  if (isNewer(records.get(keys.version)))
    return { note: t('A newer Drydock has stored your work in this browser. Nothing was changed.') };
  loadRoots(tabFiles, ['/home'], records, () => {});
  if (!existsSync(workFolder)) return { note: t('This browser has no stored work.') };
  await unpackOwnFiles(); // an export leaves out the files that are as the lessons have them

  const state = openFileState(stateFile);
  const storage = new LessonStorage(state, storageFolder, console.error);
  const { record, pupilName } = createPracticeStore(state).get();
  const progress = new Map(storage.ids().map((id) => [id, storage.progressOf(id)]));
  const folders = listFolders(storage);
  const { text, leftOut } = await formatExport(progress, record, folders);

  const terminalHome = terminalHomeOf({ globalStorageUri: { fsPath: storageFolder } as vscode.Uri });
  const gaps = describeLackingFiles(leftOut, await listUnexportedFiles(folders, terminalHome), t);
  const advice = t('In another browser, choose “Import…” on the course map.');
  return { file: { name: exportFileName(pupilName), text }, note: [advice, ...gaps].join(' ') };
}

/** Adds what the export uses, and Chrome before 110 or Firefox before 115 lacks. */
function addArrayMethods(): void {
  const copying = { toSorted: 'sort', toReversed: 'reverse', toSpliced: 'splice' } as const;
  for (const [name, changing] of Object.entries(copying)) {
    if (name in Array.prototype) continue;
    Object.defineProperty(Array.prototype, name, {
      value(this: readonly unknown[], ...args: unknown[]): unknown[] {
        const copy = [...this];
        Reflect.apply(copy[changing], copy, args);
        return copy;
      },
    });
  }
}

function listFolders(storage: LessonStorage): LearnerFolders {
  const course = path.join(extensionPath, 'dist', 'lessons');
  const ids = new Set([...readdirSync(course), ...storage.ids()]);
  return nameLearnerFolders(
    [...ids].map((id) => ({ id, milestone: id === milestoneId(1) ? 1 : undefined })),
    ({ id, milestone }) => ({
      path: milestone === undefined ? storage.folderOf(id) : projectFolder(),
      source: path.join(course, id),
    }),
    workFolder,
  );
}
