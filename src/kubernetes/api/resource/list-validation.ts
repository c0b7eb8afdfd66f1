import { atMostItems, type Check, distinct, validateDnsLabel } from '../field-checks.ts';
import { type FieldError, required, tooMany } from '../field-error.ts';
import { validateQualifiedKey } from './device-name-validation.ts';

/** In the path of an error, a longer key is shortened. */
const keyLengthMax = 63 + 1 + 32;
const counterCountMax = 32;

/** Checks a list whose items must have different keys. Kubernetes: resource validation, validateSet. */
export function setOf<T>(
  countMax: number,
  keyOf: (item: T) => unknown,
  check: Check<NoInfer<T>>,
): Check<readonly T[] | undefined> {
  return (items = [], path, errors) => {
    atMostItems(countMax, check)(items, path, errors);
    if (items.length > countMax) return;
    const validateDistinct = distinct();
    items.map(keyOf).forEach((key, index) => validateDistinct(JSON.stringify(key), `${path}[${index}]`, errors, key));
  };
}

/** The key of an item with a name. */
export const nameOf = ({ name = '' }: { readonly name?: string }): string => name;

/** Checks the keys and values of a device's attributes or capacities. Kubernetes: resource validation, validateMap. */
export function qualifiedMapOf<T>(check: Check<T>): Check<Readonly<Record<string, T>> | undefined> {
  return (map = {}, path, errors) => {
    for (const [key, value] of Object.entries(map)) {
      validateQualifiedKey(key, path, errors);
      check(value, `${path}[${shortened(key, keyLengthMax)}]`, errors);
    }
  };
}

/** Checks the counters that a slice offers, or that a device uses. */
export function validateCounters(counters: object | undefined, path: string, errors: FieldError[]): void {
  const names = Object.keys(counters ?? {});
  if (names.length === 0) errors.push(required(path));
  else if (names.length > counterCountMax) errors.push(tooMany(path, names.length, counterCountMax));
  else for (const name of names) validateDnsLabel(name, path, errors);
}

function shortened(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  const kept = lengthMax - 3;
  return `${text.slice(0, Math.floor((kept + 1) / 2))}...${text.slice(text.length - Math.floor(kept / 2))}`;
}
