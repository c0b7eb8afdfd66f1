import { allOf, distinct, needed } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import type { FlowSchema, PriorityLevelConfiguration } from '../types.ts';

/**
 * Each condition must have a different type.
 * Kubernetes: flowcontrol validation, ValidateFlowSchemaStatus, ValidatePriorityLevelConfigurationStatus.
 */
export function statusErrors({ status }: FlowSchema | PriorityLevelConfiguration): FieldError[] {
  const errors: FieldError[] = [];
  const validateType = allOf<string>(distinct(), needed());
  status?.conditions?.forEach(({ type = '' }, index) => validateType(type, `status.conditions[${index}].type`, errors));
  return errors;
}
