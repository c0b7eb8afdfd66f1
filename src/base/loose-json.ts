/** Readers for JSON of any shape. What is missing or has another type is empty. */

/** A JSON object. Users choose its keys. */
export type JsonObject = Readonly<Record<string, unknown>>;

/** The object at a path of keys. */
export function fieldsOf(value: unknown, ...path: readonly string[]): JsonObject {
  const fields = typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};
  const [key, ...rest] = path;
  return key === undefined ? fields : fieldsOf(fields[key], ...rest);
}

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const objectsOf = (value: unknown): readonly JsonObject[] => listOf(value).map((item) => fieldsOf(item));

export const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

/** Also reads a number that is written as a text. */
export function numberOf(value: unknown): number | undefined {
  const number = Number.parseFloat(textOf(value));
  return Number.isFinite(number) ? number : undefined;
}

/** A number between two bounds. */
export const within = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));
