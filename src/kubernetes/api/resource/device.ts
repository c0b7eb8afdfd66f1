import {
  absent,
  allOf,
  atMost,
  atMostBytes,
  atMostItems,
  each,
  fields,
  must,
  needed,
  oneOf,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validateLabelValue,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { sameValue } from '../same-value.ts';
import { validateNodeSelector } from '../selectors/validation.ts';
import type { Device, DeviceAttribute, DeviceCapacity, DeviceCounterConsumption, DeviceTaint } from '../types.ts';
import { mapShared, withoutFields } from '../with-fields.ts';
import { validateBindingConditions } from './binding-conditions-validation.ts';
import { taintEffects } from './resource-claim-spec.ts';
import { validateRequestPolicy } from './request-policy-validation.ts';
import { qualifiedMapOf, setOf, validateCounters } from './list-validation.ts';

const partCountMax = 32;
const valueCountMax = 48;
const valueBytesMax = 64;
const taintCountMax = 16;
const consumptionCountMax = 2;
const semanticVersion =
  /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(-(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)(\.(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*))*)?(\+[0-9a-zA-Z-]+(\.[0-9a-zA-Z-]+)*)?$/;
const listFields = ['bools', 'ints', 'strings', 'versions'] as const;
const noPlaceText =
  '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
const placeText =
  'exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec';

/** Removes attribute lists and node resource mappings, whose features are off, unless the old object has them. */
export function withoutAlphaFields(devices: readonly Device[], old: readonly Device[]): readonly Device[] {
  const hasList = (attribute: DeviceAttribute) => listFields.some((field) => attribute[field] !== undefined);
  const keepsLists = old.some(({ attributes }) => Object.values(attributes ?? {}).some(hasList));
  const keepsMappings = old.some(
    ({ nodeAllocatableResourceMappings }) => nodeAllocatableResourceMappings !== undefined,
  );
  return mapShared(devices, (device) => {
    const result = keepsMappings ? device : withoutFields(device, 'nodeAllocatableResourceMappings');
    if (keepsLists || !result.attributes || !Object.values(result.attributes).some(hasList)) return result;
    const attributes = Object.entries(result.attributes).map(([key, value]) => [
      key,
      withoutFields(value, ...listFields),
    ]);
    return { ...result, attributes: Object.fromEntries(attributes) as Readonly<Record<string, DeviceAttribute>> };
  });
}

/** Fills in the time of taints. Kubernetes: pkg/apis/resource/v1, SetDefaults_DeviceTaint. */
export function withTaintTimes(devices: readonly Device[], now: string | undefined): readonly Device[] {
  if (now === undefined) return devices;
  return mapShared(devices, (device) => {
    const taints =
      device.taints &&
      mapShared(device.taints, (taint) => (taint.timeAdded === undefined ? { ...taint, timeAdded: now } : taint));
    return !taints || taints === device.taints ? device : { ...device, taints };
  });
}

/** Kubernetes: resource validation, validateDevice. */
export function validateDevice(
  device: Device,
  old: Device | undefined,
  choosesNodes: boolean,
  path: string,
  errors: FieldError[],
): void {
  validateDnsLabel(device.name, `${path}.name`, errors);
  const { attributes = {}, capacity = {} } = device;
  const partCount = Object.keys(attributes).length + Object.keys(capacity).length;
  const atMostInTotal = (max: number, what: string) =>
    atMost(max, `the total number of ${what} must not exceed ${max}`);
  atMostInTotal(partCountMax, 'attributes and capacities')(partCount, path, errors);
  const valueCount = Object.values(attributes).reduce((count, attribute) => count + valuesIn(attribute), 0);
  atMostInTotal(valueCountMax, 'attribute values')(valueCount, path, errors);
  const hasNewTaints = old === undefined || !sameValue(old.taints, device.taints);
  validateFields(device, path, errors, {
    attributes: qualifiedMapOf(validateAttribute),
    capacity: qualifiedMapOf(device.allowMultipleAllocations === true ? validateSharedCapacity : validateWholeCapacity),
    ...(hasNewTaints && { taints: atMostItems(taintCountMax, validateTaint) }),
    consumesCounters: setOf(consumptionCountMax, ({ counterSet }) => counterSet ?? '', validateConsumption),
  });
  validatePlace(device, choosesNodes, path, errors);
  validateBindingConditions(device, path, errors);
}

const validateTaint = fields<DeviceTaint>({
  key: validateQualifiedName,
  value: validateLabelValue,
  effect: needed(oneOf(taintEffects)),
});
const validateConsumption = fields<DeviceCounterConsumption>({
  counterSet: needed(validateDnsLabel),
  counters: validateCounters,
});
const validateWholeCapacity = fields<DeviceCapacity>({
  requestPolicy: absent('allowMultipleAllocations must be true'),
});
const validateText = atMostBytes(valueBytesMax);
const validateVersion = allOf<string | undefined>(
  must((text) => semanticVersion.test(text), 'must be a string compatible with semver.org spec 2.0.0'),
  validateText,
);

function validateSharedCapacity({ value, requestPolicy }: DeviceCapacity, path: string, errors: FieldError[]): void {
  if (requestPolicy) validateRequestPolicy(value, requestPolicy, `${path}.requestPolicy`, errors);
}

function valuesIn(attribute: DeviceAttribute): number {
  return listFields.reduce((count, field) => count + (attribute[field]?.length ?? 0), 0) || 1;
}

/** Kubernetes: resource validation, validateDeviceAttribute. */
function validateAttribute(attribute: DeviceAttribute, path: string, errors: FieldError[]): void {
  const notEmpty = must((items: readonly unknown[]) => items.length > 0, 'must not be empty if specified');
  validateFields(attribute, path, errors, {
    string: validateText,
    version: validateVersion,
    bools: notEmpty,
    ints: notEmpty,
    strings: allOf(notEmpty, each(validateText)),
    versions: allOf(notEmpty, each(validateVersion)),
  });
  const fieldCount = Object.values(attribute).filter((value) => value !== undefined).length;
  if (fieldCount !== 1)
    errors.push(invalid(path, fieldCount === 0 ? '' : attribute, 'exactly one value must be specified'));
}

/** Checks which nodes can use this device, if the slice lets each device define this. */
function validatePlace(device: Device, choosesNodes: boolean, path: string, errors: FieldError[]): void {
  const { nodeName, nodeSelector, allNodes } = device;
  if (!choosesNodes) {
    if (nodeName !== undefined || nodeSelector || allNodes !== undefined) errors.push(invalid(path, null, noPlaceText));
    return;
  }
  validateFields(device, path, errors, {
    nodeName: allOf(
      must((name) => name !== '', 'must not be empty'),
      unlessEmpty(validateDnsSubdomain),
    ),
    nodeSelector: validateNodeSelector,
    allNodes: validateTrue,
  });
  const ways = (['nodeName', 'nodeSelector', 'allNodes'] as const).filter((field) => device[field]);
  if (ways.length === 0) errors.push(required(path, placeText));
  else if (ways.length > 1) errors.push(invalid(path, fieldsText(ways), placeText));
}

export const validateTrue = must((value: boolean) => value, 'must be either unset or set to true');

/** Names the fields that are set, for an error: {`a`, `b`}. */
export function fieldsText(names: readonly string[]): string {
  return `{${names.map((name) => `\`${name}\``).join(', ')}}`;
}
