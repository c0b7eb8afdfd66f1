import { ownValue, withParticles } from '../../base/index.ts';

/** `{{copies}}`, `{{pod}}` or `{{pod.status.podIP}}`. A dot within a key is written `\.`. */
export const placeholder = /\{\{([a-z]+(?:\.[\w-]+(?:(?:\\\.|\/)[\w-]+)*)*)\}\}/g;

/** Replaces each `{{name}}` in all texts of a value, also in lists, maps and objects. Unknown names become `…`. */
export function fillIn<T>(value: T, values: Readonly<Record<string, string>>): T {
  return replaceIn(value, values) as T; // texts stay texts, so the form of the value is the same
}

/** Replaces only these names. For a file, whose other braces may belong to a template of its own. */
export function fillInKnown(text: string, values: Readonly<Record<string, string>>): string {
  return text.replace(placeholder, (whole, name: string) => ownValue(values, name) ?? whole);
}

/** True if fillIn would put a `…` into a text. */
export function hasUnknownName(text: string, values: Readonly<Record<string, string>>): boolean {
  return [...text.matchAll(placeholder)].some(([, name = '']) => (ownValue(values, name) ?? '…') === '…');
}

function replaceIn(value: unknown, values: Readonly<Record<string, string>>): unknown {
  if (typeof value === 'string')
    return withParticles(value.replace(placeholder, (_, name: string) => ownValue(values, name) ?? '…'));
  if (Array.isArray(value)) return value.map((item) => replaceIn(item, values));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, replaceIn(item, values)]));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaceIn(item, values)]));
}
