import type { Look, Mapping, Override } from './dashboard.ts';
import { fieldsOf, type JsonObject, numberOf, objectsOf, textOf, within } from '../../base/index.ts';
import { parseRegex } from './variables.ts';

/** How each property of a fieldConfig is read, by the id that an override gives it. */
const properties = new Map<string, (value: unknown) => Look>([
  ['unit', (value) => ({ unit: textOf(value) })],
  ['decimals', (value) => withNumber(value, (number) => ({ decimals: within(Math.round(number), 0, 15) }))],
  ['min', (value) => withNumber(value, (min) => ({ min }))],
  ['max', (value) => withNumber(value, (max) => ({ max }))],
  ['displayName', (value) => ({ displayName: textOf(value) })],
  ['noValue', (value) => ({ noValue: textOf(value) })],
  ['color', (value) => (fieldsOf(value)['mode'] === 'fixed' ? { colour: textOf(fieldsOf(value)['fixedColor']) } : {})],
  ['thresholds', (value) => parseThresholds(fieldsOf(value))],
  ['mappings', (value) => ({ mappings: objectsOf(value).flatMap(parseMappings) })],
  ['custom.thresholdsStyle', (value) => ({ showsThresholds: (fieldsOf(value)['mode'] ?? 'off') !== 'off' })],
  ['custom.stacking', (value) => ({ isStacked: fieldsOf(value)['mode'] === 'normal' })],
  ['custom.fillOpacity', (value) => withNumber(value, (number) => ({ fillOpacity: within(number, 0, 100) }))],
]);

/** Reads `fieldConfig.defaults`. */
export function parseLook(defaults: JsonObject): Look {
  const custom = Object.entries(fieldsOf(defaults, 'custom')).map(([id, value]) => [`custom.${id}`, value] as const);
  return lookOf([...Object.entries(defaults), ...custom]);
}

/** Reads an item of `fieldConfig.overrides`. Returns the name of its matcher if that is unknown. */
export function parseOverride(override: JsonObject): Override | string {
  const { id, options } = fieldsOf(override, 'matcher');
  const wanted = textOf(options);
  const look = lookOf(objectsOf(override['properties']).map((property) => [textOf(property['id']), property['value']]));
  if (id === 'byName') return { look, matches: (name) => name === wanted };
  if (id === 'byFrameRefID') return { look, matches: (_, refId) => refId === wanted };
  const regex = id === 'byRegexp' ? parseRegex(wanted) : undefined;
  return regex === undefined ? `override ${textOf(id)}` : { look, matches: (name) => regex.test(name) };
}

function lookOf(entries: readonly (readonly [string, unknown])[]): Look {
  return Object.assign({}, ...entries.map(([id, value]) => (value === undefined ? {} : properties.get(id)?.(value))));
}

function withNumber(value: unknown, look: (number: number) => Look): Look {
  const number = numberOf(value);
  return number === undefined ? {} : look(number);
}

/** The first step has no lower end, whatever its value is. */
function parseThresholds({ mode, steps }: JsonObject): Look {
  const read = objectsOf(steps).map(({ value, color }, index) => ({
    from: (index === 0 ? undefined : numberOf(value)) ?? Number.NEGATIVE_INFINITY,
    colour: textOf(color),
  }));
  return { thresholds: { inPercent: mode === 'percentage', steps: read } };
}

function parseMappings({ type, options }: JsonObject): readonly Mapping[] {
  const fields = fieldsOf(options);
  const mapping = (from: number, to: number, { text, color }: JsonObject) => ({
    from,
    to,
    text: textOf(text),
    colour: textOf(color),
  });
  if (type === 'value')
    return Object.keys(fields).map((key) => mapping(Number(key), Number(key), fieldsOf(fields, key)));
  if (type !== 'range') return [];
  const from = numberOf(fields['from']) ?? Number.NEGATIVE_INFINITY;
  return [mapping(from, numberOf(fields['to']) ?? Number.POSITIVE_INFINITY, fieldsOf(fields, 'result'))];
}
