import type { Condition, PodDisruptionBudget, PodDisruptionBudgetStatus } from '../types.ts';

const conditionType = 'DisruptionAllowed';

/** The budget's condition DisruptionAllowed. Returns undefined if it does not exist yet. */
export function disruptionAllowedCondition({ status }: PodDisruptionBudget): Condition | undefined {
  return status?.conditions?.find(({ type }) => type === conditionType);
}

/**
 * Sets the condition DisruptionAllowed. Its time changes only if its status does.
 * Kubernetes: meta.SetStatusCondition.
 */
export function withDisruptionAllowed(
  status: PodDisruptionBudgetStatus,
  wanted: { readonly status: 'True' | 'False'; readonly reason: string; readonly message: string },
  nowText: string,
): PodDisruptionBudgetStatus {
  const conditions = status.conditions ?? [];
  const known = conditions.find(({ type }) => type === conditionType);
  const lastTransitionTime = known?.status === wanted.status ? known.lastTransitionTime : nowText;
  const condition: Condition = {
    type: conditionType,
    ...(status.observedGeneration === undefined ? {} : { observedGeneration: status.observedGeneration }),
    ...wanted,
    lastTransitionTime,
  };
  return {
    ...status,
    conditions:
      known === undefined ? [...conditions, condition] : conditions.map((each) => (each === known ? condition : each)),
  };
}

/** Sets the condition from the number disruptionsAllowed. Kubernetes: pdbhelper.UpdateDisruptionAllowedCondition. */
export function withCurrentDisruptionAllowed(
  status: PodDisruptionBudgetStatus,
  nowText: string,
): PodDisruptionBudgetStatus {
  const isAllowed = (status.disruptionsAllowed ?? 0) > 0;
  return withDisruptionAllowed(
    status,
    isAllowed
      ? { status: 'True', reason: 'SufficientPods', message: '' }
      : { status: 'False', reason: 'InsufficientPods', message: '' },
    nowText,
  );
}
