import type { JsonSchemaProps } from '../types.ts';
import { itemsOf, valuesOf } from './schema-parts.ts';

/** Returns the reason why a schema can't be structural, or undefined if it can. Kubernetes: schema, NewStructural. */
export function structuralProblem(schema: JsonSchemaProps): string | undefined {
  const { items } = schema;
  return (
    unsupported(schema) ??
    firstOf([schema.not, ...(schema.allOf ?? []), ...(schema.anyOf ?? []), ...(schema.oneOf ?? [])]) ??
    (schema['x-kubernetes-preserve-unknown-fields'] === false
      ? "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined"
      : undefined) ??
    (Array.isArray(items) && items.length > 0
      ? "OpenAPIV3Schema 'items' must be a schema, but is an array"
      : undefined) ??
    firstOf([itemsOf(schema), ...Object.values(schema.properties ?? {}), valuesOf(schema)])
  );
}

function firstOf(schemas: readonly (JsonSchemaProps | undefined)[]): string | undefined {
  for (const schema of schemas) {
    const problem = schema === undefined ? undefined : structuralProblem(schema);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function unsupported(schema: JsonSchemaProps): string | undefined {
  const has = (map: object | undefined): boolean => map !== undefined && Object.keys(map).length > 0;
  const isUsed = {
    id: schema.id,
    schema: schema.$schema,
    $ref: schema.$ref,
    patternProperties: has(schema.patternProperties),
    dependencies: has(schema.dependencies),
    additionalItems: schema.additionalItems !== undefined,
    definitions: has(schema.definitions),
  };
  const field = Object.entries(isUsed).find(([, used]) => used)?.[0];
  return field === undefined ? undefined : `OpenAPIV3Schema '${field}' is not supported`;
}
