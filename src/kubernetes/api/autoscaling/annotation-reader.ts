import type { JsonObject } from '../../../base/index.ts';
import { canonicalQuantity, isQuantity } from '../quantity.ts';

// Reads the JSON in the annotations of autoscaling/v1 as Go's decoder does.

/** An annotation has invalid content. As upstream, the whole annotation is ignored then. */
class AnnotationError extends Error {}

/** Reads a JSON list; item() converts each element. Returns undefined if anything has the wrong type. */
export function read<T>(text: string, item: (fields: JsonObject) => T): readonly T[] | undefined {
  try {
    const list: unknown = JSON.parse(text);
    if (list === null) return [];
    if (!Array.isArray(list)) return undefined;
    return list.map((each) => item(fieldsOf(each) ?? {}));
  } catch (error) {
    if (error instanceof AnnotationError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Reads an object. Returns undefined if it is missing. */
export function fieldsOf(value: unknown): JsonObject | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'object' || Array.isArray(value)) throw new AnnotationError();
  return value as JsonObject;
}

/** Finds a field by name. Like Go, it ignores upper and lower case. */
export function field(fields: JsonObject, name: string): unknown {
  if (Object.hasOwn(fields, name)) return fields[name] ?? undefined;
  const key = Object.keys(fields).find((each) => each.toLowerCase() === name.toLowerCase());
  return key === undefined ? undefined : (fields[key] ?? undefined);
}

/** Reads a string field. Returns '' if it is missing. */
export function string(fields: JsonObject, name: string): string {
  const value = field(fields, name) ?? '';
  if (typeof value !== 'string') throw new AnnotationError();
  return value;
}

/** Reads a whole number of 32 bits. */
export function integer(fields: JsonObject, name: string): number | undefined {
  const value = field(fields, name);
  if (value === undefined) return undefined;
  if (typeof value !== 'number' || (value | 0) !== value) throw new AnnotationError();
  return value;
}

/** Reads a quantity and returns its canonical form. */
export function quantity(fields: JsonObject, name: string): string | undefined {
  const value = field(fields, name);
  if (value === undefined) return undefined;
  const text = typeof value === 'number' ? String(value) : value;
  if (typeof text !== 'string' || !isQuantity(text)) throw new AnnotationError();
  return canonicalQuantity(text);
}

/** Reads an object field and converts it with build(). Returns { [name]: result }, or {} if the field is missing. */
export function part<Name extends string, T>(
  fields: JsonObject,
  name: Name,
  build: (source: JsonObject) => T,
): { readonly [key in Name]?: T } {
  const source = fieldsOf(field(fields, name));
  return (source === undefined ? {} : { [name]: build(source) }) as { readonly [key in Name]?: T };
}

/** Reads a list of objects. */
export function items<T>(fields: JsonObject, name: string, build: (item: JsonObject) => T): readonly T[] | undefined {
  const list = field(fields, name);
  if (list === undefined) return undefined;
  if (!Array.isArray(list)) throw new AnnotationError();
  return list.map((each) => build(fieldsOf(each) ?? {}));
}
