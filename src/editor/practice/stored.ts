import type { JsonObject } from '../../base/index.ts';

/** Reads JSON that was stored or exported. A value of another form becomes an empty one. */

const stringLengthMax = 100;
/** The last moment that a Date can hold. */
const countMax = 8.64e15;

const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null;

/** The last objects of a list. */
export const listOf = (value: unknown, lengthMax: number): readonly JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject).slice(-lengthMax) : [];

/** An id or a code. */
export const stringOf = (value: unknown): string => (typeof value === 'string' ? value.slice(0, stringLengthMax) : '');

/** The field `code` of an exam, if it has one. */
export const examCodeOf = (value: unknown): { readonly code?: string } =>
  stringOf(value) === '' ? {} : { code: stringOf(value) };

/** A count, or a time in ms. */
export const countOf = (value: unknown): number =>
  typeof value === 'number' && value >= 0 && value <= countMax ? Math.floor(value) : 0;
