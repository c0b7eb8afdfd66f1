/** Collects the learner's files for an export, and writes those of an import. */
import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { createUserFile } from '../../../../platform/real/index.ts';
import { system } from '../../../../platform/real/systems/index.ts';
import {
  createPathClaims,
  type ExportedFile,
  exportedFileBytesMax,
  exportedFilesMax,
  formatProgressFile,
  isHiddenName,
  isPortablePath,
  type Lesson,
  type LessonProgress,
  toFileRecord,
} from '../../../lessons/index.ts';
import { isAvailable } from '../../runtime/runtime.ts';
import { t } from '../../ui/l10n.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { backUp, backupFolder, listChanges } from '../scene/lesson-files.ts';

/** A folder in which the learner works. */
export interface LearnerFolder {
  readonly path: string;
  /** The lesson whose files it began with. */
  readonly source?: string;
}

/** The folders by their name in an export. */
export type LearnerFolders = ReadonlyMap<string, LearnerFolder>;

/** The progress of the whole course is about a twentieth of this. Earlier releases refuse a larger export. */
export const progressFileBytesMax = 2 * 1024 * 1024;
/** What the field `files` of an export takes besides its records. */
const filesFieldBytes = 32;
/** The indentation and line ends that a record gains in the export. */
const recordLayoutBytes = 64;

/** The folders of the project, the lessons and the site's workspace. */
export async function findLearnerFolders(library: LessonLibrary): Promise<LearnerFolders> {
  // On the computer, the open folder is the user's own project, which an import must not change.
  const workspace = isAvailable('folders') ? undefined : vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
  return nameLearnerFolders(
    await library.lessons(),
    (lesson) => ({ path: library.folderPathOf(lesson), source: library.sourceOf(lesson) }),
    workspace ?? path.join(homedir(), 'drydock-playground'),
  );
}

/** Gives each folder its name in an export. The first ones come first into a full export. */
export function nameLearnerFolders<Named extends Pick<Lesson, 'id' | 'milestone'>>(
  lessons: readonly Named[],
  folderOf: (lesson: Named) => LearnerFolder,
  workspace: string,
): LearnerFolders {
  const project = lessons.find(({ milestone }) => milestone === 1);
  const folders = new Map<string, LearnerFolder>();
  for (const lesson of [...(project ? [project] : []), ...lessons.filter(({ milestone }) => !milestone)])
    folders.set(lesson === project ? 'project' : `lessons/${lesson.id}`, folderOf(lesson));
  return folders.set('workspace', { path: workspace });
}

/** The text of an export, with as many of the folders' files as fit. `leftOut` has the paths of the others. */
export async function formatExport(
  progress: ReadonlyMap<string, LessonProgress>,
  practice: object,
  folders: LearnerFolders,
): Promise<{ readonly text: string; readonly leftOut: readonly string[] }> {
  const freeBytes = progressFileBytesMax - Buffer.byteLength(formatProgressFile(progress, practice)) - filesFieldBytes;
  const { files, leftOut } = await collectFiles(folders, freeBytes);
  return { text: formatProgressFile(progress, practice, files), leftOut };
}

/**
 * The files that the learner has made or changed, as far as their records fit into `bytesMax`. `leftOut` has the paths
 * of the others. Hidden files, backups and installed packages are in neither list.
 */
async function collectFiles(
  folders: LearnerFolders,
  bytesMax: number,
): Promise<{ readonly files: readonly ExportedFile[]; readonly leftOut: readonly string[] }> {
  const claim = createPathClaims();
  const files: ExportedFile[] = [];
  const leftOut: string[] = [];
  let freeBytes = bytesMax;
  for (const [folder, place] of folders)
    for (const name of await listOwnFiles(place, folders)) {
      const fullPath = path.join(place.path, name);
      const stats = await lstat(fullPath);
      const isAllowed =
        stats.isFile() && stats.size <= exportedFileBytesMax && isPortablePath(name) && !isInBackup(name);
      const file = isAllowed ? { folder, path: name, content: await readFile(fullPath) } : undefined;
      const bytes = file ? Buffer.byteLength(JSON.stringify(toFileRecord(file))) + recordLayoutBytes : 0;
      if (file !== undefined && bytes <= freeBytes && files.length < exportedFilesMax && claim(file)) {
        files.push(file);
        freeBytes -= bytes;
      } else leftOut.push(`${folder}/${name}`);
    }
  return { files, leftOut };
}

/**
 * The paths of the learner's files that no export has: those in the terminal's `~`, hidden ones in the workspace, and
 * those beside it. What programs keep under hidden names in a home folder is not the learner's.
 */
export async function listUnexportedFiles(folders: LearnerFolders, terminalHome: string): Promise<readonly string[]> {
  const home = homedir();
  const workspace = folders.get('workspace')?.path ?? home;
  const list = async (root: string, isSkipped: (name: string) => boolean) => {
    if (!existsSync(root)) return [];
    const others = [...folders.values()].map((other) => path.relative(root, other.path));
    const names = await listChanges(undefined, root, [...(await readdir(root)).filter(isSkipped), ...others]);
    return names.filter((name) => path.basename(name) !== '.git').sort();
  };

  const inTerminal = await list(terminalHome, isHiddenName);
  const inWorkspace = await list(workspace, (name) => name === backupFolder);
  const beside = workspace === home ? [] : await list(home, isHiddenName);
  return [
    ...inTerminal.map((name) => path.join('~', name)),
    ...inWorkspace.filter((name) => name.split(path.sep).some(isHiddenName)),
    ...beside.map((name) => path.relative(workspace, path.join(home, name))),
  ];
}

const isInBackup = (name: string): boolean => name.split('/')[0]?.toLowerCase() === backupFolder;

async function listOwnFiles({ path: root, source }: LearnerFolder, all: LearnerFolders): Promise<readonly string[]> {
  if (!existsSync(root)) return [];
  // The workspace may contain the other folders.
  const others = [...all.values()].map((other) => path.relative(root, other.path));
  const hidden = (await readdir(root)).filter(isHiddenName);
  const changes = await listChanges(source, root, [backupFolder, ...hidden, ...others]);
  return changes
    .map((name) => name.replaceAll(path.sep, '/'))
    .filter((name) => !name.split('/').some(isHiddenName))
    .sort();
}

/** What an import has done with the files. */
export interface ImportedFiles {
  /** With those that were there already, and without those of unknown lessons. */
  readonly count: number;
  /** The new folders that have the replaced files. */
  readonly backups: readonly string[];
}

/**
 * Writes files that parseExportedFiles has accepted. A file with other content moves to a new backup first. If a link
 * or a folder is in the way of any file, it rejects before it changes anything.
 */
export async function importFiles(folders: LearnerFolders, files: readonly ExportedFile[]): Promise<ImportedFiles> {
  const plans = [];
  for (const [folder, { path: root }] of folders) {
    const own = files.filter((file) => file.folder === folder);
    plans.push({ root, count: own.length, ...(await planImport(root, own)) });
  }

  const backups: string[] = [];
  for (const { root, written, replaced } of plans) {
    const backup = await backUp(root, replaced, path.join(root, backupFolder));
    if (backup !== undefined) backups.push(backup);
    try {
      for (const file of written) {
        const target = path.join(root, file.path);
        await mkdir(path.dirname(target), { recursive: true });
        createUserFile(target, file.content); // fails for a file that has appeared since the plan
      }
    } catch (error) {
      for (const name of replaced.filter((one) => !existsSync(path.join(root, one))))
        await system.replaceFile(path.join(backup ?? '', name), path.join(root, name));
      throw error;
    }
  }
  return { count: plans.reduce((sum, { count }) => sum + count, 0), backups };
}

async function planImport(root: string, files: readonly ExportedFile[]) {
  const written: ExportedFile[] = [];
  const replaced: string[] = [];
  for (const file of files) {
    if (isInBackup(file.path)) throw new Error(sayRefusedPath(file.path));
    const exists = await checkWay(root, file.path, 'file');
    if (exists && (await readFile(path.join(root, file.path))).equals(file.content)) continue;
    if (exists) replaced.push(file.path);
    written.push(file);
  }
  if (replaced.length > 0) await checkWay(root, backupFolder, 'folder');
  return { written, replaced };
}

/** Resolves with true if the path exists. Rejects if it leads through a link or a file, or ends in another type. */
async function checkWay(root: string, relative: string, type: 'file' | 'folder'): Promise<boolean> {
  const names = relative.split('/');
  for (let depth = 1; depth <= names.length; depth++) {
    const place = path.join(root, ...names.slice(0, depth));
    const stats = await lstat(place).catch((error: NodeJS.ErrnoException) =>
      error.code === 'ENOENT' ? undefined : Promise.reject(error),
    );
    if (stats === undefined) return false;
    const fits = depth === names.length && type === 'file' ? stats.isFile() : stats.isDirectory();
    if (!fits) throw new Error(t('Nothing was imported, because {0} is in the way. Move it, and import again.', place));
  }
  return true;
}

/** The error for an export that has a path to which no import writes. */
export const sayRefusedPath = (refused: string): string =>
  t('Nothing was imported, because the file names a path that is not allowed: {0}', refused);
