import { defineRequest } from '../define-resource.ts';
import { type FieldError, notSupported, required } from '../field-error.ts';
import type { Binding } from '../types.ts';

/** Assigns a pod to a node. Clients create it at bindings or pods/binding. Never stored. Kubernetes: BindingREST. */
export const bindings = defineRequest<Binding>({
  group: '',
  resource: 'bindings',
  kind: 'Binding',
  namespaced: true,
  validateCreate: validatePodBinding,
});

/** Kubernetes: core validation, ValidatePodBinding. */
export function validatePodBinding({ target }: Binding): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (target?.kind && target.kind !== 'Node')
    errors.push(notSupported('target.kind', target.kind, ['Node', '<empty>']));
  if (!target?.name) errors.push(required('target.name'));
  return errors;
}
