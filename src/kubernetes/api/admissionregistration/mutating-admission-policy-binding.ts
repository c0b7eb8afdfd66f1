import { defineResource } from '../define-resource.ts';
import type { FieldError } from '../field-error.ts';
import { countsSpecChanges } from '../strategy-parts.ts';
import type { MutatingAdmissionPolicyBinding } from '../types.ts';
import { validateMutatingOperations } from './match-resources.ts';
import { defaultBinding, policyBindingColumns, validateBinding } from './policy-binding.ts';
import { staticSuffixWarnings } from './static-suffix.ts';

/** Kubernetes: pkg/registry/admissionregistration/mutatingadmissionpolicybinding. */
export const mutatingAdmissionPolicyBindings = defineResource<MutatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  resource: 'mutatingadmissionpolicybindings',
  kind: 'MutatingAdmissionPolicyBinding',
  namespaced: false,
  categories: ['api-extensions'],
  columns: policyBindingColumns,
  strategy: {
    defaults: defaultBinding,
    ...countsSpecChanges,
    validateCreate: validate,
    validateUpdate: validate,
    warnings: staticSuffixWarnings,
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: admissionregistration validation, validateMutatingAdmissionPolicyBindingSpec. */
function validate(binding: MutatingAdmissionPolicyBinding): FieldError[] {
  const errors = validateBinding(binding);
  validateMutatingOperations(binding.spec?.matchResources, 'spec.matchResources', errors);
  return errors;
}
