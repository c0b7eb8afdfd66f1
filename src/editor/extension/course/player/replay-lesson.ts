import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DisposableStore, type Language } from '../../../../base/index.ts';
import { controlPlaneName, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { rm } from '../../../../platform/real/systems/index.ts';
import {
  type Lesson,
  type LessonProgress,
  type LessonScene,
  lessonNameOf,
  noProgress,
  playedStepsOf,
  type ReplayTarget,
  startLessonSession,
} from '../../../lessons/index.ts';
import type { ReplayEntry } from '../../../protocol/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { lessonKubeconfig, terminalFolderOf } from '../scene/lesson-files.ts';
import { createLessonReach } from '../scene/lesson-reach.ts';
import type { LabShellOptions } from './lab-shell.ts';
import { scriptsOf, type StepScript } from './learner-script.ts';
import { answerStep, type Desk, reportCommand, solveStep, waitForStep } from './player.ts';
import { PlayerTerminals } from './player-terminals.ts';
import { Transcript } from './transcript.ts';
import { createWaiter } from './waiter.ts';
import { readScriptsWith } from './own-values.ts';

/** While a step is shown, the learner gets so long to read each command and edit. */
export const readingMs = 2000;
const reportPeriodMs = 200;

/** What a replay needs. The lab is new, and the folder has the lesson's original files. */
export interface ReplayOptions extends Pick<Desk, 'source' | 'folder' | 'killAndRestart'> {
  readonly lesson: Lesson;
  readonly target: ReplayTarget;
  /** The learner's values, which replace the script's. See findOwnValues. */
  readonly ownValues?: LessonProgress['values'] | undefined;
  /** A connection that outlives `killAndRestart`. */
  readonly lab: LabSession;
  readonly scene: LessonScene;
  readonly shell: Pick<LabShellOptions, 'start' | 'cliPath' | 'environment'> &
    Omit<LabShellOptions['settings'], 'ownFolder'>;
  readonly signal: AbortSignal;
  /** Is called several times a second, and after the last change. */
  onReport(stepId: string, entries: readonly ReplayEntry[]): void;
}

/** Plays a lesson with its author's solutions, in a hidden lab shell. Resolves with the player's progress. */
export async function replayLesson(options: ReplayOptions): Promise<LessonProgress> {
  const { lesson, lab, scene, folder, shell, signal } = options;
  const { client, clock } = lab;
  const seenLines = new Set<string>();
  const waiter = createWaiter(clock, () => seenLines, signal);
  const kubeconfig = await lessonKubeconfig(folder, lesson.namespace, lab.kubeconfigPath);
  const home = await mkdtemp(path.join(tmpdir(), 'drydock-replay-'));
  const terminals = new PlayerTerminals({
    ...shell,
    waiter,
    staysInLab: true,
    settings: { labFolder: shell.labFolder, language: shell.language, ownFolder: path.join(home, 'terminal') },
    environment: { ...shell.environment, HOME: home, USERPROFILE: home },
  });

  const store = new DisposableStore();
  try {
    const events = lab.objects.informer(resourceRefs.Event);
    store.add(events.addEventHandler({ onAdd: ({ message = '' }) => waiter.noteProgress(message) }));
    const reach = createLessonReach(lab, folder);
    const session = store.add(
      startLessonSession({ lesson, progress: noProgress, client, scene, reach, clock, keepsValues: true }),
    );
    const reported: Promise<void>[] = [];
    const workingFolder = terminalFolderOf(lesson, folder);
    const place = { workspaceFolders: [], lesson: { id: lessonNameOf(lesson.id), folder }, workingFolder, kubeconfig };
    // Without trust, the shell starts none of the computer's programs. Only git needs it.
    const terminal = store.add(
      terminals.enter(place, lesson.repository, (event) => reported.push(reportCommand(session, event))),
    );
    const settled = (): Promise<unknown> => Promise.all(reported.splice(0));
    await playSteps(options, { ...options, sessions: [session], client, terminal, waiter, settled, typed: undefined });
    // The session has outlived any `kill`. With its start time, the learner's session would wait to resume the step.
    const { metadata } = await client.resource(resourceRefs.ControlPlane).get({ name: controlPlaneName });
    const { progress } = session.state;
    return {
      ...progress,
      values: { ...options.ownValues, ...progress.values },
      labStartTime: metadata.creationTimestamp,
    };
  } finally {
    store.dispose();
    await terminals.stop();
    await rm(home, { recursive: true, force: true }).catch(() => undefined); // the replay has not failed
  }
}

/**
 * The language of a replay's shell. A teacher's script is checked only in English, so a text that it waits for may be
 * one of Drydock's hints. The course's scripts wait for none.
 */
export function replayLanguage(preferred: Language, scripts: readonly StepScript[], isOfCourse: boolean): Language {
  return isOfCourse || !scripts.some(readsOutput) ? preferred : 'en';
}

function readsOutput({ sees, first, instead = [], more }: StepScript): boolean {
  const commands = [...first, ...instead, ...more].filter((action) => 'run' in action);
  return sees.length > 0 || commands.some(({ until, prompts, copies }) => until || prompts?.length || copies?.length);
}

async function playSteps(
  { lesson, source, target, lab, ownValues = {}, onReport }: ReplayOptions,
  desk: Desk,
): Promise<void> {
  const [session] = desk.sessions;
  const transcript = new Transcript(desk.terminal);
  const report = (): void => onReport(session.state.step.id, transcript.entries);
  const tick = (): void => {
    report();
    timer = lab.clock.schedule(reportPeriodMs, tick);
  };
  let timer = lab.clock.schedule(0, tick);
  const scripts = readScriptsWith(ownValues, lesson, source);
  const played = playedStepsOf(lesson, target);

  try {
    if (lesson.steps[0]?.isOptional) session.open(played[0]?.id ?? target.stepId);
    for (const [index, script] of scriptsOf(lesson, played, scripts).entries()) {
      transcript.clear();
      await waitForStep(desk);
      const isShown = session.state.step.id === target.stepId;
      answerStep(desk, script);
      const onEdit: Desk['onEdit'] = (...edit) => transcript.addEdit(...edit);
      await solveStep({ ...desk, onEdit, pauseMs: isShown ? readingMs : 0 }, script);
      if (isShown) await desk.waiter.sleep(readingMs);
      else session.open(played[index + 1]?.id ?? target.stepId);
    }
    await waitForStep(desk);
  } finally {
    timer.dispose();
    report();
  }
}
