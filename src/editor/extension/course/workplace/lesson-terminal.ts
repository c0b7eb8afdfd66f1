import type * as vscode from 'vscode';
import {
  isAboutGraph,
  isInputFor,
  isOnlyInput,
  type Lesson,
  type LessonCommand,
  type LessonState,
  viewAt,
} from '../../../lessons/index.ts';
import { withPlainToolName } from '../../../../formats/index.ts';
import { ProtocolError } from '../../../../formats/messages/index.ts';
import { t } from '../../ui/l10n.ts';
import { isDoneWithFile, saveLessonFiles, showsUnsavedFile, terminalPlaceOf } from './lesson-workplace.ts';
import { showWarning } from '../../ui/notifications.ts';
import { showsInGraph, uncoverGraph } from './lesson-graph.ts';
import type { LessonTools } from './lesson-tools.ts';

/** A command that changes what the Docker tab draws, such as `docker compose -f a.yaml up`, but not `docker logs`. */
const dockerChange =
  /^\s*docker[ -](?:(?:image|container|volume|network|buildx|compose(?: -\S+ \S+)*) )?(?:build|run|create|start|restart|stop|kill|rmi?|prune|tag|commit|push|pull|(?:dis)?connect|up|down)\b/;

/** True if the graph has more to show than the editor, once this command has succeeded. */
export function hasResultInGraph({ lesson, step }: Pick<LessonState, 'lesson' | 'step'>, line: string): boolean {
  const command = withPlainToolName(line);
  if (dockerChange.test(command)) return viewAt(lesson, step) === 'docker' && !showsUnsavedFile();
  return showsInGraph(lesson, command);
}

/** Runs the command of a Run button. Accepts only commands that the shown step offers. column: that of the lesson. */
export async function runStepCommand(
  tools: LessonTools,
  { lesson, step }: LessonState,
  text: string,
  column: vscode.ViewColumn | undefined,
): Promise<void> {
  const { terminal } = tools;
  const command = step.commands.find(({ run, lacksValue }) => run === text && !lacksValue);
  if (command === undefined) throw new ProtocolError('the step has no such command');
  await saveLessonFiles(tools, lesson);
  if (terminal.sendInput(text, lesson.id, (running) => isInputFor(lesson, command, running))) return;
  if (isOnlyInput(lesson, command))
    return void showWarning(
      t('Run the lesson’s earlier command first. This line is for a program that does not run yet.'),
    );
  // If an apply or a build fails, its file must stay in sight. So the graph waits for the end, if the shell reports it.
  const uncovers = hasResultInGraph({ lesson, step }, text)
    ? !terminal.reportsAllCommands
    : !isDoneWithFile(text) && isAboutGraph(lesson, step);
  if (uncovers) uncoverGraph(tools, lesson, column);
  await runInTerminal(tools, lesson, command);
}

/** A command that keeps running gets a terminal of its own. */
export async function runInTerminal(
  tools: LessonTools,
  lesson: Lesson,
  { run: text, keepsRunning }: LessonCommand,
): Promise<void> {
  const own = { name: text.split(' ').slice(0, 2).join(' '), role: 'program' } as const;
  await tools.terminal.run(text, await terminalPlaceOf(tools, lesson, keepsRunning ? own : undefined));
}
