// Simple rules for fields, as tables. A rule that looks at two fields, or at the old object, is code.
import { type FieldError, invalid, notSupported, required } from './field-error.ts';
import {
  configMapKeyErrors,
  dns1035LabelErrors,
  dns1123LabelErrors,
  dns1123SubdomainErrors,
  environmentNameErrors,
  labelValueErrors,
  pathSegmentNameErrors,
  portNameErrors,
  portNumberErrors,
  qualifiedNameErrors,
} from './names.ts';

/** Adds the errors of one value. As in Go, a text that is not set counts as '', and a number as 0. */
export type Check<V> = (value: V, path: string, errors: FieldError[]) => void;

/** A check for some of an object's fields. The order of the lines is the order of the errors. */
export type FieldChecks<T> = { readonly [K in keyof T]?: Check<T[K]> };

/** Runs a table of checks on the object at `path` ('' for the top). */
export function validateFields<T>(object: T, path: string, errors: FieldError[], checks: FieldChecks<T>): void {
  const prefix = path === '' ? '' : `${path}.`;
  for (const field in checks) checks[field]?.(object[field], prefix + field, errors);
}

/** Checks the fields of an inner object, if it is there. */
export function fields<T>(checks: FieldChecks<NoInfer<T>>): Check<T | undefined> {
  return optional((object, path, errors) => validateFields(object, path, errors, checks));
}

/** Checks each item of a list, with its index in the path. */
export function each<V>(check: Check<V>): Check<readonly V[] | undefined> {
  return (items, path, errors) => items?.forEach((item, index) => check(item, `${path}[${index}]`, errors));
}

/** A field that may be absent. An empty text or 0 is checked. Go: a pointer. */
export function optional<V>(check: Check<V>): Check<V | undefined> {
  return (value, path, errors) => {
    if (value !== undefined) check(value, path, errors);
  };
}

/** A field that may be absent, an empty text or 0. */
export function unlessEmpty<V>(check: Check<V>): Check<V | undefined> {
  return (value, path, errors) => {
    if (value) check(value, path, errors);
  };
}

/** "Required value" if the field is absent, 0, or an empty text or list. Any other value goes to `check`. */
export function needed<V>(check?: Check<V>, detail = ''): Check<V | undefined> {
  return (value, path, errors) => {
    if (!value || (Array.isArray(value) && value.length === 0)) errors.push(required(path, detail));
    else check?.(value, path, errors);
  };
}

/** "Unsupported value" for any other text. The message lists `supported` in the given order. */
export function oneOf(supported: readonly string[]): Check<string | undefined> {
  return (value = '', path, errors) => {
    if (!supported.includes(value)) errors.push(notSupported(path, value, supported));
  };
}

/** "Invalid value" for a number below `min` or above `max`. */
export function between(min: number, max: number, detail: string): Check<number | undefined> {
  return (value = 0, path, errors) => {
    if (value < min || value > max) errors.push(invalid(path, value, detail));
  };
}

/** "Invalid value" for a number below `min`. */
export function atLeast(min: number, detail: string): Check<number | undefined> {
  return between(min, Number.POSITIVE_INFINITY, detail);
}

/** One "Invalid value" for each problem that a rule of names.ts finds. */
function byRule<V>(rule: (value: V) => readonly string[], zero: NoInfer<V>): Check<V | undefined> {
  return (value = zero, path, errors) => {
    for (const text of rule(value)) errors.push(invalid(path, value, text));
  };
}

export const notNegativeText = 'must be greater than or equal to 0';
export const validateNonNegative = atLeast(0, notNegativeText);
export const validateDnsLabel = byRule(dns1123LabelErrors, '');
export const validateDnsSubdomain = byRule(dns1123SubdomainErrors, '');
export const validateQualifiedName = byRule(qualifiedNameErrors, '');
export const validateLabelValue = byRule(labelValueErrors, '');
export const validatePathSegment = byRule(pathSegmentNameErrors, '');
export const validateConfigMapKey = byRule(configMapKeyErrors, '');
export const validateEnvironmentName = byRule(environmentNameErrors, '');
export const validatePortName = byRule(portNameErrors, '');
export const validatePortNumber = byRule(portNumberErrors, 0);
export const validatePositive = atLeast(1, 'must be greater than zero');

/** Checks the name of a kind: a DNS label (RFC 1035) that may have capitals. */
export function validateKindName(kind: string, path: string, errors: FieldError[]): void {
  const texts = dns1035LabelErrors(kind.toLowerCase());
  if (texts.length > 0)
    errors.push(invalid(path, kind, `may have mixed case, but should otherwise match: ${texts.join(',')}`));
}
