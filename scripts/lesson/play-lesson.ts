import assert from 'node:assert/strict';
import path from 'node:path';
import { DisposableStore, messageOf } from '../../src/base/index.ts';
import {
  copyLessonFiles,
  lessonKubeconfig,
  terminalFolderOf,
} from '../../src/editor/extension/course/scene/lesson-files.ts';
import { createLessonReach } from '../../src/editor/extension/course/scene/lesson-reach.ts';
import { copyProjectFiles } from '../../src/editor/extension/course/project/project-files.ts';
import { createScene } from '../../src/editor/extension/course/project/project-scene.ts';
import { startShellProcess } from '../../src/editor/extension/runtime/shell-process.ts';
import {
  flawsOfDiagrams,
  isBrokenCluster,
  keyOf,
  type Lesson,
  lessonNameOf,
  type LessonProgress,
  type LessonSession,
  noProgress,
  parseProgress,
  startLessonSession,
} from '../../src/editor/lessons/index.ts';
import { expectNoWarning } from '../../test/support/ask-why.ts';
import { assertNoDiagnostics, trySummary } from './check-summary.ts';
import { assertContents, restingContents } from './cluster-contents.ts';
import { lessonsFolder, readLessonAt, readSummaryAt } from './course.ts';
import { findOtherValues, reportDeadEnds, reportFindings } from './dead-ends.ts';
import { findHiddenOutput } from './hidden-output.ts';
import { type RestartLoss, takeInterruptedStep, takeStepAfterLook } from './interrupted-step.ts';
import { type Lab, type LabOptions, withLab } from './lab.ts';
import type { LabShellOptions } from '../../src/editor/extension/course/player/lab-shell.ts';
import { PlayerTerminals } from '../../src/editor/extension/course/player/player-terminals.ts';
import {
  killsTheCluster,
  parseLearnerScript,
  readLearnerScript,
  scriptsOf,
  type StepScript,
} from '../../src/editor/extension/course/player/learner-script.ts';
import { act, reportCommand, type Desk, waitForStep } from '../../src/editor/extension/course/player/player.ts';
import { takeStep } from './learner.ts';
import { openLessonOutput } from './output/lesson-output.ts';
import { addRuntimesOfLesson, needsRealTime } from './runtimes.ts';
import { createTerminal, type InstalledPrograms, learnerEnvironment, type Terminal } from './terminal.ts';
import { GraphCheck } from './true-graph/graph-check.ts';
import { expectTruePicture, expectTrueStart, isSubjectDrawn } from './true-picture.ts';
import { waiter } from './until.ts';

/** The pause before each command of a recording. */
const typingMs = 3000;

export interface PlayOptions extends InstalledPrograms, Pick<LabOptions, 'program' | 'start'> {
  /** Default: virtual, unless the lesson, the terminal or `start` needs real time. */
  readonly time?: LabOptions['time'];
  /** `system`: each command is a program of the computer. Default: the lab's terminal, unless a program is named. */
  readonly terminal?: 'lab' | 'system';
  /** When in each step the lab, the terminals and the lesson restart, as they do at a reload of the window. */
  readonly reloads?: 'atStart' | 'afterLook' | 'afterFirstCommand' | undefined;
  /** By step, for `afterFirstCommand`. */
  readonly losses?: Readonly<Record<string, RestartLoss>> | undefined;
  /** Plays as a learner who has finished and cleaned up the lesson before steps were added. */
  readonly onlyAdded?: boolean;
  /** With `onlyAdded`: the steps of earlier revisions are done too. */
  readonly fromRevision?: number;
  /** Skips all optional steps. So does `onlyAdded`, because they are not offered as new. */
  readonly onlyRequired?: boolean;
  /** Also plays the near misses and other solutions of the project. Each of them takes a whole trial. */
  readonly withAllTrials?: boolean;
  /** Plays without wrong turns and at a person's pace, and saves the output for the book. */
  readonly records?: boolean;
  /** See Desk. */
  readonly ownPorts?: Desk['ownPorts'];
  /** True for a line of which the sessions hear nothing, as if it were typed on a node. */
  isUnreported?(line: string): boolean;
  /** Tries other things when a step is open. It has to leave the lab as it was. */
  beforeStep?(desk: OpenDesk, script: StepScript, lab: Lab): Promise<void>;
  /** Looks at a step that is done, before the next one opens. */
  afterStep?(desk: Desk, lab: Lab): Promise<void>;
}

/** A lesson that is open in a window. */
export interface OpenDesk extends Desk {
  openTerminal(): Promise<Terminal>;
  /** Replaces the sessions, one for each progress. The scene and the terminal stay. */
  restartSessions(stored: readonly LessonProgress[]): void;
  close(): Promise<void>;
}

/** A lab, and its terminals unless the learner uses the system's. */
interface Computer {
  readonly lab: Lab;
  readonly terminals: PlayerTerminals | undefined;
  /** Default: the lesson shares the lab with the user's things. */
  readonly isOwnLab?: boolean;
}

/** A lesson's own folder, the learner's copy of it, and the lesson in English and in Korean. */
export interface LessonCopy {
  readonly source: string;
  readonly folder: string;
  readonly lesson: Lesson;
  readonly korean: Lesson;
}

/** Plays a lesson in a new lab, and prints its warnings. Rejects with what did not hold. `folder` is as for readLessonAt. */
export async function playLesson(folder: string, options: PlayOptions): Promise<void> {
  const source = path.resolve(lessonsFolder, folder);
  const isLab = (options.terminal ?? ((options.kubectl ?? options.helm) === undefined ? 'lab' : 'system')) === 'lab';
  const mayBeVirtual = isLab && options.start === undefined && !(await needsRealTime(source));
  const time = options.time ?? (mayBeVirtual ? 'virtual' : 'real');
  await addRuntimesOfLesson(options.program, source);
  const { emptyMachines = false, ownLab = false } = await readLessonAt(source, 'en');
  const strictInit = !emptyMachines && !ownLab;
  // The terminal needs the lab's folder, and another starter may keep its temporary one anywhere.
  const isOnDisk = options.start !== undefined || options.reloads !== undefined || killsTheCluster(source);
  await withLab({ ...options, time, isOnDisk, emptyMachines, strictInit }, async (lab) => {
    const terminals = isLab ? new PlayerTerminals(await shellOptionsOf(lab, options.program)) : undefined;
    const before = emptyMachines ? undefined : await restingContents(lab.session);
    await takeLesson(source, { lab, terminals }, options).finally(() => terminals?.stop());
    if (before !== undefined) await assertContents(lab.session, before);
  });
}

/** How to start the learner's lab terminals, on the lab's clock. */
export async function shellOptionsOf(lab: Lab, { cliPath }: LabOptions['program']): Promise<LabShellOptions> {
  const start =
    lab.time === 'real'
      ? startShellProcess
      : (await import('../../src/editor/web/shell-in-process.ts')).startShellInProcess;
  const settings = { labFolder: lab.folder, ownFolder: path.join(lab.home, 'terminal'), language: 'en' } as const;
  return { start, waiter, cliPath, settings, environment: learnerEnvironment(lab.home) };
}

async function takeLesson(source: string, computer: Computer, options: PlayOptions): Promise<void> {
  const { lab, terminals } = computer;
  const folder = path.join(lab.home, path.basename(source));
  const lesson = await readLessonAt(source, 'en');
  const korean = await readLessonAt(source, 'ko');
  reportDeadEnds(source, [lesson, korean], console.log);
  for (const flaw of [...flawsOfDiagrams(lesson, 'en'), ...flawsOfDiagrams(korean, 'ko')])
    console.log(`  warning: ${flaw}`);
  const [summary] = await Promise.all([readSummaryAt(source, 'en'), readSummaryAt(source, 'ko')]);
  if (summary !== undefined) assertNoDiagnostics(summary);
  const scripts = parseLearnerScript(readLearnerScript(source), lesson).map((script) =>
    options.records || (lesson.milestone && !options.withAllTrials) ? { ...script, wrong: [], also: [] } : script,
  );
  await (lesson.milestone
    ? copyProjectFiles(source, folder)
    : copyLessonFiles(source, folder, true, lesson.repository));
  if (lesson.byTeacher) reportFindings(source, findOtherValues(lesson, scripts), console.log);
  const copy = { source, folder, lesson, korean };
  const doneSteps = options.onlyAdded
    ? lesson.steps.filter(({ added }) => added < (options.fromRevision ?? 1)).map(({ id }) => id)
    : [];
  const progress = { ...noProgress, doneSteps, isCleanedUp: doneSteps.length > 0 };
  const skips = options.onlyRequired || options.onlyAdded;
  const taken = lesson.steps.filter(({ id, isOptional }) => !doneSteps.includes(id) && !(skips && isOptional));
  // Its first lists must be over before a step counts requests. Empty machines have no API server yet.
  const graph = checksPicture(copy, options) ? new GraphCheck(lab.session) : undefined;
  if (!lesson.emptyMachines) await graph?.oracle.listed;
  let desk = await openDesk(copy, computer, options, [progress, progress]);
  let { terminal } = desk;
  let stage: 'summary.yaml' | 'clean-up' | undefined;
  const hidden: string[] = [];
  const reopen = async (stored: readonly LessonProgress[]) => {
    desk = await openDesk(copy, computer, options, stored);
    terminal = desk.terminal;
  };
  const reload = async (): Promise<Desk> => {
    const stored = desk.sessions.map(asStored);
    await desk.close();
    await terminals?.stop();
    await lab.session.clock.sleep(1000); // a session tells two starts apart by their time, in whole seconds
    await lab.restart();
    await reopen(stored);
    return desk;
  };
  const { records = false } = options;
  const output = records || isUsualPlay(options) ? await openLessonOutput(lesson, source, folder, records) : undefined;
  try {
    for (const script of scriptsOf(lesson, taken, scripts)) {
      if (skips) for (const session of desk.sessions) session.skip();
      await options.beforeStep?.(desk, script, lab);
      for (const { actions, undo } of options.reloads ? [] : script.also) {
        const stored = await storedProgress(desk);
        await takeStep(
          { ...desk, typed: undefined },
          { ...script, wrong: [], first: [], instead: actions, more: [], sees: [] },
        );
        assert(
          undo !== undefined || isBrokenCluster(lesson),
          '"also" needs "do" and "undo", except in a broken cluster',
        );
        await (undo === undefined ? desk.scene.clear() : act(desk, undo, []));
        await desk.close();
        await reopen(stored.map((one) => ({ ...one, baseline: undefined })));
      }
      if (options.reloads === 'afterFirstCommand') {
        await takeInterruptedStep(desk, script, reload, options.losses?.[desk.sessions[0].state.step.id]);
        continue;
      }
      if (options.reloads === 'afterLook') {
        await takeStepAfterLook(desk, script, reload);
        continue;
      }
      if (options.reloads === 'atStart') await waitForStep(desk).then(reload);
      const play = (at: Desk) =>
        graph
          ? takeStepBesideGraph(at, script, graph, lab)
          : takeStep(at, script, async () => options.afterStep?.(at, lab));
      await (output?.recorder.recordStep(desk, script, play) ?? play(desk));
      // Detours and restarts make lists longer, such as those of traces and events.
      if (!options.beforeStep && !options.reloads) hidden.push(...hiddenOutputOf(desk, scripts.indexOf(script)));
    }
    // Why? remembers the failures that `beforeStep` has caused.
    if (path.dirname(source) === lessonsFolder && !options.beforeStep)
      await expectNoWarning(lab.session, lesson.namespace);
    terminal.dispose();
    if (summary !== undefined && !records && !options.onlyAdded) {
      stage = 'summary.yaml';
      terminal = await desk.openTerminal();
      await trySummary(summary, { cluster: lab.session, lesson, terminal, folder: terminalFolderOf(lesson, folder) });
      terminal.dispose();
    }
    stage = 'clean-up';
    await desk.sessions[0].cleanUp();
  } catch (error) {
    const where = stage ?? `step ${desk.sessions[0].state.step.id}`;
    throw new Error([`${where}: ${messageOf(error)}`, ...terminal.transcript.split('\n').slice(-12)].join('\n'));
  } finally {
    graph?.dispose();
    await desk.close();
  }
  await output?.finish();
  if (!records) reportFindings(source, hidden, console.log);
}

/** False for a play with restarts, detours, other programs or another pace. */
function isUsualPlay({ program: _, withAllTrials: _trials, ...variations }: PlayOptions): boolean {
  return !Object.values(variations).some(Boolean);
}

/**
 * True if a play compares the graph with the cluster. A teacher's lesson asks for that by declaring `problems`.
 * Restarts, detours and other programs cause problems of their own.
 */
function checksPicture({ source, lesson }: LessonCopy, options: PlayOptions): boolean {
  if (!isUsualPlay({ ...options, onlyRequired: false })) return false;
  return path.dirname(source) === lessonsFolder || lesson.steps.some(({ problems }) => problems !== undefined);
}

async function takeStepBesideGraph(desk: Desk, script: StepScript, check: GraphCheck, { session }: Lab): Promise<void> {
  await waitForStep(desk);
  await expectTrueStart(check, session, desk.sessions[0].state);
  const wasSubjectDrawn = isSubjectDrawn(check.graph, session, desk.sessions[0].state);
  await takeStep(desk, script, () => expectTruePicture(check, session, () => desk.sessions[0].state, wasSubjectDrawn));
}

/** What has scrolled out of sight in the step that was just taken, in each language. */
function hiddenOutputOf({ sessions, terminal: { printed = [] } }: Desk, index: number): readonly string[] {
  return sessions.flatMap(({ state: { lesson, progress } }) => {
    const step = lesson.steps[index];
    if (step === undefined) return [];
    const answers = step.checks.flatMap(({ id }) => progress.texts[keyOf(step, id)] ?? []);
    return findHiddenOutput(lesson, step, { printed, answers });
  });
}

/** The progress in each language, as it is stored when the open step has begun. */
export async function storedProgress(desk: Desk): Promise<readonly LessonProgress[]> {
  await waitForStep(desk);
  return desk.sessions.map(asStored);
}

const asStored = ({ state }: LessonSession): LessonProgress =>
  parseProgress(JSON.parse(JSON.stringify(state.progress)));

/** Opens a lesson as a window does. stored: the progress in each language, if there is any. */
export async function openDesk(
  { source, folder, lesson, korean }: LessonCopy,
  { lab, terminals, isOwnLab = false }: Computer,
  { program: { cliPath }, records, ownPorts, isUnreported, ...installed }: PlayOptions,
  stored: readonly LessonProgress[],
): Promise<OpenDesk> {
  const { session: cluster, killAndRestart } = lab;
  const { client, clock, kubeconfigPath } = cluster;
  const store = new DisposableStore();
  const kubeconfig = await lessonKubeconfig(folder, lesson.namespace, kubeconfigPath);
  const isOfCourse = path.dirname(source) === lessonsFolder;
  const told: Promise<void>[] = [];
  const workingFolder = terminalFolderOf(lesson, folder);
  const openTerminal = async () =>
    store.add(
      terminals?.enter(
        { workspaceFolders: [], lesson: { id: lessonNameOf(lesson.id), folder }, workingFolder, kubeconfig },
        lesson.repository || !(isOfCourse || lesson.ownLab), // a replay's shell is not trusted, unless it needs git
        (event) => {
          if ('command' in event && isUnreported?.(event.command)) return;
          told.push(...desk.sessions.map((one) => reportCommand(one, event)));
        },
      ) ?? createTerminal(folder, cliPath, kubeconfig, installed, lab.folder, workingFolder),
    );
  const terminal = await openTerminal();
  const scene = createScene(cluster, lesson, source, {
    isOwnLab,
    mayChange: async () => !isOfCourse, // a teacher's lesson may change the system's objects
    cliPath,
    folder,
    onLog: () => undefined,
  });
  const open = (inLanguage: Lesson, progress = noProgress) =>
    store.add(
      startLessonSession({
        lesson: inLanguage,
        progress,
        client,
        scene,
        reach: createLessonReach(cluster, folder),
        keepsValues: !isOfCourse, // a teacher's wrong turn may differ only in its value
        clock,
      }),
    );
  const sessions: [LessonSession, ...LessonSession[]] = [open(lesson, stored[0]), open(korean, stored[1])];
  const restartSessions: OpenDesk['restartSessions'] = (all) => {
    for (const old of sessions.splice(0)) old.dispose();
    sessions.push(...all.map((progress, index) => open(index === 0 ? lesson : korean, progress)));
  };
  const desk: Desk = {
    lesson,
    sessions,
    scene,
    client,
    terminal,
    waiter,
    pauseMs: records ? typingMs : 0,
    source,
    folder,
    typed: isOfCourse ? new Set() : undefined,
    unwritten: isOfCourse && terminals !== undefined ? new Map() : undefined,
    ownPorts,
    settled: () => Promise.all(told.splice(0)),
    killAndRestart,
  };
  const close = async () => {
    store.dispose();
    await scene.dispose();
  };
  return { ...desk, openTerminal, restartSessions, close };
}
