import { required, type FieldError } from '../field-error.ts';
import type { Eviction } from '../types.ts';

/** Checks that an eviction has the pod's name. The server decides if it is allowed. Kubernetes: EvictionREST. */
export function validateEviction(eviction: Eviction): readonly FieldError[] {
  return eviction.metadata?.name ? [] : [required('metadata.name', 'name or generateName is required')];
}
