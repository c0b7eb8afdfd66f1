import type { ObjectSchema, Schema } from '../../../kubernetes/api/index.ts';
import {
  bool,
  byEscapedName,
  bytes,
  type CelType,
  double,
  dyn,
  escapeProperty,
  int,
  listType,
  mapType,
  objectType,
  string,
  type StructType,
  timestamp,
} from '../../../kubernetes/cel/index.ts';

/** The CEL type of a kind's objects, and the types of their parts by name. */
export interface KindType {
  readonly type: CelType;
  struct(name: string): StructType | undefined;
}

/** Makes the types of parts when needed, because schemas may contain themselves. Kubernetes: SchemaDeclType. */
export function kindType(schema: ObjectSchema, name: string): KindType {
  const structs = new Map<string, StructType>();
  return { type: addStruct(structs, schema, name), struct: (wanted) => structs.get(wanted) };
}

function addStruct(structs: Map<string, StructType>, schema: ObjectSchema | undefined, name: string): CelType {
  const properties = new Map(
    [...(schema?.fields ?? [])].map(
      ([property, field]) => [escapeProperty(property) ?? '', { property, schema: field.schema }] as const,
    ),
  );
  structs.set(name, {
    field: (escaped) => {
      const found = byEscapedName(properties, escaped);
      return found === undefined ? undefined : typeOf(structs, found.schema, `${name}.${escaped}`);
    },
  });
  return objectType(name);
}

/** Returns undefined if OpenAPI gives no single type. Expressions can't see such a field. */
function typeOf(structs: Map<string, StructType>, schema: Schema, name: string): CelType | undefined {
  switch (schema.type) {
    case 'object':
      return addStruct(structs, schema, name);
    case 'list': {
      const items = typeOf(structs, schema.items, `${name}.@idx`);
      return items === undefined ? undefined : listType(items);
    }
    case 'map': {
      const values = typeOf(structs, schema.values, `${name}.@elem`);
      return values === undefined ? undefined : mapType(string, values);
    }
    case 'any':
      return schema.encoding === 'json' ? undefined : addStruct(structs, undefined, name);
    case 'boolean':
      return bool;
    case 'int32':
    case 'int64':
      return int;
    case 'number':
      return double;
    case 'bytes':
      return bytes;
    case 'time':
    case 'micro-time':
      return timestamp;
    case 'int-or-string':
      return dyn;
    case 'quantity':
      return undefined;
    default:
      return string;
  }
}
