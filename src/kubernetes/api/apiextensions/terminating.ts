import { customResourceCleanupFinalizer, withCondition } from './conditions.ts';
import type { CustomResourceDefinition } from './types.ts';

/**
 * Marks a definition for deletion. It stays until all its objects are deleted.
 * Kubernetes: registry/customresourcedefinition, REST.Delete.
 */
export function terminating(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const { finalizers = [] } = definition.metadata;
  const kept = finalizers.includes(customResourceCleanupFinalizer)
    ? finalizers
    : [...finalizers, customResourceCleanupFinalizer];
  const marked = { ...definition, metadata: { ...definition.metadata, deletionTimestamp: now, finalizers: kept } };
  return withCondition(
    marked,
    {
      type: 'Terminating',
      status: 'True',
      reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
    },
    now,
  );
}
