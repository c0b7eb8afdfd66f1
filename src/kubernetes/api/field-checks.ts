// Simple rules for fields, as tables. A rule that looks at two fields is code.
// Two pairs are easy to confuse. For `needed` and `unlessEmpty`, an empty text or 0 counts as not set. For `present`
// and `optional`, it is a value.
import { utf8Length } from '../../base/index.ts';
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
} from './field-error.ts';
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
  regexText,
} from './names.ts';
import { sameValue } from './same-value.ts';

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
  return unlessEmpty((object, path, errors) => validateFields(object, path, errors, checks));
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

/** "Required value" only if the field is absent. An empty text or 0 goes to `check`. Go: a pointer. */
export function present<V>(check?: Check<V>, detail = ''): Check<V | undefined> {
  return (value, path, errors) => {
    if (value === undefined) errors.push(required(path, detail));
    else check?.(value, path, errors);
  };
}

/** "Forbidden" if the field is there. */
export function absent(detail: string): Check<unknown> {
  return (value, path, errors) => {
    if (value !== undefined) errors.push(forbidden(path, detail));
  };
}

/** "Invalid value" if the field is there. */
export function unexpected(detail: string): Check<unknown> {
  return must(() => false, detail);
}

/** Runs several checks on the same value, also after an error. */
export function allOf<V>(...checks: readonly Check<NoInfer<V>>[]): Check<V> {
  return (value, path, errors) => {
    for (const check of checks) check(value, path, errors);
  };
}

/** "Invalid value" if the field is there and fails the test. */
export function must<V>(isValid: (value: V) => boolean, detail: string): Check<V | undefined> {
  return (value, path, errors) => {
    if (value !== undefined && !isValid(value)) errors.push(invalid(path, value, detail));
  };
}

/**
 * "Duplicate value" for a value that this check has seen before. It remembers, so make a new one for each list. The
 * error shows `shown`, for values that are only keys.
 */
export function distinct(): (value: unknown, path: string, errors: FieldError[], shown?: unknown) => void {
  const seen = new Set<unknown>();
  return (value, path, errors, shown = value ?? '') => {
    if (seen.has(value)) errors.push(duplicate(path, shown));
    seen.add(value);
  };
}

/** "Unsupported value" for any other text. The message lists `supported` in the given order. */
export function oneOf(supported: readonly string[]): Check<string | undefined> {
  return (value = '', path, errors) => {
    if (!supported.includes(value)) errors.push(notSupported(path, value, supported));
  };
}

/** "Invalid value" for a number below `min` or above `max`. */
export function between(
  min: number,
  max: number,
  detail = `must be between ${min} and ${max}, inclusive`,
): Check<number | undefined> {
  return (value = 0, path, errors) => {
    if (value < min || value > max) errors.push(invalid(path, value, detail));
  };
}

/** "Invalid value" for a number below `min`. */
export function atLeast(min: number, detail: string): Check<number | undefined> {
  return between(min, Number.POSITIVE_INFINITY, detail);
}

/** "Invalid value" for a number above `max`. */
export function atMost(max: number, detail = `must be less than or equal to ${max}`): Check<number | undefined> {
  return between(Number.NEGATIVE_INFINITY, max, detail);
}

/** "Too many" for a list with more items. Otherwise each item goes to `check`. */
export function atMostItems<V>(countMax: number, check?: Check<V>): Check<readonly V[] | undefined> {
  return (items = [], path, errors) => {
    if (items.length > countMax) errors.push(tooMany(path, items.length, countMax));
    else if (check !== undefined) each(check)(items, path, errors);
  };
}

/** "Too long" for a text with more characters. */
export function atMostCharacters(lengthMax: number): Check<string | undefined> {
  return (text = '', path, errors) => {
    if (text.length > lengthMax) errors.push(tooLong(path, lengthMax));
  };
}

/** "Too long" for a text with more bytes in UTF-8. */
export function atMostBytes(bytesMax: number): Check<string | undefined> {
  return (text = '', path, errors) => {
    if (utf8Length(text) > bytesMax) errors.push(tooLong(path, bytesMax));
  };
}

/** "Invalid value" for a list with '*' and more. `what` names its items. */
export function wildcardAlone(what: string): Check<readonly string[] | undefined> {
  return must(
    (items) => items.length <= 1 || !items.includes('*'),
    `if '*' is present, must not specify other ${what}`,
  );
}

/** One "Invalid value" for each problem that a rule of names.ts finds. */
export function byRule<V>(rule: (value: V) => readonly string[], zero: NoInfer<V>): Check<V | undefined> {
  return (value = zero, path, errors) => {
    for (const text of rule(value)) errors.push(invalid(path, value, text));
  };
}

/** Like byRule for texts, but with one error for all problems. */
export function byRuleJoined(rule: (value: string) => readonly string[], separator = ','): Check<string | undefined> {
  return (value = '', path, errors) => {
    const texts = rule(value);
    if (texts.length > 0) errors.push(invalid(path, value, texts.join(separator)));
  };
}

/** The largest number that most fields can hold. */
export const int32Max = 0x7fff_ffff;
export const notNegativeText = 'must be greater than or equal to 0';
export const validateNonNegative = atLeast(0, notNegativeText);
export const validateDnsLabel = byRule(dns1123LabelErrors, '');
export const validateDns1035Label = byRule(dns1035LabelErrors, '');
export const validateDnsSubdomain = byRule(dns1123SubdomainErrors, '');
export const validateQualifiedName = byRule(qualifiedNameErrors, '');
export const validateLabelValue = byRule(labelValueErrors, '');
export const validatePathSegment = byRule(pathSegmentNameErrors, '');
export const validateConfigMapKey = byRule(configMapKeyErrors, '');
export const validateEnvironmentName = byRule(environmentNameErrors, '');
export const validatePortName = byRule(portNameErrors, '');
export const validatePortNumber = byRule(portNumberErrors, 0);
export const validatePositive = atLeast(1, 'must be greater than zero');
/** The same rule as validatePositive, in the words that upstream has for other fields. */
export const validateAboveZero = atLeast(1, 'must be greater than 0');
export const validateNotBlank = must(
  (text: string) => text === '' || text.trim() !== '',
  'must be non-empty if specified',
);

/** Checks how many seconds a token of a service account is valid. Nearly every pod has one. */
export function validateTokenSeconds(seconds: number | undefined, path: string, errors: FieldError[]): void {
  const value = seconds ?? 0;
  if (value < 600) errors.push(invalid(path, value, 'may not specify a duration less than 10 minutes'));
  if (value > 2 ** 32) errors.push(invalid(path, value, 'may not specify a duration larger than 2^32 seconds'));
}

/** Checks that some counts of an object are not negative, in the given order. */
export function validateCounts<Name extends string>(
  object: { readonly [K in NoInfer<Name>]?: number },
  path: string,
  errors: FieldError[],
  names: readonly Name[],
): void {
  for (const name of names) if ((object[name] ?? 0) < 0) validateNonNegative(object[name], `${path}.${name}`, errors);
}

export const immutableFieldText = 'field is immutable';

/**
 * Adds an error if an immutable field has changed. whenUnset: what upstream prints for a missing value ("null" for
 * pointers). Kubernetes: ValidateImmutableField.
 */
export function validateImmutable(
  next: unknown,
  old: unknown,
  path: string,
  errors: FieldError[],
  whenUnset: unknown = null,
): void {
  if (!sameValue(next, old)) errors.push(invalid(path, next ?? whenUnset, immutableFieldText));
}

/** Like validateImmutable, for several fields of the object at `path` ('' for the top), in the given order. */
export function validateImmutableFields<T>(
  next: T,
  old: T,
  path: string,
  errors: FieldError[],
  names: readonly (keyof T & string)[],
): void {
  for (const name of names) validateImmutable(next[name], old[name], path === '' ? name : `${path}.${name}`, errors);
}

/** Checks the name of a kind: a DNS label (RFC 1035) that may have capitals. */
export function validateKindName(kind: string, path: string, errors: FieldError[]): void {
  const texts = dns1035LabelErrors(kind.toLowerCase());
  if (texts.length > 0)
    errors.push(invalid(path, kind, `may have mixed case, but should otherwise match: ${texts.join(',')}`));
}

const urlPathPattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

/** Checks a name such as acme.io/foo. Kubernetes: validation.IsDomainPrefixedPath. */
export const validateDomainPrefixedPath = needed((text: string, path, errors) => {
  const slash = text.indexOf('/');
  if (slash <= 0 || slash === text.length - 1) {
    errors.push(invalid(path, text, 'must be a domain-prefixed path (such as "acme.io/foo")'));
    return;
  }
  validateDnsSubdomain(text.slice(0, slash), path, errors);
  const rest = text.slice(slash + 1);
  if (!new RegExp(`^${urlPathPattern}$`).test(rest))
    errors.push(invalid(path, rest, regexText('Invalid path', urlPathPattern)));
});
