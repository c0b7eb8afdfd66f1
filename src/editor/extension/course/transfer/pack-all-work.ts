/** Makes the archive of all work. It needs no VS Code, so a browser that the site refuses can make it too. */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { formatProgressFile, type LessonProgress } from '../../../lessons/index.ts';
import { toExportedPractice } from '../../../practice/index.ts';
import { isExercise } from '../library/exercise-shelf.ts';
import type { PracticeState } from '../library/practice-store.ts';
import { collectFiles } from './collect-files.ts';
import type { LeftOut } from './left-out.ts';
import { packWork } from './work-archive.ts';
import { lessonIdOfFolder, listWorkFolders, type WorkPlaces } from './work-folders.ts';

/** What is stored beside the files. */
export interface WorkState {
  /** Without exercises. */
  readonly progress: ReadonlyMap<string, LessonProgress>;
  progressOf(lessonId: string): LessonProgress;
  readonly practice: PracticeState;
  /** False in Restricted Mode. The archive would make the open folder's lessons look like the user's own. */
  readonly isTrusted: boolean;
  /** True on the site, where the home folder has nothing but Drydock and the user's files. */
  readonly isInTab: boolean;
}

/** Rejects if the work is beyond the limits of an archive. */
export async function packAllWork(
  places: WorkPlaces,
  state: WorkState,
): Promise<{ readonly bytes: Uint8Array; readonly fileCount: number; readonly leftOut: readonly LeftOut[] }> {
  const folders = await listWorkFolders(places);
  const untrusted = folders.filter(({ kind }) => kind === 'ownLessons' && !state.isTrusted);
  const collected = await collectFiles(folders.filter((folder) => !untrusted.includes(folder)));
  const leftOut: LeftOut[] = [
    ...collected.leftOut,
    ...untrusted
      .filter((one) => existsSync(one.path))
      .map(({ label }): LeftOut => ({ reason: 'untrusted', path: label })),
    ...(state.isInTab ? await listOutside(places) : []),
  ];

  const exerciseIds = folders.flatMap(({ name }) => lessonIdOfFolder(name) ?? []).filter(isExercise);
  const work = {
    progress: formatProgressFile(state.progress, toExportedPractice(state.practice.record, state.practice.exam)),
    exercises: formatProgressFile(new Map(exerciseIds.map((id) => [id, state.progressOf(id)]))),
    latestExercise: state.practice.latest?.lessonId,
    files: collected.files,
  };
  const fileCount = work.files.filter(({ isFolder }) => !isFolder).length;
  return { bytes: await packWork(work, leftOut), fileCount, leftOut };
}

/** What the user has saved beside the workspace. */
async function listOutside({ workspace, project, storage }: WorkPlaces): Promise<readonly LeftOut[]> {
  const isKnown = (place: string): boolean =>
    [workspace, project, storage].some((known) => `${known}${path.sep}`.startsWith(`${place}${path.sep}`));
  const places = (await readdir(homedir())).map((name) => path.join(homedir(), name));
  return places.filter((place) => !isKnown(place)).map((place) => ({ reason: 'outside', path: place }));
}
