import { missing, passed, pending } from './checks/shared/check-result.ts';
import { checkKindOf, kindsWatchedBy, type LessonCheck } from './check-table.ts';
import type { ClusterView } from './checks/shared/cluster-view.ts';
import { findPreferenceError, namesBefore, objectKey } from './found-object.ts';
import type { Baseline, CheckResult } from './lesson-check.ts';
import { allChecksOf, type LessonStep } from './lesson.ts';
import { describeNearMiss, findNearMisses } from './missing-object.ts';
import { wasEarly, withVerdict } from './work-order.ts';

/** Records what exists when a step begins. */
export function takeBaseline(step: LessonStep, view: ClusterView): Baseline {
  const seen: Record<string, readonly string[]> = {};
  const logLines: Record<string, number> = {};
  for (const check of allChecksOf(step)) {
    const old =
      checkKindOf(check).baseline?.(check, view) ?? findNearMisses(check, view).map(({ metadata }) => metadata.uid);
    if (typeof old === 'number') logLines[check.id] = old;
    else seen[check.id] = old;
  }
  for (const object of step.objects) seen[objectKey(object)] = namesBefore(object, view);
  return { seen, logLines };
}

/** The results of everything that a step asks the cluster, by check id. */
export function evaluateStep(
  step: LessonStep,
  view: ClusterView,
  baseline: Baseline,
): ReadonlyMap<string, CheckResult> {
  const mistake = findPreferenceError(step.objects);
  if (mistake !== undefined)
    return new Map(step.checks.map(({ id }) => [id, missing('This check has a mistake: {0}', mistake)]));
  // In other steps and in exercises, finding the field is the learner's job.
  const tellsAnswer = step.type === 'do';
  const results = new Map<string, CheckResult>();
  for (const check of allChecksOf(step))
    results.set(check.id, evaluateInOrder(check, results, view, baseline, tellsAnswer));
  for (const check of step.checks.filter(({ id }) => results.get(id)?.missing !== undefined)) {
    const nearMiss = describeNearMiss(check, step.checks, view, baseline.seen[check.id] ?? []);
    if (nearMiss !== undefined) results.set(check.id, { passed: false, missing: nearMiss });
  }
  for (const check of tellsAnswer ? step.checks : []) {
    const result = results.get(check.id);
    if (!isDue(check, results) || result?.passed || result?.missing) continue;
    const difference = checkKindOf(check).explain?.(check, view);
    if (difference !== undefined) results.set(check.id, { passed: false, missing: difference });
  }
  for (const check of step.checks) {
    const result = results.get(check.id);
    if (check.unmet === undefined || !result || result.passed || result.order || result.isPending) continue;
    if (result.lacksPod) continue;
    // A false expression may have no sentence of its own to replace.
    if (result.missing || (checkKindOf(check).explain !== undefined && isDue(check, results)))
      results.set(check.id, missing('{0}', check.unmet.replaceAll('`', '')));
  }
  for (const check of step.checks) {
    const result = results.get(check.id);
    if (result?.passed === false && result.missing === undefined)
      results.set(check.id, { ...result, ...describeUnmet(check, step.checks, results, view) });
  }
  return results;
}

/** The sentence for an unmet check that has none of its own. It names no field, so it gives no cause away. */
function describeUnmet(
  check: LessonCheck,
  checks: readonly LessonCheck[],
  results: ReadonlyMap<string, CheckResult>,
  view: ClusterView,
): CheckResult {
  if (!isDue(check, results)) {
    const first = checks.reduceRight((now, one) => (one.id === now.after && !isDue(now, results) ? one : now), check);
    return { ...missing('This goal is checked after goal {0}.', checks.indexOf(first) + 1), isWaiting: true };
  }
  const isPending = results.get(check.id)?.isPending === true;
  return checkKindOf(check).describeUnmet?.(check, view, isPending) ?? { ...missing('Checking…'), isWaiting: true };
}

function evaluateInOrder(
  check: LessonCheck,
  results: ReadonlyMap<string, CheckResult>,
  view: ClusterView,
  baseline: Baseline,
  tellsAnswer: boolean,
): CheckResult {
  const due = isDue(check, results);
  if (baseline.observed?.includes(check.id)) return passed;
  if (!due && check.ifEarly === undefined) return { passed: false };
  if (kindsWatchedBy(check).some((kind) => view.lacksObjects?.(kind))) return pending;
  const result = evaluateCheck(check, view, baseline, tellsAnswer);
  if (check.ifEarly === undefined || !result.passed) return due ? result : { passed: false };
  const isEarly = wasEarly(check, view, baseline);
  // The earlier goal's command has been sent, and its result decides.
  if (isEarly === undefined && results.get(check.after ?? '')?.isPending) return pending;
  return (isEarly ?? !due)
    ? { ...missing('This came too early. The note above says what to do.'), order: 'early' }
    : { passed: due, order: 'right' };
}

/** Lines that are logged while a check waits for an earlier one are old when its turn comes. So is work with `inOrder`. */
export function renewBaseline(
  step: LessonStep,
  view: ClusterView,
  baseline: Baseline,
  results: ReadonlyMap<string, CheckResult>,
): Baseline {
  const counts = step.checks
    .flatMap((check) => {
      const { recount } = checkKindOf(check);
      if (recount === undefined || check.after === undefined) return [];
      return [[check.id, recount(check, view, baseline.logLines[check.id] ?? 0, isDue(check, results))] as const];
    })
    .filter(([id, count]) => count !== baseline.logLines[id]);
  const judged = step.checks.reduce(
    (now, check) => withVerdict(now, check, view, results.get(check.id)?.order),
    baseline,
  );
  return counts.length === 0 ? judged : { ...judged, logLines: { ...judged.logLines, ...Object.fromEntries(counts) } };
}

/** False while a check waits for an earlier one. */
export function isDue({ after }: LessonCheck, results: ReadonlyMap<string, CheckResult>): boolean {
  return after === undefined || results.get(after)?.passed === true;
}

/** Finds out if a check passes now, and if not, what is missing. */
export function evaluateCheck(
  check: LessonCheck,
  view: ClusterView,
  baseline: Baseline,
  tellsAnswer = false,
): CheckResult {
  if (baseline.carriedOver?.includes(check.id)) return passed;
  const seen = baseline.seen[check.id] ?? [];
  return checkKindOf(check).evaluate(check, view, { seen, counted: baseline.logLines[check.id] ?? 0, tellsAnswer });
}
