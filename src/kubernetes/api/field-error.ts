import type { StatusCause } from './types.ts';
import { goJson } from './json-object.ts';
import { StatusError } from './meta.ts';

/** An error in one field. Kubernetes: apimachinery/pkg/util/validation/field. */
export interface FieldError {
  readonly type: FieldErrorType;
  /** e.g. spec.containers[0].name */
  readonly field: string;
  readonly value?: unknown;
  readonly detail: string;
}

export type FieldErrorType =
  | 'Required'
  | 'Invalid'
  | 'NotSupported'
  | 'Duplicate'
  | 'Forbidden'
  | 'TooLong'
  | 'TooMany'
  | 'NotFound'
  | 'TypeInvalid'
  | 'InternalError';

const reasonAndText: Readonly<Record<FieldErrorType, readonly [reason: string, text: string]>> = {
  Required: ['FieldValueRequired', 'Required value'],
  Invalid: ['FieldValueInvalid', 'Invalid value'],
  NotSupported: ['FieldValueNotSupported', 'Unsupported value'],
  Duplicate: ['FieldValueDuplicate', 'Duplicate value'],
  Forbidden: ['FieldValueForbidden', 'Forbidden'],
  TooLong: ['FieldValueTooLong', 'Too long'],
  TooMany: ['FieldValueTooMany', 'Too many'],
  NotFound: ['FieldValueNotFound', 'Not found'],
  TypeInvalid: ['FieldValueTypeInvalid', 'Invalid value'],
  InternalError: ['InternalError', 'Internal error'],
};

export const required = (field: string, detail = ''): FieldError => ({ type: 'Required', field, detail });
export const invalid = (field: string, value: unknown, detail: string): FieldError => ({
  type: 'Invalid',
  field,
  value,
  detail,
});
export const duplicate = (field: string, value: unknown): FieldError => ({
  type: 'Duplicate',
  field,
  value,
  detail: '',
});
export const forbidden = (field: string, detail: string): FieldError => ({ type: 'Forbidden', field, detail });

export const notFound = (field: string, value: unknown, detail = ''): FieldError => ({
  type: 'NotFound',
  field,
  value,
  detail,
});
export const tooMany = (field: string, count: number, countMax: number): FieldError => ({
  type: 'TooMany',
  field,
  value: count,
  detail: `must have at most ${countMax} item${countMax === 1 ? '' : 's'}`,
});
export const tooLong = (field: string, lengthMax: number): FieldError => ({
  type: 'TooLong',
  field,
  detail: `may not be more than ${lengthMax} bytes`,
});
/** The message lists `supported` in the given order. Sort it if upstream has a set there. */
export const notSupported = (field: string, value: unknown, supported: readonly string[]): FieldError => ({
  type: 'NotSupported',
  field,
  value,
  detail: `supported values: ${supported.map((item) => JSON.stringify(item)).join(', ')}`,
});

/** Sorts a map by key for error messages. Returns null if the map is undefined. Go: json.Marshal. */
export function sortedMap<T>(map: Readonly<Record<string, T>> | undefined): Readonly<Record<string, T>> | null {
  return map === undefined ? null : Object.fromEntries(Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Converts a part of a value for error messages. Returns null if it is undefined, as Go writes a nil pointer. */
export function orNull<T>(part: T | undefined, convert: (part: T) => object): object | null {
  return part === undefined ? null : convert(part);
}

/** Use this instead of a value if the message should not show a value. Kubernetes: field.OmitValueType. */
export const omittedValue = Symbol('omitted');

/** The error message without the field, for the message of a cause. Kubernetes: field.Error.ErrorBody. */
export function fieldErrorBody(error: FieldError): string {
  const text = reasonAndText[error.type][1];
  const withoutValue =
    error.value === omittedValue ||
    error.type === 'Required' ||
    error.type === 'Forbidden' ||
    error.type === 'TooLong' ||
    error.type === 'InternalError';
  const value = withoutValue ? '' : `: ${formatValue(error.value)}`;
  return `${text}${value}${error.detail === '' ? '' : `: ${error.detail}`}`;
}

function formatValue(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  return typeof value === 'string' ? JSON.stringify(value) : goJson(value);
}

/** Creates the error 422 Invalid with one cause for each field error. Kubernetes: apierrors.NewInvalid. */
export function newInvalidError(group: string, kind: string, name: string, errors: readonly FieldError[]): StatusError {
  const causes: StatusCause[] = errors.map((error) => ({
    reason: reasonAndText[error.type][0],
    message: fieldErrorBody(error),
    field: error.field,
  }));
  const texts = [...new Set(causes.map(({ field, message }) => `${field ?? ''}: ${message ?? ''}`))];
  const list = texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
  return new StatusError({
    status: 'Failure',
    message: `${kind}${group === '' ? '' : `.${group}`} "${name}" is invalid: ${list}`,
    reason: 'Invalid',
    details: {
      ...(name === '' ? {} : { name }),
      ...(group === '' ? {} : { group }),
      ...(kind === '' ? {} : { kind }),
      causes,
    },
    code: 422,
  });
}
