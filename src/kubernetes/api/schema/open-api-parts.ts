// Short ways to write the schemas of Drydock's own kinds.
import type { OpenApiSchema } from './from-open-api.ts';

type Properties = Readonly<Record<string, OpenApiSchema>>;

function described(schema: OpenApiSchema, description: string | undefined): OpenApiSchema {
  return description === undefined ? schema : { ...schema, description };
}

export const text = (description?: string) => described({ type: 'string' }, description);
export const time = (description?: string) => described({ type: 'string', format: 'date-time' }, description);
export const flag = (description?: string) => described({ type: 'boolean' }, description);
export const int32 = (description?: string) => described({ type: 'integer', format: 'int32' }, description);
export const int64 = (description?: string) => described({ type: 'integer', format: 'int64' }, description);
export const texts = (description?: string) => described(plainList(text()), description);
export const listOf = (description: string, items: OpenApiSchema) => described(plainList(items), description);
export const objectOf = (description: string, properties: Properties) =>
  described(plainObject(properties), description);

/** A list without a description. */
export const plainList = (items: OpenApiSchema): OpenApiSchema => ({ type: 'array', items });
/** An object without a description. */
export const plainObject = (properties: Properties): OpenApiSchema => ({ type: 'object', properties });
