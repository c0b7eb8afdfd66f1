import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Lesson } from '../../../lessons/index.ts';
import { ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import type { Replays } from '../run/run-tools.ts';
import { backupFolder } from '../scene/lesson-files.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { isReplayRunning, readReplayMarker } from '../workplace/replay-marker.ts';
import { mayReplay, requireGit } from './replay-questions.ts';

/** Replays in VS Code, with its dialogs and the labs' marker files. The player is loaded for the first one. */
export function createReplays(tools: LessonTools): Replays {
  const { cluster, library } = tools;
  const dataDirOf = (lesson: Lesson): string => cluster.folderOf(ownLabIdOf(lesson));
  return {
    readMarker(lesson) {
      const target = library.canReplay(lesson) ? readReplayMarker(dataDirOf(lesson)) : undefined;
      return lesson.steps.some(({ id }) => id === target?.stepId) ? target : undefined;
    },
    isRunning: (lesson) => isReplayRunning(dataDirOf(lesson)),
    findBackups: (lesson) =>
      existsSync(path.join(library.folderPathOf(lesson), backupFolder)) ? backupFolder : undefined,
    async confirm(lesson, target, { isRetry, hasOnlyPlayersWork }) {
      await requireGit(lesson);
      return hasOnlyPlayersWork || mayReplay(tools, lesson, target, isRetry);
    },
    rebuild: async (request) => (await import('./rebuild-lab.ts')).rebuildLab(tools, request),
  };
}
