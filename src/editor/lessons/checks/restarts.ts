import type { Pod } from '../../../kubernetes/api/index.ts';
import { selectorAt } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { podKind, podsOf, podsWith } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** A container of a pod with the label was restarted, and its pod is still the same. */
export interface RestartsCheck extends BaseCheck {
  readonly labelSelector: string;
}

export const restartsCheck: CheckKind<RestartsCheck> = {
  fields: [],
  parse: (place) => ({ labelSelector: selectorAt(place.at('restarts')) }),
  watch: () => [podKind],
  needs: ({ labelSelector }) => [podsWith(labelSelector)],
  baseline: (check, view) => podsOf(view, check.namespace, check.labelSelector).map(restartKey),
  onRestart: 'resetUnlessAwaited',
  isObservation: () => true,
  evaluate(check, view, { seen }) {
    const before = new Map(seen.map((key) => key.split('/') as [string, string]));
    const restarted = podsOf(view, check.namespace, check.labelSelector).some(
      (pod) => restartsOf(pod) > Number(before.get(pod.metadata.uid) ?? 0),
    );
    return restarted ? passed : missing('No container has been restarted in its pod yet.');
  },
};

const restartKey = (pod: Pod) => `${pod.metadata.uid}/${restartsOf(pod)}`;

/** How often a pod's containers have restarted. */
export function restartsOf(pod: Pod): number {
  return (pod.status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);
}
