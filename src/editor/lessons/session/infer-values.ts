// Takes the value of an `ask` from what the learner does, so that right work counts whatever its input box holds.
// Each function takes the lesson as it is written, with its {{names}}, and returns the same progress if nothing is new.
import { missing } from '../checks/shared/check-result.ts';
import { checkKindOf, type LessonCheck } from '../check-table.ts';
import type { ClusterView, SlotReader } from '../checks/shared/cluster-view.ts';
import { evaluateCheck } from '../evaluate-step.ts';
import { fillIn } from '../fill-in.ts';
import type { CheckResult } from '../lesson-check.ts';
import type { Lesson, LessonAsk, LessonStep } from '../lesson.ts';
import { matchCommand, slot } from '../match-command.ts';
import type { LessonProgress } from '../progress/progress.ts';
import { fitsAsk, isExcepted, personalWords, shownStepOf } from '../progress/step-goals.ts';

/** At most so many values are tried at each change of the cluster. */
const candidatesMax = 10;

/** True if a step's commands or checks can tell the value. If not, the learner has to enter it. */
export function isInferable(step: LessonStep, ask: LessonAsk): boolean {
  return (
    commandWith(step, ask) !== undefined || step.checks.some((check) => readerOf(fillIn(check, { [ask.id]: slot })))
  );
}

/** Takes values from a command line. A value that already passes a check stays, because the command may yet fail. */
export function withTypedValues(
  lesson: Lesson,
  progress: LessonProgress,
  results: ReadonlyMap<string, CheckResult>,
  line: string,
): LessonProgress {
  return updateAsks(lesson, progress, (now, step, ask) => {
    const template = fillIn(commandWith(step, ask) ?? '', { ...personalWords(lesson, now), [ask.id]: slot });
    const entered = now.values[ask.id] ?? '';
    // Of a value that is not a plain word, only a part could be read.
    if (entered !== '' && ask.fits(entered) && line.includes(entered) && !isUsable(ask, entered)) return now;
    const value = matchCommand(template, line);
    const isProven = checksWith(step, ask).some(({ id }) => results.get(id)?.passed);
    return isUsable(ask, value) && !isProven ? withValue(now, ask, value) : now;
  });
}

/** Takes values that have appeared in the cluster during the step, if the box is empty or they pass more checks. */
export function withClusterValues(lesson: Lesson, progress: LessonProgress, view: ClusterView): LessonProgress {
  return updateAsks(lesson, progress, (now, step, ask) => {
    if (now.baseline?.stepId !== step.id) return now;
    const baseline = now.baseline.value;
    const checksFor = (value: string) =>
      fillIn(checksWith(step, ask), { ...personalWords(lesson, now), [ask.id]: value });
    // As with commands, the first check chooses the value. In a later one, another value is a typo.
    const found = checksFor(slot).map(readerOf).find(Boolean)?.(view) ?? [];
    const values = [...new Set(found)].filter((value) => isUsable(ask, value));
    const old = baseline.seen[baselineKey(ask)];
    if (old === undefined) return withSeen(now, { ...baseline.seen, [baselineKey(ask)]: values });
    const score = (value: string | undefined) =>
      value === undefined || !ask.fits(value) || isExcepted(ask, now, value)
        ? -1
        : checksFor(value).filter((check) => evaluateCheck(check, view, baseline).passed).length;
    const isOld = new Set(old);
    const added = values.filter((value) => !isOld.has(value)).slice(-candidatesMax);
    let best = now.values[ask.id];
    for (const value of added) {
      const isLaterTry = best !== undefined && added.includes(best);
      if (score(value) > score(best) || (isLaterTry && score(value) === score(best))) best = value;
    }
    return best === undefined ? now : withValue(now, ask, best);
  });
}

/** Keeps a value that the learner has entered. What the cluster has by now is an earlier try, and does not replace it. */
export function withEnteredValue(progress: LessonProgress, ask: LessonAsk, value: string): LessonProgress {
  const { [baselineKey(ask)]: _, ...seen } = progress.baseline?.value.seen ?? {};
  return withSeen(withValue(progress, ask, value), seen);
}

/** Fails each check whose value is unknown or ruled out, with a message that points to the input box. */
export function withEmptyBoxes(
  lesson: Lesson,
  progress: LessonProgress,
  results: ReadonlyMap<string, CheckResult>,
): ReadonlyMap<string, CheckResult> {
  const step = shownStepOf(lesson, progress);
  const pointed = new Map(results);
  for (const ask of step.asks.filter((one) => !fitsAsk(one, progress.values[one.id]))) {
    const label = fillIn(ask.text, personalWords(lesson, progress)).replaceAll('`', '');
    for (const { id } of checksWith(step, ask)) pointed.set(id, missing('Fill in the box above: {0}', label));
  }
  for (const ask of step.asks.filter((one) => isExcepted(one, progress)))
    for (const { id } of checksWith(step, ask))
      pointed.set(
        id,
        missing('“{0}” is already in use. Enter another value in the box above.', progress.values[ask.id] ?? ''),
      );
  return pointed;
}

function updateAsks(
  lesson: Lesson,
  progress: LessonProgress,
  update: (progress: LessonProgress, step: LessonStep, ask: LessonAsk) => LessonProgress,
): LessonProgress {
  const step = shownStepOf(lesson, progress);
  return progress.doneSteps.includes(step.id)
    ? progress
    : step.asks.reduce((now, ask) => update(now, step, ask), progress);
}

/** Reads what the cluster has in place of a check's slot. Undefined if the check has none that can be read. */
const readerOf = (check: LessonCheck): SlotReader | undefined => checkKindOf(check).slotReader?.(check);

/** The first command with the value chooses it. Later ones only use it, and may be tried on other objects. */
const commandWith = ({ commands }: LessonStep, { id }: LessonAsk): string | undefined =>
  commands.find(({ run }) => run.includes(`{{${id}}}`))?.run;

const checksWith = ({ checks }: LessonStep, { id }: LessonAsk): readonly LessonCheck[] =>
  checks.filter((check) =>
    JSON.stringify({ ...check, text: '', ifEarly: '', unmet: '' }, (_, value) =>
      value instanceof Map ? [...value] : value,
    ).includes(`{{${id}}}`),
  );

/** Values get into Markdown and commands, so only plain words are taken, whatever the pattern allows. */
const isUsable = (ask: LessonAsk, value: string | undefined): value is string =>
  value !== undefined && /^[\p{L}\p{N}][\p{L}\p{N}._:-]{0,199}$/u.test(value) && ask.fits(value);

/** No check has an id like this. */
const baselineKey = ({ id }: LessonAsk): string => `?${id}`;

const withValue = (progress: LessonProgress, { id }: LessonAsk, value: string): LessonProgress =>
  progress.values[id] === value ? progress : { ...progress, values: { ...progress.values, [id]: value } };

function withSeen(progress: LessonProgress, seen: Readonly<Record<string, readonly string[]>>): LessonProgress {
  const { baseline } = progress;
  return baseline === undefined
    ? progress
    : { ...progress, baseline: { ...baseline, value: { ...baseline.value, seen } } };
}
