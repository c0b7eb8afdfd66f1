import { itemsOf, valuesOf } from '../../api/index.ts';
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
import { type Schema, withTypeAndObjectMeta } from './schema.ts';

/** A type and the possible sizes of its values. Kubernetes: apiserver/pkg/cel, DeclType. */
export interface DeclaredType {
  /** 'object' for an object type that has no name yet. */
  readonly name: string;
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
const quotes = 2;
const dateSize = 12;
const durationSizeMax = 32;
const durationSizeMin = 3;
const dateTimeSizeMax = 32;
const dateTimeSizeMin = 21;

const key: DeclaredType = simple('string', string, 2);

/** The type for a schema. Returns undefined if expressions can't read such data. Kubernetes: SchemaDeclType. */
export function declaredTypeOf(given: Schema, isResourceRoot: boolean): DeclaredType | undefined {
  if (given['x-kubernetes-int-or-string'] === true) {
    return simple(
      'dyn',
      dyn,
      1,
      given.maxLength === undefined ? requestSizeMax - quotes : Math.max(0, given.maxLength) * 4,
    );
  }
  const schema = isResourceRoot ? withTypeAndObjectMeta(given) : given;
  switch (schema.type) {
    case 'array':
      return arrayType(schema);
    case 'object':
      return valuesOf(schema) === undefined ? structType(schema) : valuesType(schema);
    case 'string':
      return stringType(schema);
    case 'boolean':
      return simple('bool', bool, 4);
    case 'number':
      return simple('double', double, 1);
    case 'integer':
      return simple('int', int, 1);
    default:
      return undefined;
  }
}

function simple(name: string, type: CelType, sizeMin: number, elementsMax = 0): DeclaredType {
  return { name, type, sizeMin, elementsMax };
}

function arrayType(schema: Schema): DeclaredType | undefined {
  const items = itemsOf(schema);
  const element =
    items === undefined ? undefined : declaredTypeOf(items, items['x-kubernetes-embedded-resource'] === true);
  if (element === undefined) return undefined;
  const elementsMax =
    schema.maxItems === undefined
      ? Math.floor((requestSizeMax - 2) / (element.sizeMin + 1))
      : Math.max(0, schema.maxItems);
  return { name: 'list', type: listType(element.type), element, elementsMax, sizeMin: 2 };
}

function valuesType(schema: Schema): DeclaredType | undefined {
  const values = valuesOf(schema) as Schema;
  const element = declaredTypeOf(values, values['x-kubernetes-embedded-resource'] === true);
  if (element === undefined) return undefined;
  // Each entry has at least a key of two bytes in quotes, a colon and a comma.
  const elementsMax =
    schema.maxProperties === undefined
      ? Math.floor((requestSizeMax - 2) / (element.sizeMin + 6))
      : Math.max(0, schema.maxProperties);
  return { name: 'map', type: mapType(string, element.type), key: key, element, elementsMax, sizeMin: 2 };
}

function structType(schema: Schema): DeclaredType {
  const required = new Set(schema.required ?? []);
  const fields = new Map<string, DeclaredType>();
  let sizeMin = 2;
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const type = declaredTypeOf(property, property['x-kubernetes-embedded-resource'] === true);
    if (type === undefined) continue;
    const escaped = escapeProperty(name);
    if (escaped !== undefined) fields.set(escaped, type);
    if (required.has(name) && property.default === undefined) sizeMin += name.length + type.sizeMin + 4;
  }
  return { name: 'object', type: objectType('object'), fields, elementsMax: 0, sizeMin };
}

function stringType(schema: Schema): DeclaredType {
  const unbounded = requestSizeMax - quotes;
  switch (schema.format) {
    case 'byte':
      return simple('bytes', bytes, 2, schema.maxLength === undefined ? unbounded : Math.max(0, schema.maxLength));
    case 'duration':
      return simple('duration', duration, durationSizeMin, durationSizeMax);
    case 'date':
      return simple('timestamp', timestamp, dateSize, dateSize);
    case 'date-time':
      return simple('timestamp', timestamp, dateTimeSizeMin, dateTimeSizeMax);
    default: {
      if (schema.maxLength !== undefined) return simple('string', string, 2, Math.max(0, schema.maxLength) * 4);
      const values = schema.enum ?? [];
      if (values.length === 0) return simple('string', string, 2, unbounded);
      return simple(
        'string',
        string,
        2,
        Math.max(0, ...values.map((value) => (typeof value === 'string' ? new TextEncoder().encode(value).length : 0))),
      );
    }
  }
}

/** Gives each object type inside a type a name that contains its path. Kubernetes: DeclType.MaybeAssignTypeName. */
export function named(declared: DeclaredType, name: string): DeclaredType {
  const { fields, key, element } = declared;
  if (fields !== undefined) {
    const own = declared.name === 'object' ? name : declared.name;
    const inner = new Map([...fields].map(([field, type]) => [field, named(type, `${own}.${field}`)] as const));
    return { ...declared, name: own, type: objectType(own), fields: inner };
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
  const visit = ({ name, fields, element }: DeclaredType): void => {
    if (fields !== undefined) {
      structs.set(name, { field: (field) => byEscapedName(fields, field)?.type });
      for (const field of fields.values()) visit(field);
    }
    if (element !== undefined) visit(element);
  };
  visit(declared);
  return (name) => structs.get(name);
}
