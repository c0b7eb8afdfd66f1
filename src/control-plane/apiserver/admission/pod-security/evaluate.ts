import type { PodSpec } from '../../../../kubernetes/api/index.ts';
import { baselineChecks } from './baseline-checks.ts';
import type { CheckPod, Violation } from './pod-check.ts';
import type { Level, LevelVersion } from './namespace-policy.ts';
import { restrictedChecks } from './restricted-checks.ts';

/** What is wrong with a pod, in the order of the checks. Empty if nothing is. */
export type Violations = readonly NonNullable<Violation>[];

const none: Violations = Object.freeze([]);
/** The last minor version in which a check changed. Later versions, and latest, have the same checks. */
const minorMax = Math.max(
  ...[baselineChecks, restrictedChecks].flatMap(Object.values).flatMap(Object.keys).map(Number),
);

const checksOf = new Map<string, readonly CheckPod[]>();

/** Runs the checks of a level, as they were in the given version. Kubernetes: policy.checkRegistry, EvaluatePod. */
export function evaluatePod(
  { level, minor }: LevelVersion,
  spec: PodSpec,
  annotations: Readonly<Record<string, string>> | undefined,
): Violations {
  if (level === 'privileged') return none;
  const version = Math.min(minor, minorMax);
  const key = `${level}:${version}`;
  let checks = checksOf.get(key);
  if (checks === undefined) {
    checks = findChecks(level, version);
    checksOf.set(key, checks);
  }
  let violations: NonNullable<Violation>[] | undefined;
  for (const check of checks) {
    const violation = check(spec, annotations);
    if (violation !== undefined) (violations ??= []).push(violation);
  }
  return violations ?? none;
}

/** Baseline checks come first. */
function findChecks(level: Level, version: number): readonly CheckPod[] {
  const found = new Map<string, CheckPod>();
  for (const checks of level === 'baseline' ? [baselineChecks] : [baselineChecks, restrictedChecks]) {
    for (const [name, revisions] of Object.entries(checks)) {
      const check = Object.entries(revisions).findLast(([minor]) => Number(minor) <= version)?.[1];
      if (check === undefined) continue;
      found.delete(name); // a stricter check does not take the place of the baseline's in the order
      found.set(name, check);
    }
  }
  return [...found.values()];
}

/** E.g. host namespaces (hostNetwork=true), privileged (…). Kubernetes: AggregateCheckResult.ForbiddenDetail. */
export function violationDetails(violations: Violations): string {
  return violations.map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`)).join(', ');
}

/** E.g. host namespaces, privileged. Kubernetes: AggregateCheckResult.ForbiddenReason. */
export function violationReasons(violations: Violations): string {
  return violations.map(({ reason }) => reason).join(', ');
}
