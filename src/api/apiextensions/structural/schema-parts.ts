import { ownValue } from '../../json-object.ts';
import type { JsonSchemaProps } from '../types.ts';

/** The schema of a list's items. Returns undefined if it is missing or is a list of schemas, which is not allowed. */
export function itemsOf(schema: JsonSchemaProps): JsonSchemaProps | undefined {
  const { items } = schema;
  return items === undefined || Array.isArray(items) ? undefined : (items as JsonSchemaProps);
}

/** The schema of a map's values. Returns undefined if it is missing. */
export function valuesOf(schema: JsonSchemaProps): JsonSchemaProps | undefined {
  const { additionalProperties } = schema;
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

/** True if other keys than `properties` are kept. Kubernetes: Structural.AdditionalProperties is not nil. */
export function allowsOtherKeys(schema: JsonSchemaProps): boolean {
  return schema.additionalProperties !== undefined;
}

/** The schema of a property. Returns undefined if the schema does not list it. */
export function propertyOf(schema: JsonSchemaProps, name: string): JsonSchemaProps | undefined {
  return ownValue(schema.properties, name);
}

/** True for the fields that all Kubernetes objects have, even if the schema does not list them. */
export function isMetaField(name: string): boolean {
  return name === 'metadata' || name === 'kind' || name === 'apiVersion';
}

/** Marks a schema as the schema of a whole object, with apiVersion, kind and metadata. */
export function asResourceRoot(schema: JsonSchemaProps): JsonSchemaProps {
  return schema['x-kubernetes-embedded-resource'] === true
    ? schema
    : { ...schema, 'x-kubernetes-embedded-resource': true };
}
