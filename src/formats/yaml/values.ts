import type { YamlScalar } from './scalars.ts';

/** What a YAML document means. */
export type YamlValue = YamlScalar | YamlValue[] | YamlMap;
export type YamlMap = { [key: string]: YamlValue };

/** True for a map, and false for a list or a scalar. */
export function isYamlMap(value: unknown): value is YamlMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Sets a key that a user chose. `__proto__` is a key like any other. */
export function setKey<T>(map: Record<string, T>, key: string, value: T): void {
  if (key !== '__proto__') map[key] = value;
  else Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true });
}

/** A copy that shares no list or map with the original. */
export function copyValue(value: YamlValue): YamlValue {
  if (Array.isArray(value)) return value.map(copyValue);
  if (!isYamlMap(value)) return value;
  const copy: YamlMap = {};
  for (const key of Object.keys(value)) setKey(copy, key, copyValue(value[key] as YamlValue));
  return copy;
}

/** A value as Go's `%#v` shows it. */
export function goSyntax(value: YamlValue): string {
  if (value === null) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (value === Infinity || value === -Infinity) return value > 0 ? '+Inf' : '-Inf';
  if (!isYamlMap(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const pairs = Object.entries(value).map(([key, inner]) => `${goSyntax(key)}:${goSyntax(inner)}`);
  return `map[interface {}]interface {}{${pairs.join(', ')}}`;
}
