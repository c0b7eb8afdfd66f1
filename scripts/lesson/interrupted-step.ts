import assert from 'node:assert/strict';
import type { Action, StepScript } from '../../src/editor/extension/course/player/learner-script.ts';
import {
  act,
  answerQuestions,
  type Desk,
  enterValues,
  finishStep,
  isDone,
  solutionOf,
  waitFor,
  waitForStep,
} from '../../src/editor/extension/course/player/player.ts';
import { areQuestionsWaiting, commandsBeforeResult, type LessonState } from '../../src/editor/lessons/index.ts';
import { takeStep } from './learner.ts';

/** What a restart undoes in one step, because it exists only in memory. */
export interface RestartLoss {
  /** The first command's effect is gone, so the learner runs it again. */
  readonly isRepeated?: boolean;
  /** What the learner does before that. */
  readonly repair?: readonly Action[];
  /** Texts of the script's `sees` that no command prints any more. */
  readonly unseen?: readonly string[];
}

/** How long the learner looks at the first command's output. The checks are polled at least once meanwhile. */
const glanceMs = 1000;
const lookLine = 'kubectl get pods';

/**
 * Takes the open step with a reload after its first command. The step must begin again without the learner's help, keep
 * its ticks, and pass with the remaining commands, apart from its `loss`. `reload` resolves with the new window's desk.
 */
export async function takeInterruptedStep(
  before: Desk,
  script: StepScript,
  reload: () => Promise<Desk>,
  loss: RestartLoss = {},
): Promise<void> {
  await waitForStep(before);
  const actions = solutionOf(before, script);
  const command = actions.find((action) => 'run' in action);
  if (command === undefined) return takeStep(before, { ...script, wrong: [] });

  const doneCount = actions.indexOf(command) + 1;
  enterValues(before, script);
  before.terminal.clear();
  await act(before, actions.slice(0, doneCount), script.sees);
  await before.waiter.sleep(glanceMs);
  const ticks = ticksOf(before.sessions[0].state);
  const unseen = script.sees.filter((text) => !before.terminal.output.includes(text) && !loss.unseen?.includes(text));
  // A program that still runs ends with its terminal.
  const isRepeated = loss.isRepeated || command.keepsRunning || before.terminal.program !== undefined;

  const desk = { ...(await reload()), unwritten: before.unwritten };
  await waitForStep(desk);
  await act(desk, [...(loss.repair ?? []), ...(isRepeated ? [command] : [])], script.sees);
  for (const id of ticks) await waitFor(desk, `the tick of "${id}" is lost`, (state) => ticksOf(state).includes(id));

  await act(desk, actions.slice(doneCount), script.sees);
  if (script.instead === undefined)
    await waitFor(desk, 'the question waits for commands that have run', (state) => !areQuestionsWaiting(state));
  answerQuestions(desk);
  await finishStep(desk, actions, unseen);
  for (const { run } of commandsBeforeResult(desk.sessions[0].state)) assert.fail(`the result waits for "${run}"`);
  for (const session of desk.sessions) session.next();
}

/** Takes the open step after a line that changes nothing, and a reload. The restart must not tick a check. */
export async function takeStepAfterLook(before: Desk, script: StepScript, reload: () => Promise<Desk>): Promise<void> {
  await waitForStep(before);
  if (before.sessions[0].state.step.checks.length === 0) return takeStep(before, script);

  // It is only reported, because it is the goal of some steps, and a program may have the terminal.
  for (const session of before.sessions) {
    session.commandStarted(lookLine);
    await session.commandEnded(lookLine, 0);
  }
  await takeStep(await reload(), { ...script, wrong: [] });
}

const ticksOf = (state: LessonState): readonly string[] =>
  state.step.checks.flatMap(({ id }) => (isDone(state) || state.results.get(id)?.passed ? id : []));
