import { jsonEqual } from '../../../base/index.ts';
import {
  byRuleJoined,
  type Check,
  each,
  needed,
  oneOf,
  unlessEmpty,
  validateFields,
  validateImmutable,
  validateKindName,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { dns1035LabelErrors, dns1123SubdomainErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { validateApproval } from './api-approval.ts';
import { isConditionTrue } from './conditions.ts';
import { goVersions } from './go-form.ts';
import { validatePlainMeta } from './metadata-validation.ts';
import { someSchema } from './schema-walk.ts';
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionStatus,
  CustomResourceDefinitionVersion,
  JsonSchemaProps,
} from './types.ts';
import { unifiedSpec, type UnifiedSpec } from './unified-spec.ts';
import { validateConversion } from './conversion-validation.ts';
import { validateSchema } from './schema-validation.ts';
import {
  selectableFieldsCheck,
  validateColumn,
  validateDeprecationWarning,
  validateSubresources,
} from './version-validation.ts';
import { type RuleChecks, rulesForNew, rulesForUpdate, type ValidationOptions } from './validation-options.ts';

/** Kubernetes: apiextensions validation, ValidateCustomResourceDefinition. */
export function validateDefinition(
  definition: CustomResourceDefinition,
  ruleChecks?: RuleChecks,
): readonly FieldError[] {
  const { plural } = definition.spec.names;
  const wanted = `${plural}.${definition.spec.group}`;
  const errors = validatePlainMeta(definition.metadata, false, (name, isPrefix) => {
    const texts = nameIsDnsSubdomain(name, isPrefix);
    return name === wanted ? texts : [...texts, 'must be spec.names.plural+"."+spec.group'];
  });
  validateSpec(unifiedSpec(definition.spec), rulesForNew(ruleChecks), errors);
  validateRest(definition, undefined, errors);
  return errors;
}

/** Kubernetes: apiextensions validation, ValidateCustomResourceDefinitionUpdate. */
export function validateDefinitionUpdate(
  next: CustomResourceDefinition,
  old: CustomResourceDefinition,
  ruleChecks?: RuleChecks,
): readonly FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  const spec = unifiedSpec(next.spec);
  const oldSpec = unifiedSpec(old.spec);
  const options = rulesForUpdate(spec, oldSpec, isConditionTrue(old, 'Established'), ruleChecks);
  // A spec that has not changed is still valid.
  if (!jsonEqual(next.spec, old.spec)) validateSpec(spec, options, errors);
  if (options.requireImmutableNames) {
    validateImmutable(spec.scope, oldSpec.scope, 'spec.scope', errors);
    validateImmutable(spec.names.kind, oldSpec.names.kind, 'spec.names.kind', errors);
  }
  validateImmutable(spec.group, oldSpec.group, 'spec.group', errors);
  validateImmutable(spec.names.plural, oldSpec.names.plural, 'spec.names.plural', errors);
  validateRest(next, old, errors);
  return errors;
}

/** Kubernetes: apiextensions validation, ValidateUpdateCustomResourceDefinitionStatus. */
export function validateDefinitionStatusUpdate(
  next: CustomResourceDefinition,
  old: CustomResourceDefinition,
): readonly FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  validateStatus(next.status, errors);
  return errors;
}

function validateRest(
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
  errors: FieldError[],
): void {
  validateStatus(definition.status, errors);
  validateStoredVersions(definition.status?.storedVersions ?? [], definition.spec.versions, errors);
  validateApproval(definition, old, errors);
  if (old?.spec.preserveUnknownFields !== true && definition.spec.preserveUnknownFields === true) {
    const text =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
    errors.push(invalid('spec.preserveUnknownFields', true, text));
  }
}

function validateStatus(status: CustomResourceDefinitionStatus | undefined, errors: FieldError[]): void {
  if (status?.acceptedNames !== undefined) validateNames(status.acceptedNames, 'status.acceptedNames', errors);
}

/** Kubernetes: ValidateCustomResourceDefinitionStoredVersions. */
function validateStoredVersions(
  stored: readonly string[],
  versions: readonly CustomResourceDefinitionVersion[],
  errors: FieldError[],
): void {
  const path = 'status.storedVersions';
  if (stored.length === 0) {
    errors.push(invalid(path, null, 'must have at least one stored version'));
    return;
  }
  for (const { name, storage } of versions) {
    if (storage && !stored.includes(name)) errors.push(invalid(path, stored, `must have the storage version ${name}`));
  }
  stored.forEach((name, index) => {
    if (stored.lastIndexOf(name) !== index || versions.some((version) => version.name === name)) return;
    const text = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    errors.push(invalid(`${path}[${index}]`, name, text));
  });
}

/** Kubernetes: validateCustomResourceDefinitionSpec. */
function validateSpec(spec: UnifiedSpec, given: ValidationOptions, errors: FieldError[]): void {
  validateFields(spec, 'spec', errors, {
    group: needed(validateGroup),
    scope: needed(oneOf(['Cluster', 'Namespaced'])),
  });
  const options = withSchemaDemands(spec, given, errors);
  const optionsOf = (version: string) =>
    options.unchangedVersions.has(version) ? { ...options, suppressPerExpressionCost: true } : options;

  spec.versions.forEach((version, index) => {
    const path = `spec.versions[${index}]`;
    validateLabel(version.name, `${path}.name`, errors);
    for (const text of validateDeprecationWarning(version.deprecated === true, version.deprecationWarning))
      errors.push(invalid(`${path}.deprecationWarning`, version.deprecationWarning, text));
    const hasStatus = (spec.subresources ?? version.subresources)?.status !== undefined;
    const schema = version.schema?.openAPIV3Schema;
    validateSchema(schema, hasStatus, optionsOf(version.name), `${path}.schema`, errors);
    validateFields(version, path, errors, {
      subresources: validateSubresources,
      additionalPrinterColumns: each(validateColumn),
      selectableFields:
        schema === undefined
          ? noFields('may only be set when `version.schema.openAPIV3Schema` is not included')
          : selectableFieldsCheck(schema, options.tooManyFieldsAllowed.has(version.name)),
    });
  });
  if (new Set(spec.versions.map(({ name }) => name)).size < spec.versions.length)
    errors.push(invalid('spec.versions', goVersions(spec.versions), 'must contain unique version names'));
  if (spec.versions.filter(({ storage }) => storage).length !== 1)
    errors.push(
      invalid('spec.versions', goVersions(spec.versions), 'must have exactly one version marked as storage version'),
    );
  if (spec.version !== '') validateLabel(spec.version, 'spec.version', errors);

  validateFields(spec.names, 'spec.names', errors, {
    plural: needed(),
    singular: needed(),
    kind: needed(),
    listKind: needed(),
  });
  validateNames(spec.names, 'spec.names', errors);

  const anyStatus =
    spec.subresources?.status !== undefined ||
    spec.versions.some(({ subresources }) => subresources?.status !== undefined);
  const schema = spec.schema?.openAPIV3Schema;
  validateSchema(schema, anyStatus, optionsOf(spec.version), 'spec.validation', errors);
  validateFields(spec, 'spec', errors, {
    subresources: validateSubresources,
    additionalPrinterColumns: each(validateColumn),
    selectableFields:
      spec.schema === undefined
        ? noFields('may only be set when validations.schema is included')
        : selectableFieldsCheck(schema ?? {}, options.tooManyFieldsAllowed.has('')),
  });
  validateConversion(spec, options, errors);
}

function noFields(detail: string): Check<readonly unknown[] | undefined> {
  return (list, path, errors) => {
    if (list?.length) errors.push(invalid(path, '', detail));
  };
}

const validateLabel = byRuleJoined(dns1035LabelErrors);

function validateGroup(group: string, path: string, errors: FieldError[]): void {
  const texts = dns1123SubdomainErrors(group);
  if (texts.length > 0) errors.push(invalid(path, group, texts.join(',')));
  else if (!group.includes('.')) errors.push(invalid(path, group, 'should be a domain with at least one dot'));
}

/** Adds the requirements for schemas that follow from other fields of the spec. */
function withSchemaDemands(spec: UnifiedSpec, options: ValidationOptions, errors: FieldError[]): ValidationOptions {
  const prunes = spec.preserveUnknownFields !== true;
  const roots = [spec.schema, ...spec.versions.map((version) => version.schema)].map(
    (schema) => schema?.openAPIV3Schema,
  );
  const some = (is: (schema: JsonSchemaProps) => boolean): boolean => roots.some((root) => someSchema(root, is));
  if (spec.schema?.openAPIV3Schema === undefined) {
    spec.versions.forEach((version, index) => {
      if (version.schema?.openAPIV3Schema !== undefined) return;
      const path = `spec.versions[${index}].schema.openAPIV3Schema`;
      if (options.requireOpenApiSchema) errors.push(required(path));
      else if (prunes && version.served) errors.push(required(path, 'because otherwise all fields are pruned'));
    });
  }
  const hasDefaults = some((schema) => schema.default !== undefined);
  if (hasDefaults && !prunes)
    errors.push(invalid('spec.preserveUnknownFields', true, 'must be false in order to use defaults in the schema'));
  const structural = prunes || hasDefaults || some(hasExtensions);
  return structural ? { ...options, requireStructuralSchema: true } : options;
}

function hasExtensions(schema: JsonSchemaProps): boolean {
  return (
    schema['x-kubernetes-embedded-resource'] === true ||
    schema['x-kubernetes-preserve-unknown-fields'] !== undefined ||
    schema['x-kubernetes-int-or-string'] === true ||
    (schema['x-kubernetes-list-map-keys'] ?? []).length > 0 ||
    schema['x-kubernetes-list-type'] !== undefined ||
    (schema['x-kubernetes-validations'] ?? []).length > 0
  );
}

/** Kubernetes: ValidateCustomResourceDefinitionNames. */
function validateNames(names: CustomResourceDefinitionNames, path: string, errors: FieldError[]): void {
  validateFields(names, path, errors, {
    plural: unlessEmpty(validateLabel),
    singular: unlessEmpty(validateLabel),
    kind: unlessEmpty(validateKindName),
    listKind: unlessEmpty(validateKindName),
    shortNames: each(validateLabel),
  });
  if (names.kind !== '' && names.kind === names.listKind)
    errors.push(invalid(`${path}.listKind`, names.listKind, 'kind and listKind may not be the same'));
  validateFields(names, path, errors, { categories: each(validateLabel) });
}
