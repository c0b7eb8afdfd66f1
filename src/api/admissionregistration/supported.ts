import { notSupported, required, type FieldError } from '../field-error.ts';

export const failurePolicies: readonly string[] = ['Fail', 'Ignore'];
export const matchPolicies: readonly string[] = ['Equivalent', 'Exact'];
export const reinvocationPolicies: readonly string[] = ['IfNeeded', 'Never'];

/** Only an absent value is "Required". An empty text is "Unsupported", because Go has a pointer there. */
export function validateRequired(
  value: string | undefined,
  path: string,
  supported: readonly string[],
  errors: FieldError[],
): void {
  if (value === undefined) errors.push(required(path));
  else if (!supported.includes(value)) errors.push(notSupported(path, value, supported));
}
