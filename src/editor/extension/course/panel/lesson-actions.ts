/** The buttons of a lesson's page that change its run. `lesson-requests.ts` has those that only use the window. */
import * as vscode from 'vscode';
import {
  commandsAfterRestart,
  isFinished,
  type Lesson,
  lessonReferenceOf,
  type LessonSession,
  resumeTargetOf,
  withoutLab,
} from '../../../lessons/index.ts';
import type { LessonPanelMessage } from '../../../protocol/index.ts';
import { mayRestoreNodesOf } from '../../cluster/break/restore-nodes.ts';
import { ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { hideErrorToasts } from '../../ui/notifications.ts';
import type { LessonRun } from '../run/lesson-run.ts';
import { SceneError } from '../scene/scene-error.ts';
import { runInTerminal } from '../workplace/lesson-terminal.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { makeRoom, mayDeleteLab, mayStartOver, offerStartOver } from '../workplace/start-over.ts';
import { answerWindowRequest, type ShownLesson } from './lesson-requests.ts';
import type { LiveLesson } from './live-lesson.ts';
import type { StepWindow } from './step-window.ts';
import { terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { columnBeside } from '../../ui/editor-column.ts';
import { untilActive } from '../../ui/panel.ts';
import { restoreFile } from './restore-file.ts';

/** The lesson on whose page the learner has acted. After a wait, its run may be closed, and then does nothing. */
export interface OpenLesson extends ShownLesson {
  readonly tools: LessonTools;
  readonly run: LessonRun<LiveLesson>;
  readonly window: StepWindow;
  bringTerminal(): Promise<void>;
}

/** Does what a message from the page of this step asks for. */
export async function actOnLesson(open: OpenLesson, stepId: string, message: LessonPanelMessage): Promise<unknown> {
  const { tools, run, window } = open;
  const onStep = (act: (session: LessonSession) => void): Promise<boolean> => run.actOnStep(stepId, act);
  const isShown = run.state.step.id === stepId;
  switch (message.type) {
    case 'choose':
      return onStep((session) => session.choose(message.question, message.option));
    case 'write':
      return onStep((session) => session.write(message.part, message.text));
    case 'compare':
      return onStep((session) => session.compare());
    case 'revealHint':
      return onStep((session) => session.revealHint());
    case 'openStep':
      return run.openStep(message.stepId);
    case 'next':
    case 'skip':
      hideErrorToasts();
      return (await run.leaveStep(stepId, message.type)) && window.putFilesBehind();
    case 'runTrial':
      return isShown && runTrial(open);
    case 'stopTrial':
      return run.live?.scene.project?.stopTrial();
    case 'retry':
      return isShown && retry(open);
    case 'restoreFile':
      return isShown && restoreAndShow(open, message.path);
    case 'startAt':
    case 'showStep':
      return run.replay({ stepId: message.stepId, isShown: message.type === 'showStep' });
    case 'cancelReplay':
      return run.cancelReplay();
    case 'setScene':
      return removeObstacle(open);
    case 'stopOtherLab':
      return run.live?.warnings.stopOtherLab();
    case 'cleanUp':
      return cleanUp(open);
    case 'reset':
      return startOverAfterAsking(open);
    case 'openLesson':
      return leaveFor(open, 'drydock.openLesson', message.lessonId);
    case 'practiseLesson':
      return leaveFor(open, 'drydock.nextExercise', run.lesson.id);
    case 'runCommand':
      return isShown && answerWindowRequest(tools, open, message);
    case 'createSummaryFile':
      window.leaveRecap();
      return answerWindowRequest(tools, open, message);
    default:
      return answerWindowRequest(tools, open, message);
  }
}

/** Deletes the lesson's progress, files and objects. Ask first. */
export async function startOver(open: OpenLesson): Promise<void> {
  const { run, tools } = open;
  if (ownLabIdOf(run.lesson) !== undefined) return run.clear('startOver');
  if (run.phaseName === 'closed') return;
  await tools.cluster.start();
  if (!(await run.resetSession())) return; // the page shows the scene's error
  await tools.library.folderOf(run.lesson, true);
  if (run.live === undefined) return;
  await terminalPlaceOf(tools, run.lesson); // a terminal that is open needs its kubeconfig again
  await open.bringTerminal();
}

async function startOverAfterAsking(open: OpenLesson): Promise<void> {
  if (await mayStartOver(open.run.lesson, open.run.labId)) await startOver(open);
}

async function retry(open: OpenLesson): Promise<void> {
  const { run, tools } = open;
  if (tools.library.canReplay(run.lesson)) return run.replay({ stepId: run.state.step.id, isShown: false });
  if (await offerStartOver(run.lesson)) await startOverAfterAsking(open);
}

async function restoreAndShow({ run, tools, panel }: OpenLesson, file: string): Promise<void> {
  if (run.live === undefined) return;
  await restoreFile(run.live.files, tools.library.folderPathOf(run.lesson), file, async (uri) => {
    await untilActive(panel);
    await tools.layout.makeRoomAboveTerminal();
    const viewColumn = columnBeside(panel.viewColumn);
    await tools.layout.showFile(() => vscode.window.showTextDocument(uri, { viewColumn, preview: false }));
  });
}

/** Does what the scene's button offers. That may be to clean up another lesson, which uses the whole cluster. */
async function removeObstacle(open: OpenLesson): Promise<void> {
  const { run, tools } = open;
  const { scene } = run.state;
  const session = run.live?.session;
  if (scene === 'lost') return goOnWithoutLab(open);
  if (!(scene instanceof Error)) {
    if (scene === 'restarted')
      for (const command of commandsAfterRestart(run.state)) await runInTerminal(tools, run.lesson, command);
    return session?.resume();
  }

  const { reason, subject } = scene instanceof SceneError ? scene : {};
  const other = reason === 'taken' ? (await tools.library.lessons()).find(({ id }) => id === subject) : undefined;
  if (other !== undefined && !(await mayCleanUp(tools, other))) return;
  if (other !== undefined) await makeRoom(tools, other);
  run.setSceneAgain();
}

/** The lab lacks the work of the done steps. Unless the learner has deleted it, their files and steps stay. */
async function goOnWithoutLab(open: OpenLesson): Promise<void> {
  const { run, tools } = open;
  const { lesson, progress, damage } = run.state;
  const canReplay = tools.library.canReplay(run.lesson);
  if (damage !== undefined) return canReplay ? retry(open) : startOverAfterAsking(open);
  if (canReplay) return run.replay(resumeTargetOf(lesson, progress));
  tools.library.saveProgress(lesson.id, withoutLab(progress));
}

async function cleanUp({ run, tools }: OpenLesson): Promise<void> {
  const isAgreed = await (run.labId === undefined ? mayCleanUp(tools, run.lesson) : mayDeleteLab(run.labId));
  if (isAgreed) await (ownLabIdOf(run.lesson) === undefined ? run.live?.session.cleanUp() : run.clear('cleanUp'));
}

async function mayCleanUp({ cluster: { session } }: LessonTools, lesson: Lesson): Promise<boolean> {
  return session === undefined || mayRestoreNodesOf(session, lesson);
}

/** Leaves the lesson for what a command opens. */
async function leaveFor(
  open: OpenLesson,
  command: 'drydock.openLesson' | 'drydock.nextExercise',
  lessonId: string,
): Promise<void> {
  const { run, tools, panel } = open;
  const { lesson } = run;
  if (lesson.usesWholeCluster && run.labId === undefined && isFinished(lesson, run.state.progress)) await cleanUp(open);
  if (run.phaseName === 'closed') return;
  tools.graph.uncover(panel.viewColumn);
  void vscode.commands.executeCommand(command, lessonReferenceOf(lessonId));
}

function runTrial({ run, tools, panel }: OpenLesson): void {
  const check = run.state.step.checks.find((one) => one.kind === 'trial');
  if (check === undefined) return;
  tools.graph.showBeside(panel.viewColumn);
  void run.live?.scene.project?.runTrial(check.trial);
}
