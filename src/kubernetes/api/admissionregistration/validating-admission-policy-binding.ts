import { defineResource } from '../define-resource.ts';
import { allOf, distinct, each, must, needed, oneOf, validateFields } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { countsSpecChanges } from '../strategy-parts.ts';
import type { ValidatingAdmissionPolicyBinding } from '../types.ts';
import { defaultBinding, policyBindingColumns, validateBinding } from './policy-binding.ts';
import { staticSuffixWarnings } from './static-suffix.ts';

const denyAndWarnText =
  'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';

/** Kubernetes: pkg/registry/admissionregistration/validatingadmissionpolicybinding. */
export const validatingAdmissionPolicyBindings = defineResource<ValidatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  resource: 'validatingadmissionpolicybindings',
  kind: 'ValidatingAdmissionPolicyBinding',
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

/** Kubernetes: admissionregistration validation, validateValidatingAdmissionPolicyBindingSpec. */
function validate(binding: ValidatingAdmissionPolicyBinding): FieldError[] {
  const errors = validateBinding(binding);
  const validateActions = allOf<readonly string[]>(
    each(allOf(oneOf(['Audit', 'Deny', 'Warn']), distinct())),
    must((actions) => !actions.includes('Deny') || !actions.includes('Warn'), denyAndWarnText),
  );
  validateFields(binding.spec ?? {}, 'spec', errors, {
    validationActions: needed(validateActions, 'at least one validation action is required'),
  });
  return errors;
}
