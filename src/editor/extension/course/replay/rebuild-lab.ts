import path from 'node:path';
import * as vscode from 'vscode';
import { repeatAfterSleep } from '../../../../platform/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { type Lesson, type LessonProgress, playedStepsOf } from '../../../lessons/index.ts';
import { connectSession } from '../../cluster/connection/session.ts';
import { findPlaces } from '../../cluster/lab/window-lab.ts';
import { deleteSecondCluster, leaveUsersLab } from '../workplace/lesson-labs.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { closeLessonFiles, saveAllLessonFiles } from '../workplace/lesson-workplace.ts';
import { runtime } from '../../runtime/runtime.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import { parseLearnerScript, readLearnerScript, scriptsOf, type StepScript } from '../player/learner-script.ts';
import { replayLanguage, replayLesson } from '../player/replay-lesson.ts';
import { lockForReplay, readReplayMarker, removeReplayMarker, writeReplayMarker } from '../workplace/replay-marker.ts';
import { putFilesBack } from './put-files-back.ts';
import { portsOfSolutions, requirePorts } from './replay-ports.ts';
import { createWaiter, waitMsMax } from '../player/waiter.ts';
import type { ReplayRequest } from '../run/run-tools.ts';
import { ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { findOwnValues } from '../player/own-values.ts';
import { messageOf } from '../../../../base/index.ts';

type Rebuild = ReplayRequest & { readonly labId: string; readonly ownValues?: LessonProgress['values'] };

/** Replaces a lesson's lab by that of its solutions, and its files too unless it is resumed. End the session first. */
export async function rebuildLab(tools: LessonTools, request: ReplayRequest): Promise<void> {
  const { cluster, library } = tools;
  const { lesson, target, signal } = request;
  const labId = ownLabIdOf(lesson) ?? '';
  const rebuild: Rebuild = { ...request, labId };
  const scripts = parseLearnerScript(readLearnerScript(library.sourceOf(lesson)), lesson);
  const steps = playedStepsOf(lesson, target);
  const ports = portsOfSolutions(steps, scriptsOf(lesson, steps, scripts));
  const dataDir = cluster.folderOf(labId);
  const lock = await lockForReplay(dataDir);
  try {
    await saveAllLessonFiles(tools, lesson);
    await returnOwnFiles(tools, rebuild); // of a replay that was killed
    tools.terminal.endPrograms(lesson.id);
    tools.forwards.stopAll();
    await requirePorts(tools, ports);
    signal.throwIfAborted();
    if (cluster.exerciseId !== labId) {
      await leaveUsersLab(tools, lesson); // the run then shows the lesson's own lab
      signal.throwIfAborted();
      await requirePorts(tools, ports); // what the user's lab still holds was not the lesson's
    }
    let { onBackup } = rebuild;
    const renewAndPlay = async (ownValues: LessonProgress['values']): Promise<LessonProgress> => {
      await renewLab(tools, { ...rebuild, onBackup });
      onBackup = () => undefined; // a later backup has only the player's files
      try {
        signal.throwIfAborted();
        return await play(tools, { ...rebuild, ownValues }, scripts);
      } finally {
        await returnOwnFiles(tools, rebuild);
      }
    };
    const playWith = (values: LessonProgress['values']): Promise<LessonProgress> =>
      repeatAfterSleep(realClock, () => renewAndPlay(values), signal);
    const own = findOwnValues(lesson, library.sourceOf(lesson), library.progressOf(lesson.id), target);
    // A solution may not work with every value, such as a name that YAML reads as a number.
    const played = await playWith(own).catch((error: unknown) => {
      const isCancelled = signal.aborted || error instanceof vscode.CancellationError;
      if (isCancelled || !steps.some(({ asks }) => asks.some(({ id }) => id in own))) throw error;
      tools.log.warn(`The replay goes on with the example's values: ${messageOf(error)}`);
      return playWith({});
    });
    request.onPlayed(played);
    await removeReplayMarker(dataDir);
  } finally {
    lock.dispose();
  }
}

async function renewLab(tools: LessonTools, { lesson, labId, target, signal, onBackup }: Rebuild): Promise<void> {
  const { cluster, library } = tools;
  // Only while the lab is stopped, because its containers write to their bind mounts.
  await cluster.remove(labId, async () => {
    signal.throwIfAborted();
    const { stepId, isShown, isResumed } = target;
    const marker = { stepId, isShown, ...(isResumed && { isResumed }) };
    await writeReplayMarker(cluster.folderOf(labId), marker);
    await closeLessonFiles(tools, lesson);
    const backup = await library.renewFiles(lesson);
    const ownFiles = backup && path.relative(library.folderPathOf(lesson), backup);
    if (ownFiles && isResumed) await writeReplayMarker(cluster.folderOf(labId), { ...marker, ownFiles });
    else if (ownFiles) onBackup(ownFiles);
    await deleteSecondCluster(tools, lesson);
  });
}

/** Does nothing unless a resumed replay has put the learner's files aside. */
async function returnOwnFiles({ cluster, library }: LessonTools, { lesson, labId, onBackup }: Rebuild): Promise<void> {
  const marker = readReplayMarker(cluster.folderOf(labId));
  if (marker?.ownFiles === undefined) return;
  const { ownFiles, ...target } = marker;
  if (await putFilesBack(library.sourceOf(lesson), library.folderPathOf(lesson), ownFiles)) onBackup(ownFiles);
  await writeReplayMarker(cluster.folderOf(labId), target);
}

async function play(tools: LessonTools, rebuild: Rebuild, scripts: readonly StepScript[]): Promise<LessonProgress> {
  const { context, log, cluster, library } = tools;
  const { lesson, labId, signal } = rebuild;
  const { cliPath, dataDir, onLog } = findPlaces(context, log, labId);
  const requireLab = (): void => {
    if (cluster.exerciseId !== labId) throw new vscode.CancellationError();
  };
  const killAndRestart = async (): Promise<void> => {
    requireLab();
    const { pid } = cluster;
    if (pid !== undefined) process.kill(pid, 'SIGKILL');
    const isBack = (): boolean => cluster.pid !== undefined && cluster.pid !== pid;
    await createWaiter(realClock, () => undefined, signal).until(() => 'the lab does not restart', isBack);
  };

  requireLab();
  const lab = await connectSession((await cluster.start()).kubeconfigPath, waitMsMax, onLog);
  const scene = library.sceneOf(lesson, lab, true);
  try {
    const shell = {
      start: runtime().startShell,
      cliPath,
      environment: shellEnvironment(lesson),
      labFolder: dataDir,
      language: replayLanguage(currentLanguage().language, scripts, library.isBuiltIn(lesson)),
    };
    const folders = { source: library.sourceOf(lesson), folder: library.folderPathOf(lesson) };
    return await replayLesson({ ...rebuild, ...folders, lab, scene, shell, killAndRestart });
  } finally {
    lab.dispose(); // first, so that a cancelled scene stops waiting
    await scene.dispose();
  }
}

/** None of the user's variables, which could name another cluster or Docker. */
function shellEnvironment({ repository }: Lesson): NodeJS.ProcessEnv {
  const names = ['SystemRoot', 'TEMP', 'TMP', 'TMPDIR', 'LD_LIBRARY_PATH', ...(repository ? ['PATH', 'PATHEXT'] : [])];
  return { ...Object.fromEntries(names.map((name) => [name, process.env[name]])), ELECTRON_RUN_AS_NODE: '1' };
}
