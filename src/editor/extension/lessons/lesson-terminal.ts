import type * as vscode from 'vscode';
import { isInputFor, isOnlyInput, type Lesson, type LessonCommand, type LessonState } from '../../lessons/index.ts';
import { ProtocolError } from '../../../formats/messages/index.ts';
import { t } from '../ui/l10n.ts';
import { isDoneWithFile, saveLessonFiles, terminalPlaceOf } from './lesson-workplace.ts';
import { isAboutGraph, mainPaneOf } from './main-pane.ts';
import { showWarning } from '../ui/notifications.ts';
import { showsInGraph, uncoverGraph } from './lesson-graph.ts';
import type { LessonTools } from './lesson-tools.ts';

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
  // An apply may fail, and then its file must stay in sight. So the graph waits for its end, if the shell reports that.
  const uncovers = isDoneWithFile(text)
    ? showsInGraph(lesson, text) && !terminal.reportsAllCommands
    : isAboutGraph(lesson, step);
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

/**
 * A step whose command keeps running shows two terminals. Other steps need the full width for kubectl's tables.
 * Returns a promise if it joins them. Until that resolves, a terminal may take the focus.
 */
export function arrangeTerminals(
  { layout, terminal }: LessonTools,
  { lesson, step }: LessonState,
): Promise<void> | undefined {
  layout.giveHeightTo(mainPaneOf(lesson, step.id));
  if (step.commands.some(({ keepsRunning }) => keepsRunning)) return void layout.splitNewTerminals();
  return layout.joinTerminals()?.then((hasJoined) => (hasJoined ? terminal.revealIdle(lesson.id) : undefined));
}
