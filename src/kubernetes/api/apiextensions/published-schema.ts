import { jsonEqual } from '../../../base/index.ts';
import { openApiTypes } from './schema-list-rules.ts';
import { someSchema } from './schema-walk.ts';
import { intOrStringTypes, isStructural } from './structural/invariants.ts';
import { itemsOf, valuesOf } from './structural/schema-parts.ts';
import type { JsonSchemaProps } from './types.ts';

type Published = { -readonly [Key in keyof JsonSchemaProps]: JsonSchemaProps[Key] };

const text: JsonSchemaProps = Object.freeze({ type: 'string' });

/**
 * The schema of a version for OpenAPI, without the object's own metadata. In version 2, if it allows unknown fields, no
 * properties are published, because clients would think that the list is complete.
 * Kubernetes: apiextensions-apiserver/pkg/controller/openapi.
 */
export function publishedSchema(schema: JsonSchemaProps | undefined, preserves: boolean, version: 2 | 3): object {
  const isPublished =
    schema !== undefined &&
    !someSchema(schema, ({ type }) => type !== undefined && type !== '' && !openApiTypes.includes(type)) &&
    isStructural(schema);
  if (!isPublished || (version === 2 && (preserves || schema['x-kubernetes-preserve-unknown-fields'] === true)))
    return { type: 'object' };
  return version === 2 ? forVersion2(schema) : forVersion3(schema);
}

function forVersion3(schema: JsonSchemaProps): JsonSchemaProps {
  const published = withChildren(schema, forVersion3);
  if (
    schema['x-kubernetes-int-or-string'] === true &&
    !jsonEqual(schema.anyOf, intOrStringTypes) &&
    !jsonEqual(schema.allOf?.[0]?.anyOf, intOrStringTypes)
  ) {
    if (schema.anyOf === undefined) published.anyOf = intOrStringTypes;
    else published.allOf = [{ anyOf: intOrStringTypes }, ...(schema.allOf ?? [])];
  }
  return withEmbedded(published);
}

/**
 * Removes what OpenAPI 2 does not have (allOf, anyOf, oneOf, not, null), and properties where unknown fields are
 * allowed, because kubectl can't use both. Kubernetes: openapi/v2, ToStructuralOpenAPIV2.
 */
function forVersion2(schema: JsonSchemaProps): JsonSchemaProps {
  const { allOf: _allOf, anyOf: _anyOf, oneOf: _oneOf, not: _not, ...kept } = schema;
  const published = withChildren(kept, forVersion2);
  const preserves = schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (schema.nullable === true) delete published.nullable;
  if (schema.nullable === true || preserves) {
    delete published.items;
    delete published.properties;
  }
  if (
    schema.nullable === true ||
    (published.type === 'array' && published.items === undefined) ||
    (preserves && published.type === 'object')
  )
    delete published.type;
  if (valuesOf(schema)?.nullable === true) delete published.required;
  else if (published.required !== undefined) {
    const required = published.required.filter((key) => schema.properties?.[key]?.nullable !== true);
    if (required.length === 0) delete published.required;
    else published.required = required;
  }
  return preserves ? published : withEmbedded(published);
}

function withChildren(schema: JsonSchemaProps, map: (schema: JsonSchemaProps) => JsonSchemaProps): Published {
  const published: Published = { ...schema };
  const items = itemsOf(schema);
  const values = valuesOf(schema);
  if (items !== undefined) published.items = map(items);
  if (values !== undefined) published.additionalProperties = map(values);
  if (schema.properties !== undefined)
    published.properties = Object.fromEntries(
      Object.entries(schema.properties).map(([key, property]) => [key, map(property)]),
    );
  return published;
}

/** Adds apiVersion, kind and metadata to embedded objects, because they always have these fields. */
function withEmbedded(published: Published): JsonSchemaProps {
  if (published['x-kubernetes-embedded-resource'] !== true) return published;
  const required = published.required ?? [];
  return {
    ...published,
    properties: { ...published.properties, apiVersion: text, kind: text, metadata: { type: 'object' } },
    required: [...required, ...['kind', 'apiVersion'].filter((key) => !required.includes(key))],
  };
}
