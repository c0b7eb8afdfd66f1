import { itemsOf, valuesOf } from '../../api/index.ts';
import { encodeText } from '../../../base/index.ts';
import {
  bool,
  bytes,
  type CelType,
  double,
  duration,
  dyn,
  int,
  listType,
  mapType,
  objectType,
  string,
  timestamp,
} from '../types.ts';
import type { StructType } from '../environment.ts';
import { byEscapedName, escapeProperty } from './escape-property.ts';
import { isEmbedded, type Schema, withTypeAndObjectMeta } from './schema.ts';

/** A type and the possible sizes of its values. Kubernetes: apiserver/pkg/cel, DeclType. */
export interface DeclaredType {
  /** The type of an object has no name of its own until `named` gives it one. */
  readonly type: CelType;
  readonly fields?: ReadonlyMap<string, DeclaredType>;
  readonly key?: DeclaredType;
  readonly element?: DeclaredType;
  readonly elementsMax: number;
  /** The smallest size of a value in JSON, in bytes. */
  readonly sizeMin: number;
}

/** The size of the largest request in bytes. Kubernetes: apiserver/pkg/apis/cel, MaxRequestSizeBytes. */
export const requestSizeMax = 3 * 1024 * 1024;
/** A text also needs its two quotes. */
const textSizeMax = requestSizeMax - 2;
const dateSize = 12;
const durationSizeMax = 32;
const durationSizeMin = 3;
const dateTimeSizeMax = 32;
const dateTimeSizeMin = 21;

const key: DeclaredType = simple(string, 2);

/** The type for a schema. Returns undefined if expressions can't read such data. Kubernetes: SchemaDeclType. */
export function declaredTypeOf(given: Schema, isResourceRoot = isEmbedded(given)): DeclaredType | undefined {
  if (given['x-kubernetes-int-or-string'] === true)
    return simple(dyn, 1, given.maxLength === undefined ? textSizeMax : Math.max(0, given.maxLength) * 4);
  const schema = isResourceRoot ? withTypeAndObjectMeta(given) : given;
  switch (schema.type) {
    case 'array':
      return arrayType(schema);
    case 'object':
      return valuesOf(schema) === undefined ? structType(schema) : valuesType(schema);
    case 'string':
      return stringType(schema);
    case 'boolean':
      return simple(bool, 4);
    case 'number':
      return simple(double, 1);
    case 'integer':
      return simple(int, 1);
    default:
      return undefined;
  }
}

function simple(type: CelType, sizeMin: number, elementsMax = 0): DeclaredType {
  return { type, sizeMin, elementsMax };
}

function arrayType(schema: Schema): DeclaredType | undefined {
  const items = itemsOf(schema);
  const element = items && declaredTypeOf(items);
  if (element === undefined) return undefined;
  const elementsMax =
    schema.maxItems === undefined
      ? Math.floor((requestSizeMax - 2) / (element.sizeMin + 1))
      : Math.max(0, schema.maxItems);
  return { type: listType(element.type), element, elementsMax, sizeMin: 2 };
}

function valuesType(schema: Schema): DeclaredType | undefined {
  const element = declaredTypeOf(valuesOf(schema) as Schema);
  if (element === undefined) return undefined;
  // Each entry has at least a key of two bytes in quotes, a colon and a comma.
  const elementsMax =
    schema.maxProperties === undefined
      ? Math.floor((requestSizeMax - 2) / (element.sizeMin + 6))
      : Math.max(0, schema.maxProperties);
  return { type: mapType(string, element.type), key, element, elementsMax, sizeMin: 2 };
}

function structType(schema: Schema): DeclaredType {
  const required = new Set(schema.required ?? []);
  const fields = new Map<string, DeclaredType>();
  let sizeMin = 2;
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const type = declaredTypeOf(property);
    if (type === undefined) continue;
    const escaped = escapeProperty(name);
    if (escaped !== undefined) fields.set(escaped, type);
    if (required.has(name) && property.default === undefined) sizeMin += name.length + type.sizeMin + 4;
  }
  return { type: objectType('object'), fields, elementsMax: 0, sizeMin };
}

function stringType(schema: Schema): DeclaredType {
  switch (schema.format) {
    case 'byte':
      return simple(bytes, 2, schema.maxLength === undefined ? textSizeMax : Math.max(0, schema.maxLength));
    case 'duration':
      return simple(duration, durationSizeMin, durationSizeMax);
    case 'date':
      return simple(timestamp, dateSize, dateSize);
    case 'date-time':
      return simple(timestamp, dateTimeSizeMin, dateTimeSizeMax);
    default: {
      if (schema.maxLength !== undefined) return simple(string, 2, Math.max(0, schema.maxLength) * 4);
      const sizes = (schema.enum ?? []).map((value) => (typeof value === 'string' ? encodeText(value).length : 0));
      return simple(string, 2, sizes.length === 0 ? textSizeMax : Math.max(...sizes));
    }
  }
}

/** Gives each object type inside a type a name that contains its path. Kubernetes: DeclType.MaybeAssignTypeName. */
export function named(declared: DeclaredType, name: string): DeclaredType {
  const { fields, key, element } = declared;
  if (fields !== undefined) {
    const inner = new Map([...fields].map(([field, type]) => [field, named(type, `${name}.${field}`)] as const));
    return { ...declared, type: objectType(name), fields: inner };
  }
  if (element === undefined) return declared;
  if (key !== undefined) {
    const values = named(element, `${name}.@elem`);
    return { ...declared, element: values, type: mapType(key.type, values.type) };
  }
  const items = named(element, `${name}.@idx`);
  return { ...declared, element: items, type: listType(items.type) };
}

/** Returns a function for an environment that finds the object types inside a named type. */
export function structsOf(declared: DeclaredType): (name: string) => StructType | undefined {
  const structs = new Map<string, StructType>();
  const visit = ({ type, fields, element }: DeclaredType): void => {
    if (fields !== undefined) {
      structs.set(type.name, { field: (field) => byEscapedName(fields, field)?.type });
      for (const field of fields.values()) visit(field);
    }
    if (element !== undefined) visit(element);
  };
  visit(declared);
  return (name) => structs.get(name);
}
