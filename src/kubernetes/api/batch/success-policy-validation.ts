import {
  allOf,
  atMost,
  atMostCharacters,
  atMostItems,
  type Check,
  each,
  fields,
  needed,
  validateNonNegative,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { SuccessPolicy, SuccessPolicyRule } from '../types.ts';
import { countIndexes } from './job-indexes.ts';

const rulesMax = 20;
const indexesLengthMax = 64 * 1024;

/** Checks the policy that lets an indexed job succeed before all indexes have. Kubernetes: validateSuccessPolicy. */
export function successPolicyCheck(completions: number): Check<SuccessPolicy | undefined> {
  const validateRules = each<SuccessPolicyRule>((rule, path, errors) => validateRule(rule, completions, path, errors));
  return fields({
    rules: needed(
      allOf(atMostItems(rulesMax), validateRules),
      'at least one rules must be specified when the successPolicy is specified',
    ),
  });
}

function validateRule(
  { succeededCount, succeededIndexes }: SuccessPolicyRule,
  completions: number,
  path: string,
  errors: FieldError[],
): void {
  if (succeededCount === undefined && succeededIndexes === undefined) {
    errors.push(required(path, 'at least one of succeededCount or succeededIndexes must be specified'));
  }
  let indexCount = 0;
  if (succeededIndexes !== undefined) {
    const at = `${path}.succeededIndexes`;
    atMostCharacters(indexesLengthMax)(succeededIndexes, at, errors);
    const counted = countIndexes(succeededIndexes, completions);
    if ('error' in counted)
      errors.push(invalid(at, succeededIndexes, `error parsing succeededIndexes: ${counted.error}`));
    else indexCount = counted.count;
  }
  if (succeededCount === undefined) return;
  const at = `${path}.succeededCount`;
  validateNonNegative(succeededCount, at, errors);
  const validateMax = (max: number, what: string) =>
    atMost(max, `must be less than or equal to ${max} (the number of ${what})`)(succeededCount, at, errors);
  validateMax(completions, 'specified completions');
  if (succeededIndexes !== undefined) validateMax(indexCount, 'indexes in the specified succeededIndexes field');
}
