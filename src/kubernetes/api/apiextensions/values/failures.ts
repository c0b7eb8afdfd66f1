import { type FieldError, invalid, notSupported, required, tooLong, tooMany } from '../../field-error.ts';
import type { Failure } from './check-result.ts';

// The failures of kube-openapi, and the field errors that the server creates from them.
// Kubernetes: kube-openapi/pkg/validation/errors, schema.go; apiextensions-apiserver/pkg/apiserver/validation, kubeOpenAPIResultToFieldErrors.

/** Any failed check, with upstream's message. value is shown in the error; '' if upstream shows no value. */
export function failure(path: string, message: string, value: unknown = ''): Failure {
  return { text: message, error: (root) => invalid(fieldAt(root, path), value, message) };
}

/** A value has another type or format than its schema. */
export function wrongType(
  path: string,
  expected: string,
  actual: unknown,
  text = `${path} in body must be of type ${expected}: ${JSON.stringify(actual)}`,
): Failure {
  return { text, error: (root) => ({ type: 'TypeInvalid', field: fieldAt(root, path), value: actual, detail: text }) };
}

/** An object has no value for a required field. */
export function missing(path: string, key: string): Failure {
  const at = `${path}.${key}`;
  return { text: `${at} in body is required`, error: (root) => required(fieldAt(root, at)) };
}

/** A value is not in the list of allowed values. */
export function notInEnum(path: string, value: unknown, values: readonly unknown[]): Failure {
  const texts = values.map((item) => (typeof item === 'string' ? item : JSON.stringify(item)));
  return {
    text: `${path} in body should be one of [${texts.join(' ')}]`,
    error: (root): FieldError => notSupported(fieldAt(root, path), value, texts),
  };
}

/** A text has too many characters. */
export function longerThan(path: string, lengthMax: number): Failure {
  return {
    text: `${path} in body should be at most ${lengthMax} chars long`,
    error: (root) => tooLong(fieldAt(root, path), lengthMax),
  };
}

/** A list or an object has too many items or properties. */
export function moreThan(path: string, what: 'items' | 'properties', count: number, countMax: number): Failure {
  return {
    text: `${path} in body should have at most ${countMax} ${what}`,
    error: (root) => tooMany(fieldAt(root, path), count, countMax),
  };
}

/** An error about the whole value, without its own field. */
export function ofWhole(message: string): Failure {
  return { text: message, error: (root) => invalid(root === '' ? '<nil>' : root, '', message) };
}

/** The JSON schema type of a value. As in Go, whole numbers are integers. */
export function jsonTypeOf(value: unknown): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : typeof value;
}

function fieldAt(root: string, path: string): string {
  const below = path.startsWith('.') ? path.slice(1) : path;
  if (below === '') return root === '' ? '<nil>' : root;
  return root === '' ? below : `${root}.${below}`;
}
