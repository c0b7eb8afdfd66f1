import {
  type ObjectSchema,
  type OpenApiSchema,
  type Schema,
  schemaFromOpenApi,
  splitApiVersion,
} from '../../../kubernetes/api/index.ts';
import { toType } from './api-schema.ts';
import type { CustomKind } from '../requests.ts';
import type { ManifestKind, SchemaSource, SchemaType } from './schema.ts';

/** Adds the kinds of CustomResourceDefinitions to a schema. A kind without a schema of its own allows all fields. */
export function withCustomKinds(base: SchemaSource, customKinds: readonly CustomKind[]): SchemaSource {
  const known = new Map<string, { readonly type: SchemaType; readonly schema: ObjectSchema }>();
  const add = (schema: Schema): void => {
    if (schema.type === 'list') return add(schema.items);
    if (schema.type === 'map') return add(schema.values);
    if (schema.type !== 'object' || known.has(schema.name) || base.type(schema.name) !== undefined) return;
    known.set(schema.name, { type: toType(schema), schema });
    for (const field of schema.fields.values()) add(field.schema);
  };
  const kinds: ManifestKind[] = [...base.kinds];
  for (const { apiVersion, kind, schema } of customKinds) {
    if (base.kinds.some((other) => other.kind === kind && other.apiVersion === apiVersion)) continue;
    const type = `${apiVersion}.${kind}`;
    kinds.push({ apiVersion, kind, type });
    const openApi = (schema ?? {}) as OpenApiSchema;
    const all =
      openApi.properties === undefined ? { ...openApi, 'x-kubernetes-preserve-unknown-fields': true } : openApi;
    add(schemaFromOpenApi(type, { ...splitApiVersion(apiVersion), kind }, all));
  }
  return {
    ...base,
    kinds,
    type: (name) => known.get(name)?.type ?? base.type(name),
    async description(type, field) {
      const own = known.get(type)?.schema;
      if (own === undefined) return base.description(type, field);
      return field === undefined ? own.description : own.fields.get(field)?.description;
    },
  };
}
