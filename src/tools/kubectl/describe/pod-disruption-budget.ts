import { formatLabelSelector, type PodDisruptionBudget } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { writeNames } from './metadata.ts';

/** Kubernetes: describePodDisruptionBudgetV1. */
export function describePodDisruptionBudget(out: Description, { metadata, spec, status }: PodDisruptionBudget): void {
  writeNames(out, metadata);
  if (spec?.minAvailable !== undefined) out.field(0, 'Min available', spec.minAvailable);
  else if (spec?.maxUnavailable !== undefined) out.field(0, 'Max unavailable', spec.maxUnavailable);
  out.field(0, 'Selector', spec?.selector ? formatLabelSelector(spec.selector) : '<unset>');
  out.line(0, 'Status:');
  out.field(2, 'Allowed disruptions', status?.disruptionsAllowed ?? 0);
  out.field(2, 'Current', status?.currentHealthy ?? 0);
  out.field(2, 'Desired', status?.desiredHealthy ?? 0);
  out.field(2, 'Total', status?.expectedPods ?? 0);
}
