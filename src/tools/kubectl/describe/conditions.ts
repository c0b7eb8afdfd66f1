import type { Description } from './description-writer.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

/** The conditions of a controller of pods. */
export function writeControllerConditions(out: Description, conditions: readonly Condition[] | undefined): void {
  if (!conditions?.length) return;
  out.line(0, 'Conditions:');
  const rows = conditions.map(({ type, status, reason }) => [`${type} `, status, reason]);
  out.table(1, ['Type', 'Status', 'Reason'], rows);
}

/** Writes conditions with the time of their last change. */
export function writeTimedConditions(out: Description, conditions: readonly Condition[] | undefined): void {
  if (!conditions?.length) return;
  out.line(0, 'Conditions:');
  const rows = conditions.map(({ type, status, lastTransitionTime, reason, message }) => [
    ...[type, status, out.times.long(lastTransitionTime)],
    ...[reason, message],
  ]);
  out.table(1, ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message'], rows);
}
