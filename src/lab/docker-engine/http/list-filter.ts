import { parseDuration } from '../../../formats/index.ts';
import { compileRegex, ownValue } from '../../../base/index.ts';
import { refuse } from '../docker-error.ts';
import { flag, mapOf, parseAs, texts } from '../json-shapes.ts';
import type { ApiCall } from './api-call.ts';

const filtersLengthMax = 2048;

/** Clients write the values as a list, or as the keys of an object. */
const filters = mapOf((value, field) =>
  Array.isArray(value) ? texts(value, field) : Object.keys(mapOf(flag)(value, field)),
);

/** The values of --filter, by name. */
export function filtersOf(call: ApiCall): ReturnType<typeof filters> {
  if (call.text('filters').length > filtersLengthMax)
    refuse(400, `filters may have at most ${filtersLengthMax} characters`);
  return parseAs(filters, call.text('filters'), 'filters');
}

/** Makes the test for --filter. All labels must fit, and one value of each other filter. */
export function listFilter<T>(
  call: ApiCall,
  labelsOf: (item: T) => Readonly<Record<string, string>>,
  tests: Readonly<Record<string, (item: T, value: string) => boolean>>,
): (item: T) => boolean {
  const hasLabel = (item: T, wanted: string) =>
    Object.entries(labelsOf(item)).some(([key, value]) => wanted === key || wanted === `${key}=${value}`);
  const all = Object.entries(filtersOf(call)).map(([name, values]) => {
    if (name === 'label') return (item: T) => values.every((value) => hasLabel(item, value));
    if (name === 'label!') return (item: T) => !values.every((value) => hasLabel(item, value));
    const test = ownValue(tests, name) ?? refuse(400, `invalid filter '${name}'`);
    return (item: T) => values.length === 0 || values.some((value) => test(item, value));
  });
  return (item) => all.every((test) => test(item));
}

/** Reads the filter `until`: seconds since 1970, a date, or an age such as 24h. */
export function untilMsOf(value: string, nowMs: number): number {
  const ms = 1000 * Number(value) || (/^\d{4}-/.test(value) ? Date.parse(value) : nowMs - parseDuration(value));
  return Number.isNaN(ms) ? refuse(400, `failed to parse value as time or duration: "${value}"`) : ms;
}

export const isYes = (value: string): boolean => value === 'true' || value === '1';

/** True if a regular expression finds something in a name. */
export const fitsName = (pattern: string, name: string): boolean => compileRegex(pattern).test(name);
