import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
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
import { type OpenDesk, openDesk, shellOptionsOf } from './play-lesson.ts';
import { type LessonWindow, replayIn, type WindowOptions, withLessonLab, withLessonWindow } from './replay.ts';
import { findOwnValues, readScriptsWith } from '../../src/editor/extension/course/player/own-values.ts';
import { expectDamage, wreckAndRestoreFiles, wreckedText, wreckFiles, wreckObjects } from './wreck.ts';

const buttons = ['Retry this step', 'Show me', 'Start here'] as const;

/** Which button the learner presses, and at which step. */
export interface RetryPlan {
  readonly button: (typeof buttons)[number];
  readonly stepId: string;
  /** Default: the learner deletes everything. */
  readonly deletion?: Deletion;
}

/** A command, and what the panel then has to say at the plan's step. inStep: it is typed in this earlier step. */
interface Deletion {
  readonly run: string;
  readonly says: string;
  readonly inStep?: string | undefined;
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
export function retryLesson(
  name: string,
  { button, stepId, deletion }: RetryPlan,
  options: WindowOptions,
): Promise<void> {
  return withLessonWindow(name, options, async (window) => {
    const { lesson, source, folder } = window;
    const chosen = button === 'Start here' ? {} : chooseOtherValues(window);
    const index = lesson.steps.findIndex(({ id }) => id === stepId);
    assert(index >= 0, `${lesson.id} has no step ${stepId}`);
    const earlier = readScriptsWith(chosen, lesson, source).slice(0, index);
    const own = button === 'Start here' ? noProgress : await playAndWreck(window, earlier, deletion);

    const wrecked = wreckFiles(folder);
    const backup = await copyLessonFiles(source, folder, true, lesson.repository);
    rmSync(secondLabFolder(folder), { recursive: true, force: true });

    await withLessonLab(window, async (lab) => {
      const target = { stepId, isShown: button === 'Show me' };
      const ownValues = findOwnValues(lesson, source, own, target);
      const progress = withReplay(lesson, own, await replayIn(lab, window, { target, ownValues }), target);
      for (const { id } of lesson.steps.slice(0, index).flatMap(({ asks }) => asks))
        if (id in chosen) assert.equal(progress.values[id], chosen[id], `the replay has replaced the value "${id}"`);
      const scripts = readScriptsWith(ownValues, lesson, source);
      await withDesk(lab, window, progress, async (desk) => {
        assert.equal(desk.sessions[0].state.step.id, stepId);
        await act(desk, commandsAfterReplay(lesson, progress, target), []);
        if (target.isShown) await answerShownStep(desk, scripts[index] as StepScript);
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

/** A value for each `ask` that is not the script's, as a learner would choose one. It can't be chosen if a command prints it. */
function chooseOtherValues({ lesson, scripts }: LessonWindow): LessonProgress['values'] {
  const chosen = lesson.steps.flatMap(({ asks }, index) => {
    const { values, first, instead = [], more } = scripts[index] as StepScript;
    if ([...first, ...instead, ...more].some((action) => 'run' in action && action.copies?.length)) return [];
    return asks.map(({ id, fits }) => {
      const example = values.get(id) ?? '';
      const others = /^\d+$/.test(example) ? [-1, 1].map((by) => String(Number(example) + by)) : [`own${id}`];
      return [id, others.find(fits) ?? example] as const;
    });
  });
  return Object.fromEntries(chosen);
}

function playAndWreck(
  window: LessonWindow,
  scripts: readonly StepScript[],
  deletion: Deletion | undefined,
): Promise<LessonProgress> {
  return withLessonLab(window, (lab) =>
    withDesk(lab, window, noProgress, async (desk) => {
      const earlier = window.lesson.steps.findIndex(({ id }) => id === deletion?.inStep);
      const deletesAt = earlier === -1 ? scripts.length : earlier;
      await takeSteps(desk, scripts.slice(0, deletesAt));
      await waitForStep(desk);
      if (deletion !== undefined) await act(desk, [{ run: deletion.run }], []);
      await takeSteps(desk, scripts.slice(deletesAt));
      await wreckAndRestoreFiles(desk);
      await (deletion === undefined ? wreckObjects(desk) : expectDamage(desk, deletion.says));
      return desk.sessions[0].state.progress;
    }),
  );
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
  use: (desk: OpenDesk) => Promise<T>,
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
