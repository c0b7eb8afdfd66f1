import { aggregateText } from '../../../../base/index.ts';
import type { MatchCondition } from '../../../../kubernetes/api/index.ts';
import { type CompiledExpression, PolicyCompiler } from './compile-expression.ts';
import { Evaluation, matchConditionsCostBudget, OutOfBudget, type PolicyInput } from './evaluation.ts';

/** Whether the conditions are true, or an error if they can't be evaluated. */
export type Matched = { readonly matches: boolean; readonly error?: undefined } | { readonly error: string };

const noVariables: ReadonlyMap<string, CompiledExpression> = new Map();

/** Compiles the match conditions of a webhook. */
export function compileMatchConditions(conditions: readonly MatchCondition[]): readonly CompiledExpression[] {
  const compiler = new PolicyCompiler(false);
  return conditions.map(({ expression }) => compiler.compile('matchCondition', expression, false));
}

/**
 * If one condition is false, the result is false, even if others have errors. Otherwise an error leads to the failure
 * policy; with Ignore, the result is false.
 * Kubernetes: webhook/matchconditions, Matcher.Match.
 */
export function matchConditionsHold(
  conditions: readonly CompiledExpression[],
  input: PolicyInput,
  ignoresFailure: boolean,
  variables: ReadonlyMap<string, CompiledExpression> = noVariables,
): Matched {
  if (conditions.length === 0) return { matches: true };
  const evaluation = new Evaluation({ ...input, namespace: undefined }, variables, matchConditionsCostBudget);
  const errors: string[] = [];
  try {
    const results = conditions.map((condition) => evaluation.evaluate(condition));
    for (const result of results) {
      if (result.error !== undefined) errors.push(result.error);
      else if (result.value === false) return { matches: false };
    }
  } catch (error) {
    if (!(error instanceof OutOfBudget)) throw error;
    errors.push(error.message);
  }
  if (errors.length === 0) return { matches: true };
  if (ignoresFailure) return { matches: false };
  return { error: aggregateText(errors) };
}
