import * as vscode from 'vscode';
import type { Clock } from '../../../../platform/index.ts';
import { showError } from '../../ui/notifications.ts';
import { sayReadError } from '../../ui/user-text.ts';
import { createReplays } from '../replay/window-replays.ts';
import type { RunTools } from '../run/run-tools.ts';
import { clearLesson } from '../workplace/lesson-labs.ts';
import { runInTerminal } from '../workplace/lesson-terminal.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { closeLessonFiles, terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { isHalfSetUp } from '../workplace/set-up-marker.ts';
import { deleteLessonWork } from '../workplace/start-over.ts';
import { LiveLesson } from './live-lesson.ts';

/** Connects the runs of lessons to VS Code. */
export function createRunTools(tools: LessonTools, clock: Clock): RunTools<LiveLesson> {
  const { cluster, library, terminal } = tools;
  const notify = (error: unknown): void => {
    if (!(error instanceof vscode.CancellationError)) void showError(sayReadError(error));
  };
  return {
    clock,
    labs: cluster,
    library,
    terminals: {
      endPrograms: (lessonId) => terminal.endPrograms(lessonId),
      async restartCommands(lesson, commands) {
        for (const command of commands) await runInTerminal(tools, lesson, command);
        await terminal.open(await terminalPlaceOf(tools, lesson));
      },
    },
    replays: createReplays(tools),
    isFocused: () => vscode.window.state.focused,
    isHalfSetUp: (lesson, labId) => isHalfSetUp(tools, lesson, labId),
    startSession: (lab, lesson, progress) => new LiveLesson(tools, lab, lesson, progress),
    async clear(lesson, clearing) {
      if (clearing === 'startOver') return deleteLessonWork(tools, lesson);
      await clearLesson(tools, lesson);
      await closeLessonFiles(tools, lesson).catch(notify);
    },
    notify,
  };
}
