import {
  allOf,
  atLeast,
  atMostCharacters,
  distinct,
  each,
  fields,
  must,
  needed,
  oneOf,
  validateQualifiedName,
} from './field-checks.ts';
import type { FieldError } from './field-error.ts';
import { regexText } from './names.ts';
import type { Condition } from './types.ts';

const reasonPattern = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const reasonText =
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'";

/** Kubernetes: metav1 validation, ValidateConditions. */
export function validateConditions(
  conditions: readonly Condition[] | undefined,
  path: string,
  errors: FieldError[],
): void {
  const validateCondition = fields<Condition>({
    type: allOf(distinct(), validateQualifiedName),
    status: oneOf(['False', 'True', 'Unknown']),
    observedGeneration: atLeast(0, 'must be greater than or equal to zero'),
    lastTransitionTime: needed(),
    reason: needed(allOf(validateReason, atMostCharacters(1024))),
    message: atMostCharacters(32 * 1024),
  });
  each(validateCondition)(conditions, path, errors);
}

const reason = new RegExp(`^${reasonPattern}$`);
const validateReason = must(
  (text: string) => reason.test(text),
  regexText(reasonText, reasonPattern, 'my_name', 'MY_NAME', 'MyName', 'ReasonA,ReasonB', 'ReasonA:ReasonB'),
);
