import { inEnglish, say } from '../../../../src/base/index.ts';
import { setSpeed } from '../../../../src/editor/extension/cluster/break/break-choices.ts';
import type { Action, StepScript } from '../../../../src/editor/extension/course/player/learner-script.ts';
import type { Terminal } from '../../../../src/editor/extension/course/player/player-terminals.ts';
import {
  act,
  answerStep,
  currentValues,
  type Desk,
  isDone,
  solveStep,
  waitFor,
  waitForStep,
  writeAnswers,
  writtenStep,
} from '../../../../src/editor/extension/course/player/player.ts';
import type { Waiter } from '../../../../src/editor/extension/course/player/waiter.ts';
import { adviceOf, fillIn } from '../../../../src/editor/lessons/index.ts';
import { realClock } from '../../../../src/platform/real/index.ts';
import type { Program } from '../../../support/program.ts';
import { withOpenLesson } from '../open-lesson.ts';
import { mutateCommand } from './command-mutants.ts';
import { type Correction, findCorrections, findLeftovers, playCorrection } from './corrections.ts';
import { actionsOf } from './sweep-lesson.ts';

/** A mutant gets so much more time than the solution has taken. */
const patienceMs = 8000;
/** A correction gets so much more, because old pods have to end. */
const correctionMs = 60_000;
const pollMs = 250;

/** A mistake in one command of a step's solution. */
export interface CommandMutant {
  readonly id: string;
  readonly stepId: string;
  readonly actionIndex: number;
  /** What is typed instead. Empty: the command is skipped. */
  readonly line: string;
}

/** A learner in a new lab. A step that passes leads on to the next one. */
export interface MutantPlayer {
  readonly stepIds: readonly string[];
  readonly mutants: readonly CommandMutant[];
  /** Plays the open step's solution. Rejects if a command fails, or the step does not pass. */
  solve(): Promise<void>;
  /** Like `solve`. Returns the wrong values that a learner could have applied first. */
  solveForCorrections(): Promise<readonly Correction[]>;
  /** Plays it with a wrong value first. `leftovers` keep that value, although the step has passed only without it. */
  correct(wrong: Correction): Promise<{ hasTicked: boolean; leftovers: readonly string[] }>;
  /**
   * Plays it with the first of these mutants, and ignores all errors. A mutant whose command fails has changed nothing,
   * so the next one of that command is typed after it.
   */
  attempt(candidates: readonly CommandMutant[]): Promise<{ tried: readonly CommandMutant[]; hasTicked: boolean }>;
  /** The warnings of the open step. */
  readAdvice(): Promise<string>;
  /** What its unmet checks say. */
  readReasons(): string;
}

/** Opens a lesson of the course in virtual time. `solve` notes in `durationsMs` how long each step first took. */
export function withMutantPlayer<T>(
  lessonId: string,
  program: Program,
  durationsMs: Map<string, number>,
  use: (player: MutantPlayer) => Promise<T>,
): Promise<T> {
  return withOpenLesson(lessonId, { program, time: 'virtual' }, (desk, scripts) =>
    use(createPlayer(desk, scripts, durationsMs)),
  );
}

function createPlayer(desk: Desk, scripts: readonly StepScript[], durationsMs: Map<string, number>): MutantPlayer {
  const { steps } = desk.lesson;
  const [session] = desk.sessions;
  const begin = async (): Promise<StepScript> => {
    await waitForStep(desk);
    const script = scripts[steps.indexOf(writtenStep(desk))] as StepScript;
    answerStep(desk, script);
    desk.terminal.clear();
    return script;
  };
  const solve = async (script: StepScript): Promise<void> => {
    const { id } = session.state.step;
    const startMs = realClock.elapsedMs();
    await solveStep(desk, script);
    if (!durationsMs.has(id)) durationsMs.set(id, realClock.elapsedMs() - startMs);
    session.next();
  };
  const impatientDesk = (extraMs = 0): Desk => {
    const limitMs = (durationsMs.get(session.state.step.id) ?? 0) + patienceMs + extraMs;
    return { ...desk, waiter: limitWaits(desk.waiter, limitMs) };
  };
  return {
    stepIds: steps.map(({ id }) => id),
    mutants: steps.flatMap((step, index) => mutantsOf(step.id, actionsOf(step, scripts[index] as StepScript))),
    solve: async () => solve(await begin()),
    async solveForCorrections() {
      const script = await begin();
      return findCorrections(desk, actionsOf(writtenStep(desk), script), () => solve(script));
    },
    async correct(wrong) {
      const script = await begin();
      const actions = actionsOf(writtenStep(desk), script);
      const impatient = impatientDesk(correctionMs);
      const wasCorrected = await playCorrection(impatient, actions, wrong);
      await awaitTick(impatient, actions);
      const hasTicked = isDone(session.state);
      const leftovers = hasTicked && wasCorrected ? await findLeftovers(desk, wrong) : [];
      session.next();
      return { hasTicked, leftovers };
    },
    async attempt(candidates) {
      const script = await begin();
      const tried = await playMutated(impatientDesk(), actionsOf(writtenStep(desk), script), candidates);
      const hasTicked = isDone(session.state);
      session.next();
      return { tried, hasTicked };
    },
    readReasons() {
      const { step, results } = session.state;
      return step.checks
        .flatMap(({ id }) => results.get(id)?.missing ?? [])
        .map((reason) => say(reason, inEnglish))
        .join(' ');
    },
    async readAdvice() {
      await session.evaluated();
      const { step, results } = session.state;
      return adviceOf(step, results)
        .map(({ text }) => text)
        .join(' ');
    },
  };
}

function mutantsOf(stepId: string, actions: readonly Action[]): readonly CommandMutant[] {
  return actions.flatMap((action, actionIndex) =>
    'run' in action
      ? mutateCommand(action.run).map((line) => {
          return { id: `${stepId}: ${line || `skip ${action.run}`}`, stepId, actionIndex, line };
        })
      : [],
  );
}

/** Returns the mutants that were tried. Only the last one can have had an effect. */
async function playMutated(
  desk: Desk,
  actions: readonly Action[],
  candidates: readonly CommandMutant[],
): Promise<readonly CommandMutant[]> {
  const mutants = candidates.filter(({ actionIndex }) => actionIndex === candidates[0]?.actionIndex);
  let at = 0;
  const run: Terminal['run'] = async (command) => {
    for (; mutants[at]?.line; at++) {
      const result = await desk.terminal.run({ ...command, run: fillIn(mutants[at]?.line ?? '', currentValues(desk)) });
      if (!result.hasFailed || at === mutants.length - 1) return result;
    }
    return { output: command.until ?? '', hasFailed: false };
  };
  const mutating: Desk = { ...desk, terminal: Object.create(desk.terminal, { run: { value: run } }) };

  for (const [index, action] of actions.entries())
    await act(index === mutants[0]?.actionIndex ? mutating : desk, [action], []).catch(() => undefined);
  await awaitTick(desk, actions);
  return mutants.slice(0, at + 1);
}

/** Also resolves if the step does not pass. */
async function awaitTick(desk: Desk, actions: readonly Action[]): Promise<void> {
  await waitFor(desk, 'the step does not pass', (state) => {
    writeAnswers(desk);
    return isDone(state);
  }).catch(() => undefined);
  if (actions.some((action) => 'speed' in action)) await setSpeed(desk.client, 1);
}

/** Polling is most of a mutant's cost. So these waits ask ever more rarely, and fail after `limitMs`. */
function limitWaits(waiter: Waiter, limitMs: number): Waiter {
  return {
    ...waiter,
    async until(what, holds) {
      const startMs = realClock.elapsedMs();
      while (!(await holds())) {
        const waitedMs = realClock.elapsedMs() - startMs;
        if (waitedMs > limitMs) throw new Error(what());
        await waiter.sleep(pollMs + waitedMs / 3);
      }
    },
  };
}
