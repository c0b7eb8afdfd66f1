import { defineResource } from '../core/define.ts';
import { sameValue } from '../core/equality.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../core/object-meta.ts';
import { bumpGeneration, withFields, withGeneration } from '../core/strategy-parts.ts';
import { needed, oneOf, validateFields } from '../field-checks.ts';
import { invalid, required, type FieldError } from '../field-error.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicySpec, Mutation } from '../types.ts';
import { newExpressionCompiler, type ExpressionCompiler } from './expressions.ts';
import { expressionError } from './match-conditions.ts';
import { paramKindText } from './match-resources.ts';
import { validateMutatingOperations } from './mutating-operations.ts';
import {
  defaultPolicySpec,
  noStoredExpressions,
  validatePolicyConditions,
  validatePolicyHead,
  validateVariables,
  type StoredExpressions,
} from './policy.ts';
import { staticSuffixWarnings } from './static-suffix.ts';
import { reinvocationPolicies } from './supported.ts';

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
  schema: 'io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy',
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
    prepareForCreate: (policy) => withGeneration(policy, 1),
    prepareForUpdate: (next, old) => bumpGeneration(next, old, !sameValue(next.spec, old.spec)),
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
  const compile = newExpressionCompiler(true);
  const hasParams = spec.paramKind !== undefined;
  validatePolicyHead(spec, errors);
  validateMutatingOperations(spec.matchConstraints, 'spec.matchConstraints', errors);
  validatePolicyConditions(spec, old?.spec, stored, errors);
  validateVariables(spec.variables, hasParams, stored, compile, errors);
  const mutations = spec.mutations ?? [];
  if (mutations.length === 0) errors.push(required('spec.mutations', 'mutations must contain at least one item'));
  mutations.forEach((mutation, index) =>
    validateMutation(mutation, `spec.mutations[${index}]`, hasParams, stored, compile, errors),
  );
  validateFields(spec, 'spec', errors, { reinvocationPolicy: needed(oneOf(reinvocationPolicies)) });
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
  path: string,
  hasParams: boolean,
  stored: StoredExpressions,
  compile: ExpressionCompiler,
  errors: FieldError[],
): void {
  validateFields(mutation, path, errors, { patchType: needed(oneOf(Object.keys(forms).sort())) });
  const type = mutation.patchType;
  if (type !== 'JSONPatch' && type !== 'ApplyConfiguration') return;
  const { field, other, purpose } = forms[type];
  const patch = mutation[field];
  if (patch === undefined) errors.push(required(`${path}.${field}`, `must be specified when patchType is ${type}`));
  else {
    const written = patch.expression ?? '';
    const expression = written.trim();
    if (expression === '') errors.push(required(`${path}.${field}.expression`));
    else {
      const problem = compile({ purpose, expression, hasParams, stored: stored.applyConfigurations.has(written) });
      if (problem !== undefined) errors.push(expressionError(`${path}.${field}.expression`, expression, problem));
    }
  }
  if (mutation[other] !== undefined)
    errors.push(invalid(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${type}`));
}
