import { allOf, fields, needed, present, validateFields } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { sameValue } from '../same-value.ts';
import type { MatchCondition, MatchResources, ParamKind, Variable } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { type ExpressionCompiler, validateExpression } from './expression-validation.ts';
import { matchConditionsCheck } from './match-conditions-validation.ts';
import { defaultMatchResources, validateFailurePolicy, validateMatchResources } from './match-resources.ts';
import { validateParamKind } from './params-validation.ts';

/** The fields that validating and mutating policies share. */
export interface PolicySpec {
  readonly paramKind?: ParamKind;
  readonly matchConstraints?: MatchResources;
  readonly failurePolicy?: string;
  readonly matchConditions?: readonly MatchCondition[];
}

/** The expressions that a stored policy already has, by purpose. Kubernetes: preexistingExpressions. */
export interface StoredExpressions {
  readonly matchConditions: ReadonlySet<string>;
  readonly validations: ReadonlySet<string>;
  readonly messages: ReadonlySet<string>;
  readonly auditAnnotations: ReadonlySet<string>;
  readonly applyConfigurations: ReadonlySet<string>;
}

/** What all expressions of one policy have in common. */
export interface PolicyContext {
  readonly hasParams: boolean;
  readonly stored: StoredExpressions;
  readonly compile: ExpressionCompiler;
}

const none: ReadonlySet<string> = new Set();
export const noStoredExpressions: StoredExpressions = {
  matchConditions: none,
  validations: none,
  messages: none,
  auditAnnotations: none,
  applyConfigurations: none,
};

const identifier = /^[_a-zA-Z][_a-zA-Z0-9]*$/;
const reservedWords = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);

/** Kubernetes: SetDefaults_ValidatingAdmissionPolicySpec, SetDefaults_MutatingAdmissionPolicySpec. */
export function defaultPolicySpec<T extends PolicySpec>(spec: T): T {
  return withFields<PolicySpec>(spec, {
    failurePolicy: spec.failurePolicy ?? 'Fail',
    matchConstraints: spec.matchConstraints && defaultMatchResources(spec.matchConstraints),
  }) as T;
}

/** Checks failurePolicy, paramKind and matchConstraints. validatePolicyConditions checks the conditions. */
export function validatePolicyHead(spec: PolicySpec, errors: FieldError[]): void {
  validateFields(spec, 'spec', errors, {
    failurePolicy: present(validateFailurePolicy),
    paramKind: validateParamKind,
    matchConstraints: present(allOf(validateMatchResources, fields({ resourceRules: needed() }))),
  });
}

/** Checks match conditions. Skips them if neither they nor paramKind have changed. */
export function validatePolicyConditions(
  spec: PolicySpec,
  old: PolicySpec | undefined,
  stored: StoredExpressions,
  errors: FieldError[],
): void {
  if (
    old !== undefined &&
    sameValue(spec.paramKind, old.paramKind) &&
    sameValue(spec.matchConditions, old.matchConditions)
  )
    return;
  if (spec.matchConditions)
    matchConditionsCheck(spec.paramKind !== undefined, stored.matchConditions)(
      spec.matchConditions,
      'spec.matchConditions',
      errors,
    );
}

/** Kubernetes: admissionregistration validation, validateVariable. */
export function validateVariables(
  variables: readonly Variable[] | undefined,
  { hasParams, stored, compile }: PolicyContext,
  errors: FieldError[],
): void {
  variables?.forEach(({ name = '', expression = '' }, index) => {
    const path = `spec.variables[${index}]`;
    if (name.trim() === '') errors.push(required(`${path}.name`, 'name is not specified'));
    else if (!identifier.test(name) || reservedWords.has(name))
      errors.push(invalid(`${path}.name`, name, 'must be a valid CEL identifier'));
    const facts = { expression, variableName: name, hasParams, stored: stored.validations.has(expression) };
    if (expression.trim() === '') errors.push(required(`${path}.expression`, 'expression is not specified'));
    else validateExpression(compile, { purpose: 'variable', ...facts }, `${path}.expression`, errors);
  });
}
