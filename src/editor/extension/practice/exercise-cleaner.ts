import type * as vscode from 'vscode';
import { messageOf } from '../../../base/index.ts';
import { needsOwnLab } from '../../practice/index.ts';
import { closeLessonFiles, type Workplace } from '../lessons/lesson-workplace.ts';
import type { PracticeStore } from './practice-store.ts';

/** Deletes the objects, files and progress of exercises that the learner has left. */
export interface ExerciseCleaner {
  /** Spares the latest exercise, a running exam's tasks, and labs in use. Never rejects: the next call tries again. */
  sweep(): Promise<void>;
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
  return {
    async sweep() {
      const stored = await library.exercises.stored();
      const { latest, exam } = store.get();
      const spared = [latest, ...(exam?.tasks ?? [])].map((one) => one?.lessonId);
      for (const id of stored.filter((one) => !spared.includes(one) && !running.has(one)))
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
