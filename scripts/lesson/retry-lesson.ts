import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import { messageOf } from '../../src/base/index.ts';
import { copyLessonFiles } from '../../src/editor/extension/course/scene/lesson-files.ts';
import type { StepScript } from '../../src/editor/extension/course/player/learner-script.ts';
import {
  act,
  answerStep,
  type Desk,
  isDone,
  waitFor,
  waitForStep,
} from '../../src/editor/extension/course/player/player.ts';
import { PlayerTerminals } from '../../src/editor/extension/course/player/player-terminals.ts';
import { readingMs } from '../../src/editor/extension/course/player/replay-lesson.ts';
import {
  commandsAfterReplay,
  type Lesson,
  type LessonProgress,
  noProgress,
  parseProgress,
  prerequisitesOf,
  withReplay,
} from '../../src/editor/lessons/index.ts';
import { createSeededRandom } from '../../src/platform/simulated/index.ts';
import { secondLabFolder } from '../../src/tools/shared/index.ts';
import type { Lab } from './lab.ts';
import { takeStep } from './learner.ts';
import { openDesk, shellOptionsOf } from './play-lesson.ts';
import { type LessonWindow, replayIn, type WindowOptions, withLessonLab, withLessonWindow } from './replay.ts';

const buttons = ['Retry this step', 'Show me', 'Start here'] as const;
const wreckedText = 'wrecked: [\n';

/** Which button the learner presses, and at which step. */
export interface RetryPlan {
  readonly button: (typeof buttons)[number];
  readonly stepId: string;
}

/** Draws a step that has checks. Three consecutive seeds press all buttons. */
export function drawRetryPlan({ id, steps }: Lesson, seed: number): RetryPlan {
  const ownSeed = crc32(id) + seed;
  const checked = steps.filter(({ checks }) => checks.length > 0);
  const step = checked[Math.floor(createSeededRandom(ownSeed).next() * checked.length)];
  const button = buttons[ownSeed % buttons.length];
  assert(step && button, `${id} has no step with checks, or the seed ${seed} is no whole number`);
  return { button, stepId: step.id };
}

/**
 * The scripted learner plays up to a step, wrecks the objects and files, presses a button, and finishes the lesson in a
 * new shell. Before *Start here*, there is no lab, so only files are wrecked. `name` is as for readLessonAt.
 */
export function retryLesson(name: string, { button, stepId }: RetryPlan, options: WindowOptions): Promise<void> {
  return withLessonWindow(name, options, async (window) => {
    const { lesson, source, folder, scripts } = window;
    const index = lesson.steps.findIndex(({ id }) => id === stepId);
    const script = scripts[index];
    assert(script, `${lesson.id} has no step ${stepId}`);
    const own = button === 'Start here' ? noProgress : await playAndWreckObjects(window, scripts.slice(0, index));

    const wrecked = wreckFiles(folder);
    const backup = await copyLessonFiles(source, folder, true, lesson.repository);
    rmSync(secondLabFolder(folder), { recursive: true, force: true });

    await withLessonLab(window, async (lab) => {
      const target = { stepId, isShown: button === 'Show me' };
      const progress = withReplay(lesson, own, await replayIn(lab, window, { target }), target);
      await withDesk(lab, window, progress, async (desk) => {
        assert.equal(desk.sessions[0].state.step.id, stepId);
        await act(desk, commandsAfterReplay(lesson, progress, target), []);
        if (target.isShown) await answerShownStep(desk, script);
        await takeSteps(desk, scripts.slice(target.isShown ? index + 1 : index));
        const due =
          button === 'Start here' ? [...prerequisitesOf(lesson, stepId), ...lesson.steps.slice(index)] : lesson.steps;
        assert.deepEqual(new Set(desk.sessions[0].state.progress.doneSteps), new Set(due.map(({ id }) => id)));
      });
    });
    assert(backup, 'there is no backup');
    for (const file of wrecked) assert.equal(readFileSync(path.join(backup, file), 'utf8'), wreckedText);
  });
}

function playAndWreckObjects(window: LessonWindow, scripts: readonly StepScript[]): Promise<LessonProgress> {
  // Some may fail: a lesson may have stopped the API server, or have no containers.
  const lines = [
    'kubectl delete all --all --wait=false --request-timeout=3s',
    `kubectl delete namespace ${window.lesson.namespace} --wait=false --request-timeout=3s`,
    'docker rm -f $(docker ps -aq)',
    'kubectl config set-context --current --namespace=wrecked',
  ];
  return withLessonLab(window, (lab) =>
    withDesk(lab, window, noProgress, async (desk) => {
      await takeSteps(desk, scripts);
      await waitForStep(desk);
      for (const run of lines) await desk.terminal.run({ run });
      return desk.sessions[0].state.progress;
    }),
  );
}

/** Deletes one file, overwrites the others, and adds one. Returns those that were written. */
function wreckFiles(folder: string): readonly string[] {
  const [lost, ...others] = globSync('files/**', { cwd: folder }).filter((file) =>
    statSync(path.join(folder, file)).isFile(),
  );
  if (lost !== undefined) rmSync(path.join(folder, lost));
  const written = [...others, 'my-notes.txt'];
  for (const file of written) writeFileSync(path.join(folder, file), wreckedText);
  return written;
}

/** Without wrong turns, so that no solution can rely on one. */
async function takeSteps(desk: Desk, scripts: readonly StepScript[]): Promise<void> {
  for (const script of scripts) await takeStep(desk, { ...script, wrong: [] });
}

/** *Show me* leaves only the questions to the learner. */
async function answerShownStep(desk: Desk, script: StepScript): Promise<void> {
  await waitForStep(desk);
  answerStep(desk, { ...script, values: new Map() });
  await waitFor(desk, 'the shown step does not pass', isDone);
  for (const session of desk.sessions) session.next();
}

/** The learner has the pace of *Show me*, which thereby is tried on each step. */
async function withDesk<T>(
  lab: Lab,
  window: LessonWindow,
  progress: LessonProgress,
  use: (desk: Desk) => Promise<T>,
): Promise<T> {
  const { program } = window;
  const terminals = new PlayerTerminals(await shellOptionsOf(lab, program));
  const stored = parseProgress(JSON.parse(JSON.stringify(progress)));
  const desk = await openDesk(window, { lab, terminals, isOwnLab: true }, { program }, [stored, stored]);
  try {
    return await use({ ...desk, pauseMs: readingMs });
  } catch (error) {
    const output = desk.terminal.transcript.split('\n').slice(-12);
    throw new Error([`step ${desk.sessions[0].state.step.id}: ${messageOf(error)}`, ...output].join('\n'));
  } finally {
    await desk.close();
    await terminals.stop();
  }
}
