import { atMost, validateCounts } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import { validateObjectMetaUpdate } from '../object-meta-validation.ts';
import type { ReplicaSet, ReplicationController } from '../types.ts';

type Count = 'replicas' | 'readyReplicas' | 'availableReplicas';

/** The numbers of pods in some state can't be greater than that of all pods. `parts` names these numbers. */
export function validateReplicaParts<Part extends string>(
  status: { readonly [K in Count | NoInfer<Part>]?: number },
  parts: readonly Part[],
  errors: FieldError[],
  readyName = 'readyReplicas',
): void {
  const validatePart = atMost(status.replicas ?? 0, 'cannot be greater than status.replicas');
  for (const name of parts) validatePart(status[name], `status.${name}`, errors);
  const validateAvailable = atMost(status.readyReplicas ?? 0, `cannot be greater than ${readyName}`);
  validateAvailable(status.availableReplicas, 'status.availableReplicas', errors);
}

/** Checks the status of a ReplicaSet or ReplicationController. Kubernetes: ValidateReplicaSetStatusUpdate. */
export function validateReplicaStatusUpdate<T extends ReplicaSet | ReplicationController>(
  { metadata, status }: T,
  old: T,
): FieldError[] {
  const errors = validateObjectMetaUpdate(metadata, old.metadata);
  if (!status) return errors;
  const parts = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
  validateCounts(status, 'status', errors, ['replicas', ...parts, 'observedGeneration']);
  validateReplicaParts(status, parts, errors);
  return errors;
}

/** The count of hash collisions can't decrease or go away. Kubernetes: core validation, IsDecremented. */
export function validateCollisionCount(next: number | undefined, old: number | undefined, errors: FieldError[]): void {
  if (old !== undefined && (next === undefined || next < old))
    errors.push(invalid('status.collisionCount', next ?? 0, 'cannot be decremented'));
}
