import { ownValue } from '../../../../base/index.ts';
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

/** Makes a test whether a structural schema has a part with some quality. It remembers its answer for each schema. */
export function somePart(is: (schema: JsonSchemaProps) => boolean): (schema: JsonSchemaProps) => boolean {
  const known = new WeakMap<JsonSchemaProps, boolean>();
  const has = (schema: JsonSchemaProps): boolean => {
    let answer = known.get(schema);
    if (answer === undefined) {
      const children = [...Object.values(schema.properties ?? {}), itemsOf(schema), valuesOf(schema)];
      answer = is(schema) || children.some((child) => child !== undefined && has(child));
      known.set(schema, answer);
    }
    return answer;
  };
  return has;
}
