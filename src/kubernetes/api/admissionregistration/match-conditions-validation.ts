import {
  allOf,
  atMostItems,
  type Check,
  distinct,
  each,
  fields,
  needed,
  validateQualifiedName,
} from '../field-checks.ts';
import { required } from '../field-error.ts';
import type { MatchCondition } from '../types.ts';
import { newExpressionCompiler, validateExpression } from './expression-validation.ts';

/** The most conditions that a webhook or policy may have. */
const matchConditionsMax = 64;

/**
 * Makes the check for the conditions of a webhook or policy. hasParams: they can use `params`. stored: the expressions
 * that the stored object already has. Kubernetes: admissionregistration validation, validateMatchConditions.
 */
export function matchConditionsCheck(
  hasParams: boolean,
  stored: ReadonlySet<string>,
): Check<readonly MatchCondition[] | undefined> {
  const compile = newExpressionCompiler(false);
  const validateCondition = fields<MatchCondition>({
    expression(written, path, errors) {
      const expression = written?.trim();
      if (!expression) errors.push(required(path));
      else
        validateExpression(
          compile,
          { purpose: 'matchCondition', expression, hasParams, stored: stored.has(expression) },
          path,
          errors,
        );
    },
    name: needed(allOf(validateQualifiedName, distinct())),
  });
  return allOf(atMostItems(matchConditionsMax), each(validateCondition));
}
