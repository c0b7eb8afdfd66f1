import assert from 'node:assert/strict';
import type { StepScript } from '../../src/editor/extension/course/player/learner-script.ts';
import {
  act,
  answerStep,
  type Desk,
  isDone,
  settleMs,
  solveStep,
  waitFor,
  waitForStep,
} from '../../src/editor/extension/course/player/player.ts';
import { adviceOf, commandsBeforeResult } from '../../src/editor/lessons/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { watchForFalseAlarms } from './false-alarms.ts';

/** How often the scripted learner asks the cluster for something that it waits for. */
export const inquiryMs = 300;

/** Takes the open step: first in each wrong way, and then in the right one. Rejects with what did not hold. */
export async function takeStep(desk: Desk, script: StepScript, whenDone?: () => Promise<void>): Promise<void> {
  const { sessions, terminal } = desk;
  await waitForStep(desk);
  const { state } = sessions[0];
  const { step } = state;
  if (step.checks.length > 0) assert(!isDone(state), 'the step passes before the learner does anything');
  for (const { id } of step.checks) assert(!state.results.get(id)?.passed, `the check "${id}" passes from the start`);
  for (const { id } of adviceOf(step, state.results)) assert.fail(`the text of "${id}" shows from the start`);

  const withoutFalseAlarm = watchForFalseAlarms(desk);
  answerStep(desk, script); // so that only the checks can refuse a wrong turn
  desk.typed?.clear();
  const unheard = { ...desk, onRun: async () => undefined };
  for (const wrong of script.wrong) await goWrong(unheard, wrong);

  terminal.clear();
  const solve = script.wrong.at(-1)?.solve;
  const solution = solve ? { ...script, first: [], instead: solve, more: [], sees: [] } : script;
  await withoutFalseAlarm(() => solveStep(desk, solution));
  const commands = desk.lesson.steps.find(({ id }) => id === step.id)?.commands ?? [];
  for (const [index, { run }] of commands.entries())
    assert(solve || desk.typed?.has(index) !== false, `the script never types "${run}", which the lesson shows`);
  for (const { run } of commandsBeforeResult(sessions[0].state))
    assert(solve || desk.typed === undefined, `the result still waits for "${run}"`);
  await whenDone?.();
  for (const session of sessions) {
    const { body, result, picture } = session.state.step;
    assert.doesNotMatch(
      `${body}${result}${picture?.source}`,
      /[`>[]…|…[`<]/,
      'a text names an object or a value that was not found',
    );
    session.next();
  }
}

async function goWrong(desk: Desk, { actions, meets, undo }: StepScript['wrong'][number]): Promise<void> {
  await act(desk, actions, ['']);
  await realClock.sleep(settleMs);
  await Promise.all(desk.sessions.map((session) => session.evaluated()));
  await waitFor(desk, `a wrong learner does not meet "${meets}"`, (state) => {
    const { step, results } = state;
    assert(!isDone(state), `the wrong learner who should meet "${meets}" passes`);
    const unmet = step.checks.filter(({ id }) => results.get(id)?.missing !== undefined && !results.get(id)?.isWaiting);
    return [...unmet, ...adviceOf(step, results)].some(({ id }) => id === meets);
  });
  await act(desk, undo, []);
}
