import { checkKindOf } from '../check-table.ts';
import type { Baseline, CheckResult } from '../lesson-check.ts';
import type { LessonStep } from '../lesson.ts';
import type { LessonProgress } from './progress.ts';
import { gapOf, isWorkDone } from './step-goals.ts';

/**
 * Records the ticks that stay: that of each observation, and all of them once the work is done. A learner who had
 * answered the step's question first would have finished it then. Returns the same baseline if nothing is new.
 */
export function withObservations(
  baseline: Baseline,
  step: LessonStep,
  progress: LessonProgress,
  results: ReadonlyMap<string, CheckResult>,
): Baseline {
  const keepsAll = isWorkDone(step, results) && gapOf(step, progress) !== 'value';
  const observed = step.checks
    .filter((check) => results.get(check.id)?.passed && (keepsAll || checkKindOf(check).isObservation?.(check)))
    .map(({ id }) => id);
  const known = baseline.observed ?? [];
  const added = observed.filter((id) => !known.includes(id));
  return added.length === 0 ? baseline : { ...baseline, observed: [...known, ...added] };
}

/** Call it when a value of the learner has changed, because the checks then ask for something else. */
export function withoutObservations(progress: LessonProgress): LessonProgress {
  const { baseline } = progress;
  if (baseline?.value.observed === undefined) return progress;
  return { ...progress, baseline: { ...baseline, value: { ...baseline.value, observed: undefined } } };
}
