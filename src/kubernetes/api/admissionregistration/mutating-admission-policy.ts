import { defineResource } from '../define-resource.ts';
import { each, needed, oneOf, validateFields } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { countsSpecChanges } from '../strategy-parts.ts';
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicySpec, Mutation } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { newExpressionCompiler, validateExpression } from './expression-validation.ts';
import { validateMutatingOperations, validateReinvocationPolicy } from './match-resources.ts';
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

/**
 * Kubernetes: pkg/registry/admissionregistration/mutatingadmissionpolicy.
 * Admission checks whether the author may read the parameters.
 */
export const mutatingAdmissionPolicies = defineResource<MutatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  resource: 'mutatingadmissionpolicies',
  kind: 'MutatingAdmissionPolicy',
  namespaced: false,
  categories: ['api-extensions'],
  columns: [
    nameColumn,
    column('Mutations', 'integer', 'How many mutations the policy has.', ({ spec }) => spec.mutations?.length ?? 0),
    column('ParamKind', 'string', 'The kind of objects that hold its parameters.', ({ spec }) =>
      paramKindText(spec.paramKind),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: (policy) => withFields(policy, { spec: defaultPolicySpec(policy.spec ?? {}) }),
    ...countsSpecChanges,
    validateCreate: (policy) => validatePolicy(policy, undefined),
    validateUpdate: (next, old) => validatePolicy(next, old),
    warnings: staticSuffixWarnings,
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: admissionregistration validation, validateMutatingAdmissionPolicySpec. */
function validatePolicy(
  { metadata, spec }: MutatingAdmissionPolicy,
  old: MutatingAdmissionPolicy | undefined,
): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  const stored = old === undefined ? noStoredExpressions : storedExpressions(old.spec);
  const context = { stored, compile: newExpressionCompiler(true), hasParams: spec.paramKind !== undefined };
  validatePolicyHead(spec, errors);
  validateMutatingOperations(spec.matchConstraints, 'spec.matchConstraints', errors);
  validatePolicyConditions(spec, old?.spec, stored, errors);
  validateVariables(spec.variables, context, errors);
  validateFields(spec, 'spec', errors, {
    mutations: needed(
      each((mutation, path) => validateMutation(mutation, context, path, errors)),
      'mutations must contain at least one item',
    ),
    reinvocationPolicy: needed(validateReinvocationPolicy),
  });
  return errors;
}

/** Upstream looks up JSON patches in the set of stored apply configurations too. */
function storedExpressions({ matchConditions = [], mutations = [] }: MutatingAdmissionPolicySpec): StoredExpressions {
  return {
    ...noStoredExpressions,
    matchConditions: new Set(matchConditions.map(({ expression }) => expression)),
    applyConfigurations: new Set(mutations.map(({ applyConfiguration }) => applyConfiguration?.expression ?? '')),
  };
}

const forms = {
  JSONPatch: { field: 'jsonPatch', other: 'applyConfiguration', purpose: 'jsonPatch' },
  ApplyConfiguration: { field: 'applyConfiguration', other: 'jsonPatch', purpose: 'applyConfiguration' },
} as const;

function validateMutation(
  mutation: Mutation,
  { hasParams, stored, compile }: PolicyContext,
  path: string,
  errors: FieldError[],
): void {
  validateFields(mutation, path, errors, { patchType: needed(oneOf(Object.keys(forms).sort())) });
  const type = mutation.patchType;
  if (type !== 'JSONPatch' && type !== 'ApplyConfiguration') return;
  const { field, other, purpose } = forms[type];
  const written = mutation[field]?.expression ?? '';
  const facts = { purpose, expression: written.trim(), hasParams, stored: stored.applyConfigurations.has(written) };
  if (mutation[field] === undefined)
    errors.push(required(`${path}.${field}`, `must be specified when patchType is ${type}`));
  else if (facts.expression === '') errors.push(required(`${path}.${field}.expression`));
  else validateExpression(compile, facts, `${path}.${field}.expression`, errors);
  if (mutation[other] !== undefined)
    errors.push(invalid(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${type}`));
}
