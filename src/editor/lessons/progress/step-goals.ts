import { isDue } from '../evaluate-step.ts';
import { fillIn, hasUnknownName } from '../fill-in.ts';
import { wordsOfFound } from '../found-object.ts';
import { currentPortOf } from '../host-ports.ts';
import { hostPortsOf, type Lesson, type LessonAsk, type LessonQuestion, type LessonStep } from '../lesson.ts';
import type { LessonCheck } from '../check-table.ts';
import type { CheckResult } from '../lesson-check.ts';
import { fillInDiagram } from '../pictures.ts';
import { countedStepsOf, prerequisitesOf } from './optional-steps.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';

/** Why a step is not done yet, apart from its checks. */
export type StepGap = 'value' | 'choice' | 'sentence' | undefined;

/** The key of a question or a check in the learner's progress. */
export function keyOf(step: Pick<LessonStep, 'id'>, part: string): string {
  return `${step.id}/${part}`;
}

/** The option that the learner has chosen. */
export function choiceOf(step: LessonStep, question: LessonQuestion, { choices }: LessonProgress): string | undefined {
  return choices[keyOf(step, question.id)];
}

/** What the learner still has to choose or write in a step. */
export function gapOf(step: LessonStep, progress: LessonProgress): StepGap {
  if (step.asks.some((ask) => !fitsAsk(ask, progress.values[ask.id]) || isExcepted(ask, progress))) return 'value';
  const isAnswered = (question: LessonQuestion) => {
    const choice = choiceOf(step, question, progress);
    return step.type === 'predict'
      ? choice !== undefined
      : question.options.some((option) => option.isRight && option.id === choice);
  };
  if (!step.questions.every(isAnswered)) return 'choice';
  return step.compare !== undefined && !progress.compared.includes(step.id) ? 'sentence' : undefined;
}

/** True if a value has the form that the lesson asks for. */
export function fitsAsk(ask: LessonAsk, value: string | undefined): boolean {
  return value !== undefined && ask.fits(value);
}

/** True for the value that an ask rules out. Default: the value in its box. */
export function isExcepted({ id, except }: LessonAsk, { values }: LessonProgress, value = values[id]): boolean {
  return except !== undefined && fillIn(except, values) === value;
}

/** True if a step has reached all its goals. */
export function isStepDone(
  step: LessonStep,
  progress: LessonProgress,
  results: ReadonlyMap<string, CheckResult>,
): boolean {
  return gapOf(step, progress) === undefined && isWorkDone(step, results);
}

/** True if all checks and invariants of a step pass. */
export const isWorkDone = ({ checks, invariants }: LessonStep, results: ReadonlyMap<string, CheckResult>): boolean =>
  [...checks, ...invariants].every(({ id }) => results.get(id)?.passed === true);

/** What the learner should hear now: what had to stay and is broken, and wrong turns. */
export function adviceOf(
  { checks, invariants, mistakes }: LessonStep,
  results: ReadonlyMap<string, CheckResult>,
): readonly LessonCheck[] {
  return [
    ...checks.flatMap((check) =>
      results.get(check.id)?.order === 'early' ? { ...check, text: check.ifEarly ?? '' } : [],
    ),
    ...invariants.filter((invariant) => isDue(invariant, results) && isBroken(results.get(invariant.id))),
    ...mistakes.filter(({ id }) => results.get(id)?.passed === true),
  ];
}

/** True if all checks of a step pass, and only a broken invariant holds it up. */
export function isHeldByInvariant(
  { checks, invariants }: LessonStep,
  results: ReadonlyMap<string, CheckResult>,
): boolean {
  return (
    checks.every(({ id }) => results.get(id)?.passed === true) && invariants.some(({ id }) => isBroken(results.get(id)))
  );
}

const isBroken = (result: CheckResult | undefined) => result?.passed === false && result.isPending !== true;

/** True if all required steps of a lesson are done. */
export function hasNoOpenStep(lesson: Lesson, progress: LessonProgress): boolean {
  const doneSteps = doneStepsOf(lesson, progress);
  return lesson.steps.every(({ id, isOptional }) => isOptional || doneSteps.includes(id));
}

/** The lesson as this learner sees it: with their own values and objects in its texts, commands and checks. */
export function personalLesson(lesson: Lesson, progress: LessonProgress): Lesson {
  const isPersonal = lesson.steps.some(({ asks, objects, hostPorts }) => asks.length + objects.length > 0 || hostPorts);
  if (!isPersonal) return lesson;
  const words = personalWords(lesson, progress);
  const steps = lesson.steps.map((step) => ({
    ...step,
    figures: step.figures.map((figure) => fillInDiagram(figure, words)),
    picture: step.picture && fillInDiagram(step.picture, words),
    commands: step.commands.map((one) => (hasUnknownName(one.run, words) ? { ...one, lacksValue: true } : one)),
  }));
  return fillIn({ ...lesson, steps }, words);
}

/** What stands for each `{{name}}` that is known so far. */
export function personalWords(lesson: Lesson, progress: LessonProgress): Readonly<Record<string, string>> {
  // Progress may come from a file, and values become a part of commands. So they are checked again.
  const values = lesson.steps
    .flatMap(({ asks }) => asks)
    .filter((ask) => fitsAsk(ask, progress.values[ask.id]))
    .map(({ id }) => [id, progress.values[id]]);
  const named = lesson.steps.flatMap(({ objects }) => objects.map(({ id }) => id));
  const found = Object.entries(progress.found).filter(([id]) => named.includes(id));
  return {
    ...Object.fromEntries(values),
    ...wordsOfFound(Object.fromEntries(found)),
    ...wordsOfPorts(lesson, progress),
  };
}

/** What stands for the `{{id}}` of each port of the computer. */
export function wordsOfPorts(lesson: Lesson, { values }: LessonProgress): Readonly<Record<string, string>> {
  return Object.fromEntries(hostPortsOf(lesson).map((port) => [port.id, String(currentPortOf(port, values))]));
}

/** The step that the learner sees. */
export function shownStepOf(lesson: Lesson, progress: LessonProgress): LessonStep {
  const doneSteps = doneStepsOf(lesson, progress);
  const isDone = ({ id }: LessonStep) => doneSteps.includes(id);
  return (lesson.steps.find(({ id }) => id === progress.shownStep) ??
    countedStepsOf(lesson, progress).find((step) => !isDone(step)) ??
    lesson.steps.at(-1)) as LessonStep; // a lesson has at least one step
}

/** True if a learner may open a step: it is done, or its prerequisites are, readings aside. */
export function mayOpen(lesson: Lesson, stepId: string, progress: LessonProgress): boolean {
  const doneSteps = doneStepsOf(lesson, progress);
  if (!lesson.steps.some(({ id }) => id === stepId)) return false;
  return (
    doneSteps.includes(stepId) ||
    prerequisitesOf(lesson, stepId).every(({ id, type }) => type === 'read' || doneSteps.includes(id))
  );
}
