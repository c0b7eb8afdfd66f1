import { orNull, sortedMap } from '../field-error.ts';
import type { JsonSchemaProps, ValidationRule } from './types.ts';
import type { UnifiedVersion } from './unified-spec.ts';

// Upstream checks its internal types, which have no JSON names. So error messages show values with Go's field names.

/** Kubernetes: apiextensions.CustomResourceDefinitionVersion as encoding/json writes it. */
export function goVersions(versions: readonly UnifiedVersion[]): readonly object[] {
  return versions.map((version) => ({
    Name: version.name,
    Served: version.served,
    Storage: version.storage,
    Deprecated: version.deprecated ?? false,
    DeprecationWarning: version.deprecationWarning ?? null,
    Schema: orNull(version.schema, ({ openAPIV3Schema }) => ({ OpenAPIV3Schema: orNull(openAPIV3Schema, goSchema) })),
    Subresources: orNull(version.subresources, ({ status, scale }) => ({
      Status: orNull(status, () => ({})),
      Scale: orNull(scale, (paths) => ({
        SpecReplicasPath: paths.specReplicasPath,
        StatusReplicasPath: paths.statusReplicasPath,
        LabelSelectorPath: paths.labelSelectorPath ?? null,
      })),
    })),
    AdditionalPrinterColumns:
      version.additionalPrinterColumns?.map((column) => ({
        Name: column.name,
        Type: column.type,
        Format: column.format ?? '',
        Description: column.description ?? '',
        Priority: column.priority ?? 0,
        JSONPath: column.jsonPath,
      })) ?? null,
    SelectableFields: version.selectableFields?.map(({ jsonPath }) => ({ JSONPath: jsonPath })) ?? null,
  }));
}

/** Kubernetes: apiextensions.ValidationRule as encoding/json writes it. */
function goRule(rule: ValidationRule): object {
  return {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  };
}

/** Kubernetes: apiextensions.JSONSchemaProps as encoding/json writes it. */
export function goSchema(schema: JsonSchemaProps): object {
  const { items, additionalProperties, additionalItems } = schema;
  const orBool = (given: JsonSchemaProps | boolean | undefined) =>
    orNull(given, (value) => ({
      Allows: value !== false,
      Schema: typeof value === 'boolean' ? null : goSchema(value),
    }));
  const list = (schemas: readonly JsonSchemaProps[] | undefined) => schemas?.map(goSchema) ?? null;
  const map = (given: Readonly<Record<string, JsonSchemaProps>> | undefined) =>
    orNull(sortedMap(given) ?? undefined, (schemas) =>
      Object.fromEntries(Object.entries(schemas).map(([key, each]) => [key, goSchema(each)])),
    );
  return {
    ID: schema.id ?? '',
    Schema: schema.$schema ?? '',
    Ref: schema.$ref ?? null,
    Description: schema.description ?? '',
    Type: schema.type ?? '',
    Nullable: schema.nullable ?? false,
    Format: schema.format ?? '',
    Title: schema.title ?? '',
    Default: schema.default ?? null,
    Maximum: schema.maximum ?? null,
    ExclusiveMaximum: schema.exclusiveMaximum ?? false,
    Minimum: schema.minimum ?? null,
    ExclusiveMinimum: schema.exclusiveMinimum ?? false,
    MaxLength: schema.maxLength ?? null,
    MinLength: schema.minLength ?? null,
    Pattern: schema.pattern ?? '',
    MaxItems: schema.maxItems ?? null,
    MinItems: schema.minItems ?? null,
    UniqueItems: schema.uniqueItems ?? false,
    MultipleOf: schema.multipleOf ?? null,
    Enum: schema.enum ?? null,
    MaxProperties: schema.maxProperties ?? null,
    MinProperties: schema.minProperties ?? null,
    Required: schema.required ?? null,
    Items: orNull(items, (one) =>
      Array.isArray(one)
        ? { Schema: null, JSONSchemas: list(one) }
        : { Schema: goSchema(one as JsonSchemaProps), JSONSchemas: null },
    ),
    AllOf: list(schema.allOf),
    OneOf: list(schema.oneOf),
    AnyOf: list(schema.anyOf),
    Not: orNull(schema.not, goSchema),
    Properties: map(schema.properties),
    AdditionalProperties: orBool(additionalProperties),
    PatternProperties: map(schema.patternProperties),
    Dependencies: null,
    AdditionalItems: orBool(additionalItems),
    Definitions: map(schema.definitions),
    ExternalDocs: orNull(schema.externalDocs, ({ description = '', url = '' }) => ({
      Description: description,
      URL: url,
    })),
    Example: schema.example ?? null,
    XPreserveUnknownFields: schema['x-kubernetes-preserve-unknown-fields'] ?? null,
    XEmbeddedResource: schema['x-kubernetes-embedded-resource'] ?? false,
    XIntOrString: schema['x-kubernetes-int-or-string'] ?? false,
    XListMapKeys: schema['x-kubernetes-list-map-keys'] ?? null,
    XListType: schema['x-kubernetes-list-type'] ?? null,
    XMapType: schema['x-kubernetes-map-type'] ?? null,
    XValidations: schema['x-kubernetes-validations']?.map(goRule) ?? null,
  };
}
