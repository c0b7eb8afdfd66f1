import type { JsonObject } from '../../base/index.ts';
import { toYaml } from '../../formats/index.ts';

/** Copies the named fields that are set. */
export function pickFields(object: JsonObject, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([name]) => names.includes(name)));
}

/** Renames fields from Kubernetes' style to Prometheus': `honorLabels` becomes `honor_labels`. */
export function toSnakeCase(object: JsonObject): JsonObject {
  const rename = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [rename(name), value]));
}

/** The paths of the fields that are not known, and ask for something: charts write many as false or empty. */
export function findOtherFields(path: string, object: JsonObject, known: readonly string[]): string[] {
  return Object.keys(object)
    .filter((name) => !known.includes(name) && isSet(object[name]))
    .map((name) => `${path}.${name}`);
}

function isSet(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).some(isSet) : Boolean(value);
}

/** Writes YAML in the order of the fields, without those that are undefined. */
export function toConfigYaml(value: object): string {
  return toYaml(value, 2, { keepsOrder: true, folds: false });
}
