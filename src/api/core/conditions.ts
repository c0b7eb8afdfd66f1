import { atLeast, needed, oneOf, validateFields, validateQualifiedName } from '../field-checks.ts';
import { duplicate, invalid, tooLong, type FieldError } from '../field-error.ts';
import { regexText } from '../names.ts';
import type { Condition } from '../types.ts';

const reasonLengthMax = 1024;
const messageLengthMax = 32 * 1024;
const reasonPattern = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const reason = new RegExp(`^${reasonPattern}$`);
const reasonText =
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'";
const statuses: readonly string[] = ['False', 'True', 'Unknown'];

/** Kubernetes: metav1 validation, ValidateConditions. */
export function validateConditions(
  conditions: readonly Condition[] | undefined,
  path: string,
  errors: FieldError[],
): void {
  const seen = new Set<string>();
  conditions?.forEach((condition, index) => {
    const type = condition.type ?? '';
    if (seen.has(type)) errors.push(duplicate(`${path}[${index}].type`, type));
    seen.add(type);
    validateCondition(condition, `${path}[${index}]`, errors);
  });
}

function validateCondition(condition: Condition, path: string, errors: FieldError[]): void {
  validateFields(condition, path, errors, {
    type: validateQualifiedName,
    status: oneOf(statuses),
    observedGeneration: atLeast(0, 'must be greater than or equal to zero'),
    lastTransitionTime: needed(),
    reason: needed(validateReason),
  });
  if ((condition.message ?? '').length > messageLengthMax) errors.push(tooLong(`${path}.message`, messageLengthMax));
}

function validateReason(text: string, path: string, errors: FieldError[]): void {
  const examples = ['my_name', 'MY_NAME', 'MyName', 'ReasonA,ReasonB', 'ReasonA:ReasonB'];
  if (!reason.test(text)) errors.push(invalid(path, text, regexText(reasonText, reasonPattern, ...examples)));
  if (text.length > reasonLengthMax) errors.push(tooLong(path, reasonLengthMax));
}
