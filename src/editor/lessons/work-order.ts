// Checks with `inOrder`. Work is judged once, when it is first seen, and again only after it is undone or recreated.
import { checkKindOf, type LessonCheck, targetOf } from './check-table.ts';
import { type ClusterView, objectsOf } from './checks/shared/cluster-view.ts';
import type { Baseline, CheckResult } from './lesson-check.ts';

/** For a check whose goal is reached: true if that happened before its turn. Undefined: it is not judged yet. */
export function wasEarly(check: LessonCheck, view: ClusterView, { seen }: Baseline): boolean | undefined {
  const [uids, verdict] = seen[baselineKey(check)] ?? [];
  return uids === uidsOf(check, view) ? verdict === 'early' : undefined;
}

/** Records a check's verdict with the objects that it is about. Returns the same baseline if nothing is new. */
export function withVerdict(
  baseline: Baseline,
  check: LessonCheck,
  view: ClusterView,
  order: CheckResult['order'],
): Baseline {
  const key = baselineKey(check);
  const entry = order === undefined ? [] : [uidsOf(check, view), order];
  return entry.join() === (baseline.seen[key] ?? []).join()
    ? baseline
    : { ...baseline, seen: { ...baseline.seen, [key]: entry } };
}

function uidsOf(check: LessonCheck, view: ClusterView): string {
  const target = targetOf(check);
  const objects = checkKindOf(check).work?.(check, view) ?? (target && objectsOf(view, target, check.namespace));
  return (objects ?? [])
    .flatMap(({ metadata }) => (metadata.deletionTimestamp === undefined ? metadata.uid : []))
    .toSorted()
    .join();
}

/** No check has an id like this. */
const baselineKey = ({ id }: LessonCheck): string => `<${id}`;
