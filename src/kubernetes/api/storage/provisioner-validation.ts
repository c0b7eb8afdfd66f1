import { utf8Length } from '../../../base/index.ts';
import { needed, validateQualifiedName } from '../field-checks.ts';
import { type FieldError, invalid, required, tooLong } from '../field-error.ts';

/** The largest total size of all keys and values, in bytes. */
const parametersBytesMax = 256 * 1024;
const parametersCountMax = 512;

/** Checks the name of a driver or provisioner. Kubernetes: storage validation, validateProvisioner. */
export const validateProvisioner = needed((name: string, path, errors) =>
  validateQualifiedName(name.toLowerCase(), path, errors),
);

/** Checks the parameters for a provisioner. Kubernetes: storage validation, validateParameters. */
export function validateParameters(
  parameters: Readonly<Record<string, string>>,
  path: string,
  errors: FieldError[],
  mayBeEmpty = true,
): void {
  const keys = Object.keys(parameters);
  if (keys.length > parametersCountMax) {
    errors.push(tooLong(path, parametersCountMax));
    return;
  }
  let bytes = 0;
  for (const key of keys) {
    if (key === '') errors.push(invalid(path, key, 'field can not be empty.'));
    bytes += utf8Length(key) + utf8Length(parameters[key] ?? '');
  }
  if (bytes > parametersBytesMax) errors.push(tooLong(path, parametersBytesMax));
  if (!mayBeEmpty && keys.length === 0) errors.push(required(path, 'must contain at least one key/value pair'));
}
