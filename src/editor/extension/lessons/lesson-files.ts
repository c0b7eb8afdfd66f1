import { cp, lstat, mkdir, readdir, readFile, rm, rmdir } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { system } from '../../../platform/real/systems/index.ts';
import { secondLabFolder } from '../../../tools/shared/index.ts';
import type { Lesson } from '../../lessons/index.ts';
import { type LessonContextOptions, pinLessonContext } from './lesson-context.ts';
import { makeLessonRepository } from './lesson-repository.ts';

/** In the learner's folder. Each reset adds a numbered folder with the files that the learner had made or changed. */
export const backupFolder = 'drydock-backup';

/** Not the learner's own writing. */
const generated = /^(?:\.kubeconfig-.*|\.?venv|node_modules|__pycache__)$/;

/**
 * Copies the files of a lesson to the learner's folder. Files that the learner has changed stay, unless `fresh` is
 * true: then they go to `backupFolder`. The lesson's own folders always stay, because a terminal may be open in one: it
 * would lose its folder, and Windows refuses to delete it. Resolves with the new backup, if there is one.
 */
export async function copyLessonFiles(
  lesson: string,
  folder: string,
  fresh: boolean,
  isRepository = false,
): Promise<string | undefined> {
  await mkdir(folder, { recursive: true });
  const files = path.join(lesson, 'files');
  const changes = fresh ? await listChanges(lesson, folder, [backupFolder]) : [];
  const backup = await backUp(folder, changes, path.join(folder, backupFolder));
  if (fresh) await empty(folder, lesson, backupFolder);
  if (existsSync(files)) await cp(files, path.join(folder, 'files'), { recursive: true, force: fresh });
  if (isRepository) await makeLessonRepository(path.join(folder, 'files'));
  return backup;
}

/** The folder in which the terminals of a lesson open. */
export const terminalFolderOf = (
  { repository, milestone }: Pick<Lesson, 'repository' | 'milestone'>,
  folder: string,
): string => (repository || milestone !== undefined ? path.join(folder, 'files') : folder);

/**
 * The value of KUBECONFIG in a lesson's terminal. Its first file names the lesson's namespace, and keeps what the learner
 * changes with `kubectl config` until the lesson starts over. Each call leads its current context back to a lab.
 */
export async function lessonKubeconfig(
  folder: string,
  namespace: string,
  labKubeconfig: string,
  options: LessonContextOptions = {},
): Promise<string> {
  const files = [path.join(folder, `.kubeconfig-${namespace}`), labKubeconfig, secondKubeconfigIn(folder)] as const;
  await pinLessonContext(files, namespace, options);
  return files.join(path.delimiter); // kubectl skips files that are missing
}

/** Where the context of a lesson's second cluster is, if it has one. */
export const secondKubeconfigIn = (folder: string): string => path.join(secondLabFolder(folder), 'context');

/** Deletes what resets have kept of the learner's files. */
export const deleteBackup = (folder: string): Promise<void> =>
  rm(path.join(folder, backupFolder), { recursive: true, force: true });

/** Deletes the learner's copy of a lesson. What they made or changed moves to a new numbered folder in `backups`. */
export async function discardLessonFiles(lesson: string, folder: string, backups: string): Promise<void> {
  if (existsSync(folder)) await backUp(folder, await listChanges(lesson, folder), backups);
  await rm(folder, { recursive: true, force: true });
}

/** Moves files into a new numbered folder, and resolves with its path. Without files, it makes none. */
async function backUp(folder: string, names: readonly string[], backups: string): Promise<string | undefined> {
  if (names.length === 0) return undefined;
  await mkdir(backups, { recursive: true });
  const numbers = (await readdir(backups)).filter((name) => /^\d{1,9}$/.test(name)).map(Number);
  const backup = path.join(backups, String(Math.max(0, ...numbers) + 1));
  await mkdir(backup); // fails if another window has just taken the number
  for (const name of names) {
    await mkdir(path.dirname(path.join(backup, name)), { recursive: true });
    await system.replaceFile(path.join(folder, name), path.join(backup, name));
  }
  return backup;
}

/** The files and links that the learner has made or changed, relative to their folder. */
async function listChanges(
  lesson: string,
  folder: string,
  skipped: readonly string[] = [],
  below = '',
): Promise<readonly string[]> {
  const changes: (readonly string[])[] = [];
  for (const entry of await readdir(path.join(folder, below), { withFileTypes: true })) {
    const name = path.join(below, entry.name);
    if (skipped.includes(name) || generated.test(entry.name)) continue;
    if (entry.name === '.git' || entry.isSymbolicLink()) changes.push([name]);
    else if (entry.isDirectory()) changes.push(await listChanges(lesson, folder, skipped, name));
    else if (await hasOwnContent(path.join(folder, name), path.join(lesson, name))) changes.push([name]);
  }
  return changes.flat();
}

/** An empty file has none. One that can't be read may have. */
async function hasOwnContent(file: string, original: string): Promise<boolean> {
  const { size } = await lstat(file);
  const shipped = await readFile(original).catch(() => undefined);
  if (size !== shipped?.length) return size > 0;
  return (await readFile(file).catch(() => undefined))?.equals(shipped) !== true;
}

/** Deletes everything in a folder except `spared` and the folders that `model` also has. */
async function empty(folder: string, model: string, spared?: string): Promise<void> {
  const kept = new Set(await readdir(model).catch(() => [])); // the lesson lacks a folder that the learner made
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (entry.name === spared) continue;
    const place = path.join(folder, entry.name);
    if (!entry.isDirectory()) await rm(place, { force: true });
    else {
      await empty(place, path.join(model, entry.name));
      // Fails if a terminal is open in this folder.
      if (!kept.has(entry.name)) await rmdir(place).catch(() => undefined);
    }
  }
}
