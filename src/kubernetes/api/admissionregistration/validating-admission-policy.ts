import { utf8Length } from '../../../base/index.ts';
import { validateConditions } from '../conditions-validation.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import {
  allOf,
  type Check,
  distinct,
  must,
  oneOf,
  optional,
  validateFields,
  validateNotBlank,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { specAndStatus, withSpecAndMetadataOf } from '../strategy-parts.ts';
import type {
  AuditAnnotation,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicySpec,
  Validation,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { type ExpressionPurpose, newExpressionCompiler, validateExpression } from './expression-validation.ts';
import { paramKindText } from './params-validation.ts';
import {
  defaultPolicySpec,
  noStoredExpressions,
  type PolicyContext,
  type StoredExpressions,
  validatePolicyConditions,
  validatePolicyHead,
  validateVariables,
} from './policy.ts';
import { staticSuffixWarnings } from './static-suffix.ts';

const auditAnnotationsMax = 20;
const valueExpressionBytesMax = 5 * 1024;
const reasons: readonly string[] = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];

/**
 * Kubernetes: pkg/registry/admissionregistration/validatingadmissionpolicy.
 * Admission checks whether the author may read the parameters.
 */
export const validatingAdmissionPolicies = defineResource<ValidatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  resource: 'validatingadmissionpolicies',
  kind: 'ValidatingAdmissionPolicy',
  namespaced: false,
  categories: ['api-extensions'],
  subresources: [statusSubresource('ValidatingAdmissionPolicy')],
  resetFields: { status: [['metadata'], ['spec']] },
  columns: [
    nameColumn,
    column(
      'Validations',
      'integer',
      'How many validations the policy has.',
      ({ spec }) => spec.validations?.length ?? 0,
    ),
    column('ParamKind', 'string', 'The kind of objects that hold its parameters.', ({ spec }) =>
      paramKindText(spec.paramKind),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: (policy) => withFields(policy, { spec: defaultPolicySpec(policy.spec ?? {}) }),
    ...specAndStatus<ValidatingAdmissionPolicy>({}),
    validateCreate: (policy) => validatePolicy(policy, undefined),
    validateUpdate: (next, old) => validatePolicy(next, old),
    prepareForStatusUpdate: withSpecAndMetadataOf,
    validateStatusUpdate: validateStatus,
    warnings: staticSuffixWarnings,
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: admissionregistration validation, validateValidatingAdmissionPolicySpec. */
function validatePolicy(
  { metadata, spec }: ValidatingAdmissionPolicy,
  old: ValidatingAdmissionPolicy | undefined,
): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  const stored = old === undefined ? noStoredExpressions : storedExpressions(old.spec);
  const { variables = [], validations = [], auditAnnotations = [] } = spec;
  const context = {
    stored,
    compile: newExpressionCompiler(variables.length > 0),
    hasParams: spec.paramKind !== undefined,
  };
  validatePolicyHead(spec, errors);
  validatePolicyConditions(spec, old?.spec, stored, errors);
  validateVariables(variables, context, errors);
  if (validations.length === 0 && auditAnnotations.length === 0) {
    for (const path of ['spec.validations', 'spec.auditAnnotations'])
      errors.push(required(path, 'validations or auditAnnotations must contain at least one item'));
    return errors;
  }
  validations.forEach((validation, index) =>
    validateValidation(validation, context, `spec.validations[${index}]`, errors),
  );
  validateAuditAnnotations(auditAnnotations, metadata.name, context, errors);
  return errors;
}

function storedExpressions({
  matchConditions = [],
  validations = [],
  auditAnnotations = [],
}: ValidatingAdmissionPolicySpec): StoredExpressions {
  return {
    ...noStoredExpressions,
    matchConditions: new Set(matchConditions.map(({ expression }) => expression)),
    validations: new Set(validations.map(({ expression }) => expression)),
    messages: new Set(validations.map(({ messageExpression }) => messageExpression ?? '')),
    auditAnnotations: new Set(auditAnnotations.map(({ valueExpression }) => valueExpression)),
  };
}

function validateValidation(
  validation: Validation,
  { hasParams, stored, compile }: PolicyContext,
  path: string,
  errors: FieldError[],
): void {
  const compiles =
    (purpose: ExpressionPurpose, known: ReadonlySet<string>): Check<string> =>
    (expression, at) =>
      validateExpression(compile, { purpose, expression, hasParams, stored: known.has(expression) }, at, errors);
  const { expression = '', messageExpression = '' } = validation;
  if (expression.trim() === '') errors.push(required(`${path}.expression`, 'expression is not specified'));
  else compiles('validation', stored.validations)(expression, `${path}.expression`, errors);
  validateFields(validation, path, errors, {
    messageExpression:
      messageExpression.trim() === '' ? validateNotBlank : optional(compiles('messageExpression', stored.messages)),
    message: allOf(
      validateNotBlank,
      must((text) => !/[\n\r]/.test(text.trim()), 'must not contain line breaks'),
    ),
    reason: optional(oneOf(reasons)),
  });
}

function validateAuditAnnotations(
  annotations: readonly AuditAnnotation[],
  policyName: string,
  { hasParams, stored, compile }: PolicyContext,
  errors: FieldError[],
): void {
  if (annotations.length > auditAnnotationsMax) {
    const text = `must not have more than ${auditAnnotationsMax} auditAnnotations`;
    errors.push(invalid('spec.auditAnnotations', annotations.map(internalForm), text));
  }
  const validateDistinct = distinct();
  annotations.forEach(({ key = '', valueExpression: written = '' }, index) => {
    const path = `spec.auditAnnotations[${index}]`;
    if (!policyName) errors.push(invalid(`${path}.key`, key, 'requires metadata.name be non-empty'));
    else validateQualifiedName(`${policyName}/${key}`, `${path}.key`, errors);
    const at = `${path}.valueExpression`;
    const facts = { expression: written.trim(), hasParams, stored: stored.auditAnnotations.has(written) };
    if (facts.expression === '') errors.push(required(at, 'valueExpression is not specified'));
    else if (utf8Length(facts.expression) > valueExpressionBytesMax)
      errors.push(required(at, `must not exceed ${valueExpressionBytesMax} bytes in length`));
    else validateExpression(compile, { purpose: 'auditAnnotation', ...facts }, at, errors, written);
    validateDistinct(key, `${path}.key`, errors);
  });
}

/** The annotation for error messages: upstream prints its internal type, which has no JSON names. */
function internalForm({ key = '', valueExpression = '' }: AuditAnnotation): unknown {
  return { Key: key, ValueExpression: valueExpression };
}

/** Kubernetes: admissionregistration validation, validateValidatingAdmissionPolicyStatus. */
function validateStatus({ status }: ValidatingAdmissionPolicy): FieldError[] {
  const errors: FieldError[] = [];
  status?.typeChecking?.expressionWarnings?.forEach(({ fieldRef = '', warning = '' }, index) => {
    const path = `status.typeChecking.expressionWarnings[${index}]`;
    if (warning === '') errors.push(required(`${path}.warning`));
    if (fieldRef.trim() === '') errors.push(required(`${path}.fieldRef`));
  });
  validateConditions(status?.conditions, 'status.conditions', errors);
  return errors;
}
