import { allOf, atMostItems, distinct, each, must, validateFields, validateQualifiedName } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';

const conditionCountMax = 4;

interface BindingConditions {
  readonly bindingConditions?: readonly string[];
  readonly bindingFailureConditions?: readonly string[];
}

/**
 * Checks the conditions that must become true before a pod is bound, and those that prevent it.
 * Kubernetes: resource validation, validateDeviceBindingParameters.
 */
export function validateBindingConditions(holder: BindingConditions, path: string, errors: FieldError[]): void {
  const { bindingConditions: wanted = [], bindingFailureConditions: failures = [] } = holder;
  const validateNames = atMostItems(conditionCountMax, validateQualifiedName);
  validateFields(holder, path, errors, { bindingConditions: validateNames, bindingFailureConditions: validateNames });
  const notWanted = must(
    (name: string) => !wanted.includes(name),
    'bindingFailureConditions must not overlap with bindingConditions',
  );
  validateFields(holder, path, errors, {
    bindingConditions: each(distinct()),
    bindingFailureConditions: each(allOf(distinct(), notWanted)),
  });
  const refuse = (missing: keyof BindingConditions, given: keyof BindingConditions) =>
    errors.push(invalid(`${path}.${missing}`, holder[missing] ?? null, `${missing} are required to use ${given}`));
  if (wanted.length === 0 && failures.length > 0) refuse('bindingConditions', 'bindingFailureConditions');
  if (failures.length === 0 && wanted.length > 0) refuse('bindingFailureConditions', 'bindingConditions');
}
