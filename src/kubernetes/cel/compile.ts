import { isStackOverflow } from '../../base/index.ts';
import { check } from './checker/check.ts';
import { checkLiterals } from './checker/literals.ts';
import type { Environment } from './environment.ts';
import { type Activation, CostLimitExceeded, Frame } from './evaluator/frame.ts';
import { planExpression, ProgramError } from './evaluator/plan-expression.ts';
import { formatIssues, type Issue } from './issue.ts';
import type { Expression } from './syntax/expression.ts';
import { parse } from './syntax/parser.ts';
import type { CelType } from './types.ts';
import { CelError, type Value } from './values/value.ts';

/** The highest cost of one evaluation. Kubernetes: apiserver/pkg/apis/cel, PerCallLimit. */
const perCallCostLimit = 1_000_000;
export const costLimitText = 'operation cancelled: actual cost limit exceeded';

/** An expression whose syntax and types are correct. */
export interface Checked {
  readonly source: string;
  readonly type: CelType;
  /** The tree with types and overloads, for cost estimates. */
  readonly expression: Expression;
  readonly environment: Environment;
}

/** The result of an evaluation. */
export interface Outcome {
  /** A CelError if the evaluation failed. */
  readonly value: Value;
  readonly cost: number;
  /** True if the evaluation was stopped because it cost too much. */
  readonly exceeded: boolean;
}

/** An expression that is ready to evaluate, as often as needed. */
export interface Program {
  evaluate(activation: Activation, costLimit?: number): Outcome;
}

/** Parses an expression and checks its types. Returns the text of upstream's error message if something is wrong. */
export function compile(source: string, environment: Environment): Checked | string {
  const issues: Issue[] = [];
  const expression = parse(source, issues);
  if (expression === undefined) return formatIssues(source, issues);
  const type = check(expression, environment, issues);
  if (issues.length === 0) checkLiterals(expression, issues);
  return issues.length > 0 ? formatIssues(source, issues) : { source, type, expression, environment };
}

/** Makes a program. Returns an error message if a constant in the expression is invalid. */
export function programOf(checked: Checked): Program | string {
  try {
    const step = planExpression(checked.expression, checked.environment);
    return {
      evaluate(activation, costLimit = perCallCostLimit) {
        const frame = new Frame(activation, costLimit);
        try {
          return { value: step(frame), cost: frame.cost, exceeded: false };
        } catch (error) {
          if (error instanceof CostLimitExceeded)
            return { value: new CelError(costLimitText), cost: frame.cost, exceeded: true };
          if (isStackOverflow(error))
            return { value: new CelError('internal error: stack overflow'), cost: frame.cost, exceeded: false };
          throw error;
        }
      },
    };
  } catch (error) {
    if (error instanceof ProgramError) return error.message;
    throw error;
  }
}
