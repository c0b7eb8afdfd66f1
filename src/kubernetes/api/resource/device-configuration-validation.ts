import { utf8Length } from '../../../base/index.ts';
import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import { atMostBytes, atMostItems, type Check, fields, present, validateFields } from '../field-checks.ts';
import { type FieldError, invalid, required, tooLong } from '../field-error.ts';
import type { DeviceConfiguration, DeviceSelector } from '../types.ts';

export const configCountMax = 32;
const selectorCountMax = 32;
const expressionBytesMax = 10 * 1024;
const parametersBytesMax = 10 * 1024;

/**
 * Checks the configuration for a driver. stored: it has not changed, so the size limit does not apply.
 * Kubernetes: resource validation, validateDeviceConfiguration.
 */
export function validateDeviceConfiguration(
  configuration: DeviceConfiguration,
  path: string,
  errors: FieldError[],
  stored = false,
): void {
  const parameters: Check<unknown> = (value, at) => validateRawObject(value, at, errors, stored);
  validateFields(configuration, path, errors, { opaque: present(fields({ driver: validateDriverName, parameters })) });
}

/** Checks data for a driver, which can be any JSON object. Kubernetes: resource validation, validateRawExtension. */
export function validateRawObject(value: unknown, path: string, errors: FieldError[], stored = false): void {
  if (value === undefined || value === null) errors.push(required(path));
  else if (!stored && utf8Length(JSON.stringify(value)) > parametersBytesMax)
    errors.push(tooLong(path, parametersBytesMax));
  else if (typeof value !== 'object' || Array.isArray(value))
    errors.push(invalid(path, '<value omitted>', 'must be a valid JSON object'));
}

/** Checks the selectors of devices, but does not compile their expressions. Kubernetes: validateSelectorSlice. */
export const validateDeviceSelectors = atMostItems(
  selectorCountMax,
  fields<DeviceSelector>({ cel: present(fields({ expression: atMostBytes(expressionBytesMax) })) }),
);
