import type { CustomResourceDefinition, CustomResourceDefinitionCondition } from './types.ts';

/** This finalizer keeps a definition until all its objects are deleted. */
export const customResourceCleanupFinalizer = 'customresourcecleanup.apiextensions.k8s.io';

type NewCondition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>;

/** Finds a condition by type. Returns undefined if the definition does not have it. */
export function conditionOf(
  definition: CustomResourceDefinition,
  type: string,
): CustomResourceDefinitionCondition | undefined {
  return definition.status?.conditions?.find((condition) => condition.type === type);
}

/** True if the condition exists and its status is True. */
export function isConditionTrue(definition: CustomResourceDefinition, type: string): boolean {
  return conditionOf(definition, type)?.status === 'True';
}

/** Sets a condition. lastTransitionTime changes only if the status changes. Kubernetes: apihelpers.SetCRDCondition. */
export function withCondition(
  definition: CustomResourceDefinition,
  condition: NewCondition,
  now: string,
): CustomResourceDefinition {
  const conditions = definition.status?.conditions ?? [];
  const old = conditionOf(definition, condition.type);
  const lastTransitionTime =
    old === undefined || old.status !== condition.status ? now : (old.lastTransitionTime ?? now);
  const { type, status, ...rest } = condition;
  const next: CustomResourceDefinitionCondition = { type, status, lastTransitionTime, ...rest };
  return withConditions(
    definition,
    old === undefined ? [...conditions, next] : conditions.map((each) => (each === old ? next : each)),
  );
}

/** Removes a condition. */
export function withoutCondition(definition: CustomResourceDefinition, type: string): CustomResourceDefinition {
  return withConditions(
    definition,
    (definition.status?.conditions ?? []).filter((condition) => condition.type !== type),
  );
}

function withConditions(
  definition: CustomResourceDefinition,
  conditions: readonly CustomResourceDefinitionCondition[],
): CustomResourceDefinition {
  return { ...definition, status: { ...definition.status, conditions } };
}
