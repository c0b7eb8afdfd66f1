import { keepDigits, largeNumberError, parseExactJson } from '../../formats/index.ts';
import { refuse } from './docker-error.ts';

/** Checks a value of a request. For null and undefined it returns the empty value, as Go does. Throws DockerError. */
export type Shape<T> = (value: unknown, field: string) => T;

const itemsMax = 1000;

const wrong = (field: string, wanted: string) => refuse(400, `invalid JSON: ${field} must be ${wanted}`);
const like =
  <T>(empty: T): Shape<T> =>
  (value, field) =>
    typeof (value ?? empty) === typeof empty ? ((value ?? empty) as T) : wrong(field, `a ${typeof empty}`);

export const text = like<string>('');
export const count: Shape<number> = (value, field) =>
  typeof value === 'bigint' ? refuse(400, `${field}: ${largeNumberError(value).message}`) : like(0)(value, field);
export const flag = like<boolean>(false);

export const listOf =
  <T>(item: Shape<T>): Shape<readonly T[]> =>
  (value, field) => {
    const list = typeof value === 'string' ? [value] : (value ?? []);
    if (!Array.isArray(list) || list.length > itemsMax) return wrong(field, `a list of at most ${itemsMax} items`);
    return list.map((one) => item(one, field));
  };
export const texts = listOf(text);

/** Its keys are sorted, as Go writes a map. */
export const mapOf =
  <T>(item: Shape<T>): Shape<Readonly<Record<string, T>>> =>
  (value, field) =>
    Object.fromEntries(
      entriesOf(value, field)
        .toSorted(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, one]) => [key, item(one, field)]),
    );

/** Keeps null apart from the empty value. */
export const orNull =
  <T>(shape: Shape<T>): Shape<T | null> =>
  (value, field) =>
    value === undefined || value === null ? null : shape(value, field);

/** An object with these fields. Others are dropped, and the case of names does not matter, as in Go. */
export const struct =
  <T extends object>(fields: { readonly [K in keyof T]: Shape<T[K]> }): Shape<Readonly<T>> =>
  (value, field) => {
    const given = new Map(entriesOf(value, field).map(([key, one]) => [key.toLowerCase(), one]));
    const shapes = Object.entries(fields) as [string, Shape<unknown>][];
    return Object.fromEntries(shapes.map(([key, shape]) => [key, shape(given.get(key.toLowerCase()), key)])) as T;
  };

/** Reads JSON. The empty text is like null. */
export function parseAs<T>(shape: Shape<T>, json: string, field: string): T {
  try {
    return shape(json.trim() === '' ? null : parseExactJson(json, keepDigits), field);
  } catch (error) {
    if (error instanceof SyntaxError) return refuse(400, `invalid JSON in ${field}: ${error.message}`);
    throw error;
  }
}

function entriesOf(value: unknown, field: string): readonly (readonly [string, unknown])[] {
  if (typeof (value ?? {}) !== 'object' || Array.isArray(value)) return wrong(field, 'an object');
  const entries = Object.entries(value ?? {});
  return entries.length > itemsMax ? wrong(field, `an object of at most ${itemsMax} fields`) : entries;
}
