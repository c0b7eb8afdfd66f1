import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DisposableStore, gatewayApiLabel, messageOf } from '../../src/base/index.ts';
import { setSpeed } from '../../src/editor/extension/break/break-choices.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import {
  copyLessonFiles,
  lessonKubeconfig,
  terminalFolderOf,
} from '../../src/editor/extension/lessons/lesson-files.ts';
import { createLessonReach } from '../../src/editor/extension/lessons/lesson-reach.ts';
import { copyProjectFiles } from '../../src/editor/extension/project/project-files.ts';
import { createScene } from '../../src/editor/extension/project/project-scene.ts';
import { type LabSession, connectSession } from '../../src/editor/extension/connection/session.ts';
import { decodeTextFile } from '../../src/formats/index.ts';
import type { ShellEvent } from '../../src/formats/messages/index.ts';
import {
  isBrokenCluster,
  keyOf,
  type Lesson,
  type LessonProgress,
  type LessonSession,
  noProgress,
  parseProgress,
  startLessonSession,
  valueAt,
} from '../../src/editor/lessons/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { expectNoWarning } from '../../test/editor/practice/ask-why.ts';
import { buildParts, type Program, sharedCacheFolder, startCluster } from '../../test/tools/kubectl/cluster.ts';
import { assertNoDiagnostics, trySummary } from './check-summary.ts';
import { lessonsFolder, readLessonAt, readSummaryAt } from './course.ts';
import { findOtherValues, reportDeadEnds, reportFindings } from './dead-ends.ts';
import { findHiddenOutput } from './hidden-output.ts';
import { LabTerminals } from './lab-terminals.ts';
import { parseLearnerScript } from './learner-script.ts';
import { act, type Desk, inquiryMs, takeStep, waitForStep } from './learner.ts';
import { until } from './until.ts';
import { addRuntimesOfLessons } from './runtimes.ts';
import { createTerminal, type InstalledPrograms, type Terminal } from './terminal.ts';

/** A lesson mostly waits, so several are played at a time, each on a cluster of its own. */
const clustersMax = 6;
const readyMsMax = 30_000;
const labOnDisk = 'lab-data';
/** What a cluster writes down about itself, and images that were pulled. A reset leaves it. */
const records = [
  'events',
  'leases',
  'requesttraces',
  'moments',
  'schedulingdecisions',
  'trafficflows',
  'controlplanes',
  'raftmembers',
  'raftentries',
  'restores',
  'packettraces',
  'failedcalls',
  'staleinputs',
  'accessreports',
  'csinodes',
  'nodeconfigs',
  'dockerimages',
];
/** The Gateway API stays installed after a lesson, because the learner's own objects may use it by then. */
const gatewayApiObject =
  /^(?:(?:CustomResourceDefinition|APIService) \S+\.gateway\.networking\.k8s\.io|GatewayClass \/nginx)$/;
/** What `kubeadm init` makes in a real cluster. A lab gets it with its first bootstrap token, and keeps it. */
const bootstrapObject = /^(?:\w*Role\w* \S*\/kubeadm:\S+|ConfigMap kube-public\/cluster-info)$/;

export interface PlayOptions extends InstalledPrograms {
  readonly program: Program;
  readonly start?: typeof startCluster;
  /** `system`: each command is a program of the computer. Default: the lab's terminal, unless a program is named. */
  readonly terminal?: 'lab' | 'system';
  /** Restarts the lab, the terminals and the lesson when a step has begun, as a reload of the window does. */
  readonly reloads?: boolean;
  /** Plays as a learner who has finished and cleaned up the lesson before steps were added. */
  readonly onlyAdded?: boolean;
  /** Also plays the near misses and other solutions of the project. Each of them takes a whole trial. */
  readonly withAllTrials?: boolean;
  log(line: string): void;
}

/** A lab with the window's connection to it. `restart` replaces the session. */
interface Lab extends Pick<Desk, 'killAndRestart'> {
  session: LabSession;
  readonly terminals: LabTerminals | undefined;
  restart(): Promise<void>;
}

/** A lesson's own folder, the learner's copy of it, and the lesson in English and in Korean. */
interface LessonCopy {
  readonly source: string;
  readonly folder: string;
  readonly lesson: Lesson;
  readonly korean: Lesson;
}

/** Plays the lessons in some folders. Resolves with a report for each that has failed. */
export async function playLessons(folders: readonly string[], options: PlayOptions): Promise<readonly string[]> {
  const { program, start = startCluster, log } = options;
  const isLab = (options.terminal ?? ((options.kubectl ?? options.helm) === undefined ? 'lab' : 'system')) === 'lab';
  if (isLab) await buildParts(['shell'], path.dirname(program.cliPath));
  await addRuntimesOfLessons(program, folders);
  const onDisk = options.reloads ? folders : folders.filter(killsTheCluster);
  // They are taken first, so that each starts a cluster of its own.
  const waiting = [...folders.filter((source) => !onDisk.includes(source)), ...onDisk];
  const failed: string[] = [];
  /** Stops at a lesson that fails, because that may leave the cluster broken. */
  const playOnNewCluster = async (first: string) => {
    const home = await mkdtemp(path.join(tmpdir(), 'drydock-learner-'));
    const flags = onDisk.includes(first) ? ['--data-dir', path.join(home, labOnDisk)] : undefined;
    let cluster = await start(program, home, flags);
    const connect = () => connectSession(cluster.kubeconfig, readyMsMax, () => undefined);
    const lab: Lab = {
      session: await connect(),
      terminals: isLab ? await createLabTerminals(program, home) : undefined,
      async killAndRestart() {
        cluster.process.kill('SIGKILL');
        await cluster.exited;
        cluster = await start(program, home, flags); // it takes its old port again
      },
      async restart() {
        await stop();
        cluster = await start(program, home, flags);
        lab.session = await connect();
      },
    };
    const stop = async () => {
      lab.session.dispose();
      await lab.terminals?.stop();
      await cluster.stop();
    };
    let source: string | undefined = first;
    try {
      const before = await restingContents(lab.session);
      for (; source !== undefined; source = waiting.pop()) {
        const startedMs = performance.now();
        await playLesson(source, path.join(home, path.basename(source)), lab, options);
        await assertContents(lab.session, before);
        log(`  ✔ ${path.basename(source)} (${Math.round(performance.now() - startedMs)} ms)`);
      }
    } catch (error) {
      failed.push(`${path.basename(source ?? first)}: ${messageOf(error)}`);
      log(`  ✖ ${failed.at(-1)?.replaceAll('\n', '\n      ')}`);
    } finally {
      await stop();
      await rm(home, { recursive: true, force: true, maxRetries: 3 });
    }
  };
  const work = async () => {
    for (let source = waiting.pop(); source !== undefined; source = waiting.pop()) await playOnNewCluster(source);
  };
  await Promise.all(Array.from({ length: clustersMax }, work));
  return failed;
}

async function playLesson(source: string, folder: string, lab: Lab, options: PlayOptions): Promise<void> {
  const lesson = await readLessonAt(source, 'en');
  const korean = await readLessonAt(source, 'ko');
  reportDeadEnds(source, [lesson, korean], options.log);
  const [summary] = await Promise.all([readSummaryAt(source, 'en'), readSummaryAt(source, 'ko')]);
  if (summary !== undefined) assertNoDiagnostics(summary);
  const scripts = parseLearnerScript(readLearnerScript(source), lesson).map((script) =>
    lesson.milestone && !options.withAllTrials ? { ...script, wrong: [], also: [] } : script,
  );
  await (lesson.milestone
    ? copyProjectFiles(source, folder)
    : copyLessonFiles(source, folder, true, lesson.repository));
  if (path.dirname(source) !== lessonsFolder)
    for (const line of findOtherValues(lesson, scripts)) options.log(`  ⚠ ${lesson.id}: ${line}`);
  const copy = { source, folder, lesson, korean };
  const doneSteps = options.onlyAdded ? lesson.steps.filter(({ added }) => added === 0).map(({ id }) => id) : [];
  const progress = { ...noProgress, doneSteps, isCleanedUp: doneSteps.length > 0 };
  let desk = await openDesk(copy, lab, options, [progress, progress]);
  let { terminal } = desk;
  let stage: 'summary.yaml' | 'clean-up' | undefined;
  const hidden: string[] = [];
  const reopen = async (stored: readonly LessonProgress[]) => {
    desk = await openDesk(copy, lab, options, stored);
    terminal = desk.terminal;
  };
  try {
    for (const script of scripts.filter((_, index) => !doneSteps.includes(lesson.steps[index]?.id ?? ''))) {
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
      if (options.reloads) {
        const stored = await storedProgress(desk);
        await desk.close();
        await lab.restart();
        await reopen(stored);
      }
      await takeStep(desk, script);
      hidden.push(...hiddenOutputOf(desk, scripts.indexOf(script)));
    }
    if (path.dirname(source) === lessonsFolder) await expectNoWarning(lab.session, lesson.namespace);
    terminal.dispose();
    if (summary !== undefined && !options.onlyAdded) {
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
    await desk.close();
  }
  reportFindings(source, hidden, options.log);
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
async function storedProgress(desk: Desk): Promise<readonly LessonProgress[]> {
  await waitForStep(desk);
  return desk.sessions.map(({ state }) => parseProgress(JSON.parse(JSON.stringify(state.progress))));
}

/** Opens a lesson as a window does. stored: the progress in each language, if there is any. */
async function openDesk(
  { source, folder, lesson, korean }: LessonCopy,
  { session: cluster, terminals, killAndRestart }: Lab,
  { program: { cliPath }, ...installed }: PlayOptions,
  stored: readonly LessonProgress[],
): Promise<Desk & { openTerminal(): Promise<Terminal>; close(): Promise<void> }> {
  const { client, kubeconfigPath } = cluster;
  const store = new DisposableStore();
  const kubeconfig = await lessonKubeconfig(folder, lesson.namespace, kubeconfigPath);
  const isOfCourse = path.dirname(source) === lessonsFolder;
  const told: Promise<void>[] = [];
  const workingFolder = terminalFolderOf(lesson, folder);
  const openTerminal = async () =>
    store.add(
      terminals?.enter(
        { workspaceFolders: [], lesson: { id: lesson.id, folder }, workingFolder, kubeconfig },
        lesson.repository || !isOfCourse, // the course has to work in folders that are not trusted, unless it needs git
        (event) => told.push(...desk.sessions.map((one) => tellCommand(one, event))),
      ) ??
        createTerminal(folder, cliPath, kubeconfig, installed, await labFolderIn(path.dirname(folder)), workingFolder),
    );
  const terminal = await openTerminal();
  const scene = createScene(cluster, lesson, source, {
    isTrusted: () => true,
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
        clock: { ...realClock, schedule: (delayMs, run) => realClock.schedule(Math.min(delayMs, inquiryMs), run) },
      }),
    );
  const desk: Desk = {
    lesson,
    sessions: [open(lesson, stored[0]), open(korean, stored[1])],
    scene,
    client,
    terminal,
    source,
    folder,
    typed: isOfCourse ? new Set() : undefined,
    unwritten: isOfCourse && terminals !== undefined ? new Map() : undefined,
    settled: () => Promise.all(told.splice(0)),
    killAndRestart,
  };
  const close = async () => {
    store.dispose();
    await scene.dispose();
  };
  return { ...desk, openTerminal, close };
}

async function createLabTerminals({ cliPath }: Program, home: string): Promise<LabTerminals> {
  return new LabTerminals({
    cliPath,
    settings: { labFolder: await labFolderIn(home), ownFolder: path.join(home, 'terminal'), language: 'en' },
    environment: {
      PATH: process.env['PATH'],
      SystemRoot: process.env['SystemRoot'],
      HOME: home,
      XDG_CACHE_HOME: sharedCacheFolder,
      ELECTRON_RUN_AS_NODE: '1',
    },
  });
}

async function tellCommand(session: LessonSession, event: ShellEvent): Promise<void> {
  if (event.type === 'started') session.commandStarted(event.command);
  if (event.type === 'ended') await session.commandEnded(event.command, event.exitCode);
}

/** A cluster in memory keeps its certificates in a temporary folder. */
async function labFolderIn(home: string): Promise<string> {
  const names = await readdir(home);
  const inMemory = names.find((name) => name.startsWith('drydock-run-')) ?? '';
  return path.join(home, names.includes(labOnDisk) ? labOnDisk : inMemory);
}

function killsTheCluster(source: string): boolean {
  return readLearnerScript(source).includes('kill: true');
}

/** Empty for a lesson that has none. */
function readLearnerScript(source: string): string {
  const script = path.join(source, 'learner.yaml');
  return existsSync(script) ? decodeTextFile(readFileSync(script), script) : '';
}

/** Every object of a cluster, with its labels and its spec. */
async function contentsOf({ client, discovery }: LabSession): Promise<readonly string[]> {
  const contents: string[] = [];
  for (const served of discovery.resources) {
    if (!served.verbs.has('watch') || records.includes(served.resource)) continue;
    // The kind Application goes with the lesson that has asked for it.
    const list = await unlessGone(client.resource(served).list());
    for (const object of list?.items ?? []) {
      const { namespace = '', name, labels } = object.metadata;
      const key = `${served.kind} ${namespace}/${name}`;
      const compared = [{ ...labels, [gatewayApiLabel]: undefined }, valueAt(object, 'spec')];
      if (!gatewayApiObject.test(key) && !bootstrapObject.test(key))
        contents.push(`${key} ${JSON.stringify(compared)}`);
    }
  }
  return contents;
}

/** The contents of a new cluster, once it has made its own objects. */
async function restingContents(session: LabSession): Promise<readonly string[]> {
  let contents: readonly string[] = [];
  const isResting = async () => {
    const before = contents;
    contents = await contentsOf(session);
    return before.join() === contents.join();
  };
  await until(() => 'the new cluster keeps changing', isResting, inquiryMs);
  return contents;
}

async function assertContents(session: LabSession, before: readonly string[]): Promise<void> {
  let changed: readonly string[] = [];
  const isAsBefore = async () => {
    const now = await contentsOf(session);
    changed = [...now.filter((line) => !before.includes(line)), ...before.filter((line) => !now.includes(line))];
    if (changed.length > 0 && changed.every((line) => line.startsWith('Pod '))) {
      // Kubernetes takes up to a minute to collect the pods of a node that was removed.
      await setSpeed(session.client, 20);
      await realClock.sleep(1000);
      await setSpeed(session.client, 1);
    }
    return changed.length === 0;
  };
  await until(
    () =>
      `the clean-up does not put the cluster back. List what the lesson makes in "resources":\n${changed.join('\n')}`,
    isAsBefore,
    inquiryMs,
  );
}
