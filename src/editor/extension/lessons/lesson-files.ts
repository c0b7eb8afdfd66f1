import { cp, lstat, mkdir, readdir, readFile, rm, rmdir } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { secondLabFolder } from '../../../tools/shared/index.ts';
import type { Lesson } from '../../lessons/index.ts';
import { type LessonContextOptions, pinLessonContext } from './lesson-context.ts';
import { makeLessonRepository } from './lesson-repository.ts';

/** In the learner's folder. It has the last version of each file that the learner made or changed before a reset. */
export const backupFolder = 'drydock-backup';

/** Not the learner's own writing. */
const generated = /^(?:\.git|\.kubeconfig-.*|\.?venv|node_modules|__pycache__)$/;

/**
 * Copies the files of a lesson to the learner's folder. Files that the learner has changed stay, unless `fresh` is
 * true: then they go to `backupFolder`. The lesson's own folders always stay, because a terminal may be open in one: it
 * would lose its folder, and Windows refuses to delete it.
 */
export async function copyLessonFiles(
  lesson: string,
  folder: string,
  fresh: boolean,
  isRepository = false,
): Promise<void> {
  await mkdir(folder, { recursive: true });
  const files = path.join(lesson, 'files');
  if (fresh) await backUpChanges(lesson, folder);
  if (fresh) await empty(folder, lesson, backupFolder);
  if (existsSync(files)) await cp(files, path.join(folder, 'files'), { recursive: true, force: fresh });
  if (isRepository) await makeLessonRepository(path.join(folder, 'files'));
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

async function backUpChanges(lesson: string, folder: string, below = ''): Promise<void> {
  for (const entry of await readdir(path.join(folder, below), { withFileTypes: true })) {
    const name = path.join(below, entry.name);
    if (name === backupFolder || generated.test(entry.name)) continue;
    const [own, copy] = [path.join(folder, name), path.join(folder, backupFolder, name)];
    if (entry.isDirectory()) {
      if (existsSync(copy) && !(await lstat(copy)).isDirectory()) await rm(copy);
      await backUpChanges(lesson, folder, name);
    } else if (entry.isFile() && (await hasOwnContent(own, path.join(lesson, name)))) {
      await rm(copy, { recursive: true, force: true });
      await cp(own, copy);
    }
  }
}

/** An empty file has none, so that it never replaces an earlier backup. Neither has one that can't be read. */
async function hasOwnContent(file: string, original: string): Promise<boolean> {
  const [content, shipped] = await Promise.all([file, original].map((one) => readFile(one).catch(() => undefined)));
  return content !== undefined && content.length > 0 && shipped?.equals(content) !== true;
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
