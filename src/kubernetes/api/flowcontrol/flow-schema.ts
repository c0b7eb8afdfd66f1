import { defineResource, statusSubresource } from '../define-resource.ts';
import {
  allOf,
  atLeast,
  atMost,
  each,
  must,
  needed,
  optional,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, invalid, notSupported } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { specAndStatus, withSpecAndMetadataOf } from '../strategy-parts.ts';
import type { FlowSchema, FlowSchemaSpec } from '../types.ts';
import { statusErrors } from './conditions-validation.ts';
import { internalFlowSchemaSpec } from './internal-form.ts';
import { mandatoryFlowSchemas } from './mandatory.ts';
import { validateRulesWithSubjects } from './flow-schema-rule-validation.ts';

const precedenceDefault = 1000;
const precedenceMax = 10_000;
const distinguisherMethods: readonly string[] = ['ByNamespace', 'ByUser'];

/** Kubernetes: pkg/registry/flowcontrol/flowschema. */
export const flowSchemas = defineResource<FlowSchema>({
  group: 'flowcontrol.apiserver.k8s.io',
  resource: 'flowschemas',
  kind: 'FlowSchema',
  namespaced: false,
  subresources: [statusSubresource('FlowSchema')],
  resetFields: { status: [['metadata'], ['spec']] },
  columns: [
    nameColumn,
    column(
      'PriorityLevel',
      'string',
      'The priority level of requests that match.',
      ({ spec }) => spec.priorityLevelConfiguration?.name ?? '',
    ),
    column(
      'MatchingPrecedence',
      'string',
      'If several match, the one with the lowest number counts.',
      ({ spec }) => spec.matchingPrecedence ?? 0,
    ),
    column(
      'DistinguisherMethod',
      'string',
      'How requests are grouped into flows: by user or by namespace.',
      ({ spec }) => spec.distinguisherMethod?.type ?? '<none>',
    ),
    ageColumn,
    column(
      'MissingPL',
      'string',
      'Whether its priority level is missing.',
      ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ],
  rowOrder: (a, b) =>
    (a.spec.matchingPrecedence ?? 0) - (b.spec.matchingPrecedence ?? 0) || (a.metadata.name < b.metadata.name ? -1 : 1),
  strategy: {
    defaults: (schema) =>
      schema.spec?.matchingPrecedence
        ? schema
        : { ...schema, spec: { ...schema.spec, matchingPrecedence: precedenceDefault } },
    ...specAndStatus<FlowSchema>({}),
    validateCreate: validateFlowSchema,
    validateUpdate: validateFlowSchema,
    prepareForStatusUpdate: withSpecAndMetadataOf,
    validateStatusUpdate: statusErrors,
  },
});

/** Kubernetes: flowcontrol validation, ValidateFlowSchema. */
function validateFlowSchema(schema: FlowSchema): FieldError[] {
  const { metadata, spec } = schema;
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  validateSpec(metadata.name, spec, errors);
  const fixed = mandatoryFlowSchemas.get(metadata.name);
  if (fixed !== undefined && !sameValue(spec, fixed)) {
    errors.push(invalid('spec', internalFlowSchemaSpec(spec), `spec of '${metadata.name}' must equal the fixed value`));
  }
  return [...errors, ...statusErrors(schema)];
}

function validateSpec(name: string, spec: FlowSchemaSpec, errors: FieldError[]): void {
  validateFields(spec, 'spec', errors, {
    matchingPrecedence: allOf(
      atLeast(1, 'must be a positive value'),
      atMost(precedenceMax, `must not be greater than ${precedenceMax}`),
      must(
        (number) => number !== 1 || name === 'exempt',
        "only the schema named 'exempt' may have matchingPrecedence 1",
      ),
    ),
    distinguisherMethod: optional(({ type = '' }, path) => {
      if (!distinguisherMethods.includes(type))
        errors.push(notSupported(`${path}.type`, { Type: type }, distinguisherMethods));
    }),
    priorityLevelConfiguration: (level, path) => validateLevel(level?.name, `${path}.name`, errors),
    rules: each(validateRulesWithSubjects),
  });
}

const validateLevel = needed(validateDnsSubdomain, 'must reference a priority level');
