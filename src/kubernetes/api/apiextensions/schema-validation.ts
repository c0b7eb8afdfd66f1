import { type FieldError, forbidden, invalid, notSupported } from '../field-error.ts';
import { goSchema } from './go-form.ts';
import { mapAndSetErrors, openApiTypes, validateListRules } from './schema-list-rules.ts';
import { structuralProblem } from './structural/convertible.ts';
import { validateStructural } from './structural/invariants.ts';
import { isMetaField, valuesOf } from './structural/schema-parts.ts';
import { validateDefaults } from './structural/defaults-validation.ts';
import type { JsonSchemaProps } from './types.ts';
import { validateRuleTexts } from './rule-text-validation.ts';
import type { ValidationOptions } from './validation-options.ts';

/** Checks a version's schema. Kubernetes: apiextensions validation, validateCustomResourceDefinitionValidation. */
export function validateSchema(
  schema: JsonSchemaProps | undefined,
  hasStatus: boolean,
  options: ValidationOptions,
  path: string,
  errors: FieldError[],
): void {
  if (schema === undefined) return;
  const own: FieldError[] = [];
  const at = `${path}.openAPIV3Schema`;
  if (hasStatus) checkRoot(schema, at, own);
  if (schema.nullable === true) own.push(forbidden(`${at}.nullable`, 'nullable cannot be true at the root'));
  let problem: string | undefined;
  if (options.requireStructuralSchema) {
    problem = structuralProblem(schema);
    if (problem === undefined) {
      const found = validateStructural(schema, at);
      own.push(
        ...(found.length > 0
          ? found
          : validateDefaults(schema, at, options.requirePrunedDefaults, options.ruleChecks?.ofDefault)),
      );
    }
  }
  const place: Place = { isRoot: true, insideMeta: false, defaultsForbidden: undefined };
  checkSchema(schema, at, place, options, own);
  if (own.length === 0 && problem !== undefined) own.push(invalid(at, '', problem));
  if (own.length === 0 && options.requireStructuralSchema && options.ruleChecks !== undefined)
    own.push(...options.ruleChecks.ofSchema(schema, at, options.suppressPerExpressionCost));
  errors.push(...own);
}

/** The fields that the root of a schema may have together with a status subresource, by their names in Go. */
const allowedAtRoot =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';
/** Upstream reports only the first wrong field, and these come before the type in Go's struct. */
const refusedBeforeType = ['id', '$schema', '$ref'] as const;
const refusedAtRoot = [
  ...refusedBeforeType,
  'nullable',
  'default',
  'enum',
  'maxProperties',
  'minProperties',
  'allOf',
  'oneOf',
  'anyOf',
  'not',
  'additionalProperties',
  'patternProperties',
  'dependencies',
  'additionalItems',
  'definitions',
  'x-kubernetes-embedded-resource',
  'x-kubernetes-int-or-string',
  'x-kubernetes-list-map-keys',
  'x-kubernetes-list-type',
  'x-kubernetes-map-type',
] as const;

/** With a status subresource, the schema's root can use only a few fields, because the status is checked separately. */
function checkRoot(schema: JsonSchemaProps, path: string, errors: FieldError[]): void {
  const isSet = (field: keyof JsonSchemaProps) =>
    schema[field] !== undefined && schema[field] !== '' && schema[field] !== false;
  const typeText =
    'only "object" is allowed as the type at the root of the schema if the status subresource is enabled';
  const fieldsText = `only [${allowedAtRoot}] fields are allowed at the root of the schema if the status subresource is enabled`;
  if (isSet('type') && schema.type !== 'object' && !refusedBeforeType.some(isSet))
    errors.push(invalid(`${path}.type`, schema.type, typeText));
  else if (refusedAtRoot.some(isSet)) errors.push(invalid(path, goSchema(schema), fieldsText));
}

/** The position of a schema. */
interface Place {
  readonly isRoot: boolean;
  /** True inside apiVersion, kind or metadata, of the whole object or of an embedded one. */
  readonly insideMeta: boolean;
  /** The reason why defaults are forbidden. undefined if they are allowed. */
  readonly defaultsForbidden: string | undefined;
}

/** Kubernetes: ValidateCustomResourceDefinitionOpenAPISchema. */
function checkSchema(
  schema: JsonSchemaProps,
  path: string,
  place: Place,
  options: ValidationOptions,
  errors: FieldError[],
): void {
  checkStandard(schema, path, place, options, errors);
  const uniqueText = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic';
  if (schema.uniqueItems === true) errors.push(forbidden(`${path}.uniqueItems`, uniqueText));
  const inner: Place = place.isRoot ? { ...place, isRoot: false } : place;
  const { additionalProperties, properties = {}, items } = schema;
  if (additionalProperties !== undefined) {
    if (Object.keys(properties).length > 0 && additionalProperties !== true)
      errors.push(
        forbidden(`${path}.additionalProperties`, 'additionalProperties and properties are mutual exclusive'),
      );
    const values = valuesOf(schema);
    const at = inner.insideMeta
      ? { ...inner, defaultsForbidden: 'inside additionalProperties applying to object metadata' }
      : inner;
    if (values !== undefined) checkSchema(values, `${path}.additionalProperties`, at, options, errors);
  }
  for (const [key, property] of Object.entries(properties)) {
    const isMeta = (place.isRoot || schema['x-kubernetes-embedded-resource'] === true) && isMetaField(key);
    const at: Place = isMeta
      ? {
          ...inner,
          insideMeta: true,
          defaultsForbidden: place.isRoot ? `in top-level ${key}` : inner.defaultsForbidden,
        }
      : inner;
    checkSchema(property, `${path}.properties[${key}]`, at, options, errors);
  }
  if (schema.not !== undefined) checkSchema(schema.not, `${path}.not`, inner, options, errors);
  for (const field of ['allOf', 'oneOf', 'anyOf'] as const)
    schema[field]?.forEach((each, index) => checkSchema(each, `${path}.${field}[${index}]`, inner, options, errors));
  for (const [key, each] of Object.entries(schema.definitions ?? {}))
    checkSchema(each, `${path}.definitions[${key}]`, inner, options, errors);
  if (Array.isArray(items))
    (items as readonly JsonSchemaProps[]).forEach((each, index) =>
      checkSchema(each, `${path}.items[${index}]`, inner, options, errors),
    );
  else if (items !== undefined) checkSchema(items as JsonSchemaProps, `${path}.items`, inner, options, errors);
  for (const [key, each] of Object.entries(schema.dependencies ?? {}))
    if (!Array.isArray(each))
      checkSchema(each as JsonSchemaProps, `${path}.dependencies[${key}]`, inner, options, errors);
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(invalid(`${path}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined'));
  validateListRules(schema, path, options.requireAtomicSets, errors);
  if (options.requireMapKeys) errors.push(...mapAndSetErrors(schema, path));
  validateRuleTexts(schema, path, errors);
}

/** Reports fields of OpenAPI that Kubernetes does not support. Kubernetes: specStandardValidatorV3. */
function checkStandard(
  schema: JsonSchemaProps,
  path: string,
  place: Place,
  options: ValidationOptions,
  errors: FieldError[],
): void {
  const { type = '' } = schema;
  if (options.requireValidType && type !== '' && !openApiTypes.includes(type))
    errors.push(notSupported(`${path}.type`, type, openApiTypes));
  if (schema.default !== undefined && place.defaultsForbidden !== undefined)
    errors.push(forbidden(`${path}.default`, `must not be set ${place.defaultsForbidden}`));
  const refuse = (field: string, is: boolean): void => {
    if (is) errors.push(forbidden(`${path}.${field}`, `${field} is not supported`));
  };
  refuse('id', schema.id !== undefined && schema.id !== '');
  refuse('additionalItems', schema.additionalItems !== undefined);
  refuse('patternProperties', Object.keys(schema.patternProperties ?? {}).length > 0);
  refuse('definitions', Object.keys(schema.definitions ?? {}).length > 0);
  refuse('dependencies', schema.dependencies !== undefined);
  refuse('$ref', schema.$ref !== undefined);
  if (type === 'null')
    errors.push(forbidden(`${path}.type`, 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(schema.items) && schema.items.length > 0)
    errors.push(forbidden(`${path}.items`, 'items must be a schema object and not an array'));
  if (place.insideMeta && schema['x-kubernetes-embedded-resource'] === true)
    errors.push(forbidden(`${path}.x-kubernetes-embedded-resource`, 'must not be used inside of resource meta'));
}
