import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { messageOf } from '../../src/base/index.ts';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { isReplayable } from '../../src/editor/extension/cluster/lab/lab-ids.ts';
import { copyLessonFiles } from '../../src/editor/extension/course/scene/lesson-files.ts';
import { createScene } from '../../src/editor/extension/course/project/project-scene.ts';
import {
  parseLearnerScript,
  readLearnerScript,
  type StepScript,
} from '../../src/editor/extension/course/player/learner-script.ts';
import {
  type ReplayOptions,
  replayLanguage,
  replayLesson,
} from '../../src/editor/extension/course/player/replay-lesson.ts';
import type { Lesson, LessonProgress } from '../../src/editor/lessons/index.ts';
import { lessonsFolder, readLessonAt, readLessons } from './course.ts';
import { type Lab, type LabOptions, withLab } from './lab.ts';
import { type LessonCopy, shellOptionsOf } from './play-lesson.ts';
import { addRuntimesOfLesson, needsRealTime } from './runtimes.ts';
import { waitMsMax } from './until.ts';

/** Where a lesson is replayed. */
export interface WindowOptions extends Pick<LabOptions, 'program'> {
  /** Default: virtual, unless the lesson needs real time. */
  readonly time?: LabOptions['time'];
}

/** A lesson in a window. The learner's files outlive its labs. */
export interface LessonWindow extends LessonCopy, Required<WindowOptions> {
  readonly scripts: readonly StepScript[];
}

/** The default target is the lesson's last step. */
type ReplayRequest = Partial<Pick<ReplayOptions, 'target' | 'ownValues' | 'signal' | 'onReport'>>;

/** The course's lessons that have a replay. The variable LESSONS, such as `pods,rbac`, chooses among them. */
export async function readReplayableLessons(): Promise<readonly Lesson[]> {
  const lessons = (await readLessons('en')).filter((lesson) => isReplayable({ ...lesson, ownLab: true }));
  const chosen = process.env['LESSONS']?.split(',').map((id) => {
    const lesson = lessons.find((other) => other.id === id);
    if (lesson === undefined) throw new Error(`LESSONS: "${id}" is no lesson with a replay`);
    return lesson;
  });
  return chosen ?? lessons;
}

/** Resolves with the milliseconds from the start of a new lab to the replay's end. `name` is as for readLessonAt. */
export function replayInNewLab(name: string, options: WindowOptions & ReplayRequest): Promise<number> {
  return withLessonWindow(name, options, (window) => {
    const startMs = performance.now();
    return withLessonLab(window, async (lab) => {
      await replayIn(lab, window, options);
      return performance.now() - startMs;
    });
  });
}

/** Copies a lesson's files to a temporary folder, for as long as `use` runs. */
export async function withLessonWindow<T>(
  name: string,
  options: WindowOptions,
  use: (window: LessonWindow) => Promise<T>,
): Promise<T> {
  const source = path.resolve(lessonsFolder, name);
  const lesson = await readLessonAt(source, 'en');
  const korean = await readLessonAt(source, 'ko');
  const scripts = parseLearnerScript(readLearnerScript(source), lesson);
  const { program } = options;
  const time = options.time ?? ((await needsRealTime(source)) ? 'real' : 'virtual');
  await addRuntimesOfLesson(program, source);

  const parent = await mkdtemp(path.join(tmpdir(), 'drydock-window-'));
  const folder = path.join(parent, path.basename(source));
  try {
    await copyLessonFiles(source, folder, false, lesson.repository);
    return await use({ source, folder, lesson, korean, scripts, program, time });
  } finally {
    await rm(parent, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Starts a new lab, lets `use` work there, and deletes it. */
export function withLessonLab<T>(window: LessonWindow, use: (lab: Lab) => Promise<T>): Promise<T> {
  return withLab({ ...window, isOnDisk: true }, use);
}

/** Replays in a new lab, as rebuild-lab.ts does. An error has the step and the output that were last reported. */
export async function replayIn(lab: Lab, window: LessonWindow, request: ReplayRequest): Promise<LessonProgress> {
  const { lesson, source, folder, program } = window;
  const { target = { stepId: lesson.steps.at(-1)?.id ?? '', isShown: false }, signal = new AbortController().signal } =
    request;
  const { settings, ...shell } = await shellOptionsOf(lab, program);
  // Every other play is in English, so only this one finds a script that waits for the English of a hint.
  const language = replayLanguage('ko', window.scripts, path.dirname(source) === lessonsFolder);
  const session = await connectSession(lab.session.kubeconfigPath, waitMsMax, () => undefined);
  const scene = createScene(session, lesson, source, {
    isOwnLab: true,
    cliPath: program.cliPath,
    folder,
    onLog: () => undefined,
  });
  let report: Parameters<ReplayOptions['onReport']> = ['', []];
  try {
    return await replayLesson({
      ...window,
      target,
      ownValues: request.ownValues,
      signal,
      scene,
      lab: session,
      shell: { ...shell, ...settings, language },
      killAndRestart: lab.killAndRestart,
      onReport(...latest) {
        report = latest;
        request.onReport?.(...latest);
      },
    });
  } catch (error) {
    const [stepId, entries] = report;
    const output = entries.map(({ title, text }) => `$ ${title}\n${text}`);
    throw new Error([`replay of step ${stepId}: ${messageOf(error)}`, ...output].join('\n'));
  } finally {
    session.dispose();
    await scene.dispose();
  }
}
