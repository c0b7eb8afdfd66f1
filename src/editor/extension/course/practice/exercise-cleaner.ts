import { existsSync } from 'node:fs';
import type * as vscode from 'vscode';
import { messageOf } from '../../../../base/index.ts';
import { needsOwnLab } from '../../../practice/index.ts';
import { closeLessonFiles, type Workplace } from '../workplace/lesson-workplace.ts';
import type { PracticeStore } from '../library/practice-store.ts';

/** Deletes the objects, files and progress of exercises that the learner has left. */
export interface ExerciseCleaner {
  /**
   * Spares the latest exercise, a running exam's tasks, and those with a lab, which may have the learner's own data.
   * `agreedIds` go with their labs, unless these are in use. Never rejects: the next call tries again.
   */
  sweep(agreedIds?: readonly string[]): Promise<void>;
  /** True if the exercise has a throw-away lab on the disk. */
  hasLab(lessonId: string): boolean;
  /** The exercises that are left only because of their labs. */
  listLeftLabs(): Promise<readonly string[]>;
  /** Resolves when an exercise is not being deleted, so that it can be opened again. */
  whenSettled(lessonId: string): Promise<void>;
}

/** It finds exercises by their folders, which are written first and deleted last. So a crash loses none. */
export function createExerciseCleaner(
  { cluster, library, log }: Workplace & { readonly log: vscode.LogOutputChannel },
  store: PracticeStore,
): ExerciseCleaner {
  const running = new Map<string, Promise<void>>();
  const discard = async (lessonId: string) => {
    const lesson = await library.find(lessonId);
    if (lesson !== undefined) {
      if (needsOwnLab(lesson) && (await cluster.isInUse(lessonId))) return;
      await closeLessonFiles({ library }, lesson);
      if (!needsOwnLab(lesson)) await library.sceneOf(lesson, await cluster.own.start()).clear();
    }
    await library.discardExercise(lessonId);
  };
  const hasLab = (lessonId: string): boolean => existsSync(cluster.folderOf(lessonId));
  const listLeft = async (): Promise<readonly string[]> => {
    const stored = await library.exercises.stored();
    const { latest, exam } = store.get();
    const spared = [latest, ...(exam?.tasks ?? [])].map((one) => one?.lessonId);
    return stored.filter((id) => !spared.includes(id));
  };
  return {
    hasLab,
    listLeftLabs: async () => (await listLeft()).filter(hasLab),
    async sweep(agreedIds = []) {
      const mayGo = (id: string): boolean => agreedIds.includes(id) || !hasLab(id);
      for (const id of (await listLeft()).filter((one) => mayGo(one) && !running.has(one)))
        running.set(
          id,
          discard(id)
            .catch((error: unknown) => log.warn(`${id} is not cleaned up yet: ${messageOf(error)}`))
            .finally(() => running.delete(id)),
        );
      await Promise.all(running.values());
    },
    whenSettled: async (lessonId) => running.get(lessonId),
  };
}
