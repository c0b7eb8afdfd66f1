import { isJsonObject, type JsonObject } from '../json-object.ts';
import { undecodableError } from '../schema/decode-body.ts';
import { DecodeError, decodeStrict } from '../schema/decode.ts';
import { schemaOf } from '../schema/known-schemas.ts';
import { mapShared, withField, withFields } from '../with-fields.ts';
import type { CustomResourceDefinitionSpec, JsonSchemaProps } from './types.ts';

const props = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps';
const nestedMaps = ['properties', 'patternProperties', 'definitions'] as const;
const nestedLists = ['allOf', 'anyOf', 'oneOf'] as const;

/**
 * Decodes the schemas in items and additionalProperties, which can also have values of other types. Like Go's decoder,
 * it drops unknown fields there without a warning. Throws 400 if such a schema is invalid.
 * Kubernetes: apiextensions/v1, marshal.go.
 */
export function withDecodedSchemas(spec: CustomResourceDefinitionSpec): CustomResourceDefinitionSpec {
  const versions = mapShared(spec.versions, (version) => {
    const { schema } = version;
    if (schema?.openAPIV3Schema === undefined) return version;
    return withFields(version, {
      schema: withFields(schema, { openAPIV3Schema: decodeParts(schema.openAPIV3Schema) }),
    });
  });
  return withFields(spec, { versions });
}

function decodeParts(given: JsonSchemaProps): JsonSchemaProps {
  let schema = withField(given, 'items', decodeItems(given.items));
  for (const field of ['additionalProperties', 'additionalItems'] as const)
    schema = withField(schema, field, decodeOrBool(given[field]));
  for (const field of nestedMaps) schema = withField(schema, field, given[field] && decodeMap(given[field]));
  for (const field of nestedLists)
    schema = withField(schema, field, given[field] && mapShared(given[field], decodeParts));
  return withField(schema, 'not', given.not && decodeParts(given.not));
}

function decodeMap(map: Readonly<Record<string, JsonSchemaProps>>): Readonly<Record<string, JsonSchemaProps>> {
  const entries = Object.entries(map).map(([key, schema]) => [key, decodeParts(schema)] as const);
  return entries.every(([key, schema]) => map[key] === schema) ? map : Object.fromEntries(entries);
}

function decodeItems(items: unknown): JsonSchemaProps | readonly JsonSchemaProps[] | undefined {
  if (Array.isArray(items))
    return mapShared(items, (item: unknown) =>
      decodeSchema(isJsonObject(item) ? item : {}),
    ) as readonly JsonSchemaProps[];
  return isJsonObject(items) ? decodeSchema(items) : undefined;
}

function decodeOrBool(value: unknown): JsonSchemaProps | boolean | undefined {
  if (value === undefined || typeof value === 'boolean') return value;
  if (isJsonObject(value)) return decodeSchema(value);
  throw refusal('boolean or JSON schema expected');
}

function decodeSchema(value: JsonObject): JsonSchemaProps {
  const schema = schemaOf(props);
  if (schema === undefined) return value;
  try {
    return decodeParts(decodeStrict(value, schema).value as JsonSchemaProps);
  } catch (error) {
    if (error instanceof DecodeError) throw refusal(error.message);
    throw error;
  }
}

function refusal(why: string): Error {
  return undecodableError('CustomResourceDefinition', 'v1', why);
}
