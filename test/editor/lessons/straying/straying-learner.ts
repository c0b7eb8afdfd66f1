import { needsRealTime } from '../../../../scripts/lesson/runtimes.ts';
import { messageOf } from '../../../../src/base/index.ts';
import type { Command, StepScript } from '../../../../src/editor/extension/course/player/learner-script.ts';
import {
  act,
  answerQuestions,
  answerStep,
  currentValues,
  type Desk,
  enterValues,
  finishStep,
  inputRoleOf,
  isDone,
  solutionOf,
  solveStep,
  waitFor,
  waitForStep,
  writeAnswers,
} from '../../../../src/editor/extension/course/player/player.ts';
import type { LessonCheck } from '../../../../src/editor/lessons/check-table.ts';
import { adviceOf, fillIn, findRepeatedCommand, type LessonState } from '../../../../src/editor/lessons/index.ts';
import type { Program } from '../../../support/program.ts';
import { withOpenLesson } from '../open-lesson.ts';
import { failingLinesOf, isUnreported } from './failing-lines.ts';

/** How long the learner looks at a step or at an output. A request that no shell reports has counted by then. */
const glanceMs = 4000;
/** How long the learner thinks about a question. */
const thoughtMs = 30_000;
const typingMs = 1500;

/** A step's commands, as the script has run them. */
interface Work {
  readonly stepId: string;
  readonly commands: readonly Command[];
}

/** The open step of a learner who strays. */
interface Turn {
  readonly desk: Desk;
  readonly script: StepScript;
  /** The latest step that had commands. */
  readonly previous: Work | undefined;
  /** The commands that have run again in this lab. */
  readonly repeated: string[];
  report(finding: string): void;
}

/** Each takes the open step, and rejects if it can't be finished. */
const learners = { careless: takeCarelessly, twice: takeTwice, previous: takeAfterPrevious };

export type Straying = keyof typeof learners;

/**
 * Plays a lesson with a learner who strays in each step, and returns the broken laws. After a step that can't be
 * finished, the play goes on in a new lab, as it does after *Retry this step*.
 */
export async function findBrokenLaws(
  lessonId: string,
  straying: Straying,
  program: Program,
): Promise<readonly string[]> {
  const time = (await needsRealTime(lessonId)) ? 'real' : 'virtual';
  const findings = new Set<string>();
  for (let from: number | undefined = 0; from !== undefined;) {
    const firstStraying: number = from;
    from = await withOpenLesson(lessonId, { program, time, isUnreported }, (desk, scripts) =>
      playUntilStuck(desk, scripts, straying, firstStraying, findings),
    );
  }
  return [...findings];
}

/** Strays from this index on. Returns the index from which the next play has to, or undefined at the lesson's end. */
async function playUntilStuck(
  desk: Desk,
  scripts: readonly StepScript[],
  straying: Straying,
  from: number,
  findings: Set<string>,
): Promise<number | undefined> {
  const [session] = desk.sessions;
  const repeated: string[] = [];
  let previous: Work | undefined;
  for (const [index, script] of scripts.entries()) {
    await waitForStep(desk);
    desk.terminal.clear();
    const work = workOf(desk, script);
    const report = (finding: string): void => void findings.add(`${work.stepId}: ${finding}`);
    if (index < from) {
      answerStep(desk, script);
      await solveStep(desk, script);
    } else {
      try {
        await learners[straying]({ desk, script, previous, repeated, report });
      } catch (error) {
        const output = desk.terminal.transcript.trimEnd().split('\n').slice(-8).join('\n');
        const isCovered = repeated.length > 0 && (straying === 'careless' || explainsItself(session.state));
        if (!isCovered) report(`${messageOf(error)}\nrun again: ${repeated.slice(-6).join('; ')}\n${output}`);
        // The step has not had its own slip, if an earlier one has stopped it.
        return index > from && repeated.length > 0 && straying !== 'previous' ? index : index + 1;
      }
    }
    if (work.commands.length > 0) previous = work;
    session.next();
  }
  return undefined;
}

/** True if the panel says what is wrong with the lab. *Retry this step* is below each open step. */
const explainsItself = (state: LessonState): boolean =>
  findRepeatedCommand(state) !== undefined ||
  state.damage !== undefined ||
  adviceOf(state.step, state.results).length > 0;

/** The first two laws. The learner's commands fail at first. Then they work slowly, and answer last. */
async function takeCarelessly(turn: Turn): Promise<void> {
  const { desk, script, previous, report } = turn;
  const [session] = desk.sessions;
  const { checks } = session.state.step;
  enterValues(desk, script);
  if (turn.repeated.length === 0) await expectNoTickAtStart(turn);
  if (checks.length > 0) await typeFailingLines(turn);

  const kept = new Set<string>();
  const listener = session.onChange((state) => {
    const ticked = tickedChecksOf(state);
    for (const id of kept) if (!ticked.some((check) => check.id === id)) report(`"${id}" loses its tick`);
    for (const check of ticked) if (ticked.length === checks.length || isAboutThePast(check)) kept.add(check.id);
  });
  try {
    const actions = solutionOf(desk, script);
    for (const action of actions) {
      await act(desk, [action], script.sees);
      if ('run' in action && checks.length > 1) await desk.waiter.sleep(glanceMs);
    }
    await waitFor(desk, 'a slow learner does not get all ticks', (state) => {
      writeAnswers(desk);
      return tickedChecksOf(state).length === checks.length;
    });
    if (checks.length > 0 && !isDone(session.state)) {
      if (actions.some((action) => 'speed' in action)) await act(desk, [{ speed: 1 }], []);
      await desk.waiter.sleep(thoughtMs);
      await repeat(turn, previous);
    }
    answerQuestions(desk);
    await finishStep(desk, actions, []);
  } finally {
    listener.dispose();
  }
}

/** The third law, for a step's own commands. */
async function takeTwice(turn: Turn): Promise<void> {
  const work = workOf(turn.desk, turn.script);
  enterValues(turn.desk, turn.script);
  await expectNoTickAtStart(turn);
  await takeAsShown(turn);
  await repeat(turn, work);
}

/** The third law, for the previous step's commands. */
async function takeAfterPrevious(turn: Turn): Promise<void> {
  if (workOf(turn.desk, turn.script).commands.length > 0) await repeat(turn, turn.previous);
  await takeAsShown(turn);
}

/** A command may fail or print something else than before, as long as the step passes. */
async function takeAsShown({ desk, script }: Turn): Promise<void> {
  answerStep(desk, script);
  const actions = solutionOf(desk, script);
  for (const action of actions) await act(desk, [action], script.sees).catch(() => undefined);
  await finishStep(desk, actions, []);
}

async function expectNoTickAtStart({ desk, report }: Turn): Promise<void> {
  const [session] = desk.sessions;
  if (session.state.step.checks.length === 0) return;
  await glance(desk);
  if (explainsItself(session.state)) return;
  for (const { id } of tickedChecksOf(session.state)) report(`"${id}" is ticked before its work`);
}

async function typeFailingLines({ desk, script, report }: Turn): Promise<void> {
  const [session] = desk.sessions;
  const lines = workOf(desk, script).commands.flatMap(({ run }) => failingLinesOf(fillIn(run, currentValues(desk))));
  // A line that succeeds may rightly tick a goal, so those that surely fail come first.
  for (const run of new Set(lines.toSorted((a, b) => Number(isUnreported(b)) - Number(isUnreported(a))))) {
    const before = tickedChecksOf(session.state).map(({ id }) => id);
    const { hasFailed } = await desk.terminal.run({ run });
    await glance(desk);
    for (const check of hasFailed ? tickedChecksOf(session.state) : [])
      if (!before.includes(check.id) && !asksForFailure(check)) report(`the failed "${run}" ticks "${check.id}"`);
  }
}

/** Runs a step's commands again, and ignores their errors. An editor is closed without a change. */
async function repeat({ desk, repeated }: Turn, work: Work | undefined): Promise<void> {
  const { lesson } = desk.sessions[0].state;
  const step = lesson.steps.find(({ id }) => id === work?.stepId);
  // The next step goes on in the program that has the terminal.
  if (work === undefined || step === undefined || desk.terminal.program !== undefined) return;
  for (const command of work.commands.filter(({ keepsRunning }) => !keepsRunning)) {
    const run = fillIn(command.run, currentValues(desk));
    repeated.push(run);
    const type = async (): Promise<unknown> =>
      desk.terminal.run({ ...command, ...inputRoleOf({ lesson, step }, desk.terminal, run), run, edit: undefined });
    await type().catch(() => undefined);
    await desk.waiter.sleep(typingMs);
  }
  await glance(desk);
}

async function glance({ waiter, sessions: [session], settled }: Desk): Promise<void> {
  await settled();
  await waiter.sleep(glanceMs);
  await session.evaluated();
}

const workOf = (desk: Desk, script: StepScript): Work => ({
  stepId: desk.sessions[0].state.step.id,
  commands: solutionOf(desk, script).filter((action) => 'run' in action),
});

const tickedChecksOf = (state: LessonState): readonly LessonCheck[] =>
  state.step.checks.filter(({ id }) => isDone(state) || state.results.get(id)?.passed);

/** How a lesson declares that a failure is the step's point. */
const asksForFailure = (check: LessonCheck): boolean =>
  check.kind === 'request' && (check.mayFail || (check.code ?? 0) >= 400);

/** The test's own list, so that it does not depend on the engine's. */
function isAboutThePast(check: LessonCheck): boolean {
  if (check.kind === 'logs') return check.grows;
  if (check.kind === 'request') return !check.sinceDeletion;
  return ['event', 'order', 'restarts', 'packet'].includes(check.kind);
}
