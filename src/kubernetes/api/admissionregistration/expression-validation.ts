import { type FieldError, invalid } from '../field-error.ts';

/** The purpose of an expression. It decides which variables the expression can use and which type it must return. */
export type ExpressionPurpose =
  | 'matchCondition'
  | 'variable'
  | 'validation'
  | 'messageExpression'
  | 'auditAnnotation'
  | 'applyConfiguration'
  | 'jsonPatch';

/** A CEL expression of a policy or webhook. Kubernetes: ExpressionAccessor and OptionalVariableDeclarations. */
export interface PolicyExpression {
  readonly purpose: ExpressionPurpose;
  readonly expression: string;
  /** Later expressions of the same policy can read the result as variables.<name>. Only for the purpose 'variable'. */
  readonly variableName?: string;
  /** True if `params` is declared. `authorizer` always is, except in message expressions; patch types in mutations. */
  readonly hasParams: boolean;
  /**
   * True if the stored object already has this expression. Then it may also use what older versions allowed.
   * Kubernetes: environment.StoredExpressions.
   */
  readonly stored: boolean;
}

/** Why an expression does not compile. Kubernetes: apiserver/pkg/cel, Error. */
export interface ExpressionProblem {
  readonly type: 'Required' | 'Invalid' | 'InternalError';
  readonly detail: string;
}

/** Compiles the expressions of one object, in order. Returns undefined if an expression is valid. */
export type ExpressionCompiler = (expression: PolicyExpression) => ExpressionProblem | undefined;

/** Creates a compiler for one object. composed: expressions can use earlier variables. Kubernetes: createCompiler. */
export type ExpressionCompilerFactory = (composed: boolean) => ExpressionCompiler;

const unchecked: ExpressionCompiler = () => undefined;
let factory: ExpressionCompilerFactory = () => unchecked;

/** Sets the CEL compiler for policies and webhooks. Without one, the rules only check that expressions exist. */
export function useExpressionCompiler(next: ExpressionCompilerFactory): void {
  factory = next;
}

/** Creates a compiler for the expressions of one object. */
export function newExpressionCompiler(composed: boolean): ExpressionCompiler {
  return factory(composed);
}

/**
 * Compiles an expression, and reports why that fails. The error shows `written`.
 * Kubernetes: convertCELErrorToValidationError.
 */
export function validateExpression(
  compile: ExpressionCompiler,
  expression: PolicyExpression,
  field: string,
  errors: FieldError[],
  written = expression.expression,
): void {
  const problem = compile(expression);
  if (problem !== undefined)
    errors.push(
      problem.type === 'Invalid'
        ? invalid(field, written, problem.detail)
        : { type: problem.type, field, detail: problem.detail },
    );
}
