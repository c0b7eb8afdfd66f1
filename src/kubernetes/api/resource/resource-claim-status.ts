import { validateConditions } from '../conditions-validation.ts';
import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import {
  allOf,
  atMostBytes,
  atMostItems,
  fields,
  needed,
  oneOf,
  optional,
  validateDnsLabel,
  validateFields,
  validateImmutable,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid } from '../field-error.ts';
import { formatIp, isMappedIpv4, parseCidr } from '../ip.ts';
import { sameValue } from '../same-value.ts';
import { validateNodeSelector } from '../selectors/validation.ts';
import type {
  AllocatedDeviceStatus,
  AllocationResult,
  DeviceAllocationConfiguration,
  DeviceRequestAllocationResult,
  NetworkDeviceData,
  ResourceClaimConsumerReference,
  ResourceClaimStatus,
  ResourceV1ResourceClaim,
} from '../types.ts';
import { withField } from '../with-fields.ts';
import { validateBindingConditions } from './binding-conditions-validation.ts';
import { type RequestNames, requestRefs, validateRequestRef } from './resource-claim-spec.ts';
import { configCountMax, validateDeviceConfiguration, validateRawObject } from './device-configuration-validation.ts';
import { validatePoolName, validateUid } from './device-name-validation.ts';
import { setOf } from './list-validation.ts';

const reservedForCountMax = 256;
const resultCountMax = 32;
const conditionCountMax = 8;
const interfaceNameBytesMax = 256;
const hardwareAddressBytesMax = 128;
const addressCountMax = 16;

interface DeviceRef {
  readonly driver: string;
  readonly pool: string;
  readonly device: string;
  readonly shareID?: string;
}

/** The identity of a device, in upstream's form for error messages. Kubernetes: structured.SharedDeviceID. */
function deviceId({ driver, pool, device, shareID }: DeviceRef): object {
  return { Driver: driver ?? '', Pool: pool ?? '', Device: device ?? '', ShareID: shareID ?? '' };
}

function deviceKey(device: DeviceRef): string {
  return JSON.stringify(deviceId(device));
}

/**
 * Removes the status of devices that are no longer allocated to the claim.
 * Kubernetes: dropDeallocatedStatusDevices.
 */
export function withoutDeallocatedDevices(
  next: ResourceV1ResourceClaim,
  old: ResourceV1ResourceClaim,
): ResourceV1ResourceClaim {
  const { status } = next;
  if (!status?.devices) return next;
  const idsOf = (claim: ResourceV1ResourceClaim) => (claim.status?.allocation?.devices?.results ?? []).map(deviceKey);
  const kept = new Set(idsOf(next));
  const gone = new Set(idsOf(old).filter((id) => !kept.has(id)));
  const devices = status.devices.filter((device) => !gone.has(deviceKey(device)));
  if (devices.length === status.devices.length && devices.length > 0) return next;
  return { ...next, status: withField(status, 'devices', devices.length > 0 ? devices : undefined) };
}

/** Kubernetes: resource validation, validateResourceClaimStatusUpdate. */
export function validateClaimStatus(
  next: ResourceClaimStatus,
  old: ResourceClaimStatus,
  isDeleted: boolean,
  names: RequestNames,
  errors: FieldError[],
): void {
  const { allocation, reservedFor = [] } = next;
  const allocated = new Set((allocation?.devices?.results ?? []).map(deviceKey));
  validateFields(next, 'status', errors, {
    reservedFor: setOf(reservedForCountMax, ({ uid }) => uid ?? '', validateConsumer),
    devices: setOf<AllocatedDeviceStatus>(Number.POSITIVE_INFINITY, deviceId, (device, path) =>
      validateDeviceStatus(device, allocated, path, errors),
    ),
  });
  if (reservedFor.length > 0) {
    const isNew = (consumer: ResourceClaimConsumerReference) =>
      !old.reservedFor?.some((before) => sameValue(before, consumer));
    const deletedText = 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set';
    if (!allocation) errors.push(forbidden('status.reservedFor', 'may not be specified when `allocated` is not set'));
    else if (isDeleted && reservedFor.some(isNew)) errors.push(forbidden('status.reservedFor', deletedText));
  }
  if (!allocation) return;
  if (old.allocation) validateImmutable(allocation, old.allocation, 'status.allocation', errors);
  else validateAllocation(allocation, names, 'status.allocation', errors);
}

const validateConsumer = fields<ResourceClaimConsumerReference>({ resource: needed(), name: needed(), uid: needed() });

/** Kubernetes: resource validation, validateAllocationResult. */
function validateAllocation(
  allocation: AllocationResult,
  names: RequestNames,
  path: string,
  errors: FieldError[],
): void {
  const validateUse = fields<DeviceAllocationConfiguration>({
    source: needed(oneOf(['FromClaim', 'FromClass'])),
    requests: requestRefs(names),
  });
  validateFields(allocation, path, errors, {
    devices: fields({
      results: atMostItems(resultCountMax, (result, at) => validateResult(result, names, at, errors)),
      config: atMostItems(2 * configCountMax, allOf(validateUse, validateDeviceConfiguration)),
    }),
    nodeSelector: validateNodeSelector,
  });
}

function validateResult(
  result: DeviceRequestAllocationResult,
  names: RequestNames,
  path: string,
  errors: FieldError[],
): void {
  validateRequestRef(result.request ?? '', names, `${path}.request`, errors);
  validateDeviceRef(result, path, errors);
  validateBindingConditions(result, path, errors);
  if (result.shareID !== undefined) validateUid(result.shareID, `${path}.shareID`, errors);
}

const validateDeviceRef = fields<DeviceRef>({
  driver: validateDriverName,
  pool: validatePoolName,
  device: validateDnsLabel,
});

/** Kubernetes: resource validation, validateDeviceStatus. */
function validateDeviceStatus(
  device: AllocatedDeviceStatus,
  allocated: ReadonlySet<string>,
  path: string,
  errors: FieldError[],
): void {
  validateDeviceRef(device, path, errors);
  if (device.shareID !== undefined) validateUid(device.shareID, `${path}.shareID`, errors);
  if (!allocated.has(deviceKey(device)))
    errors.push(invalid(path, deviceId(device), 'must be an allocated device in the claim'));
  validateFields(device, path, errors, {
    conditions: allOf(atMostItems(conditionCountMax), validateConditions),
    data: optional(validateRawObject),
    networkData: validateNetworkData,
  });
}

const validateNetworkData = fields<NetworkDeviceData>({
  interfaceName: atMostBytes(interfaceNameBytesMax),
  hardwareAddress: atMostBytes(hardwareAddressBytesMax),
  ips: setOf<string>(addressCountMax, String, validateInterfaceAddress),
});

/** Checks an address with its prefix length, e.g. 10.9.8.7/24. Kubernetes: validation.IsValidInterfaceAddress. */
function validateInterfaceAddress(text: string, path: string, errors: FieldError[]): void {
  const cidr = parseCidr(text);
  if (cidr === undefined) {
    errors.push(invalid(path, text, 'must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)'));
    return;
  }
  const bits = isMappedIpv4(cidr.ip) && cidr.prefixBits > 32 ? cidr.prefixBits - 96 : cidr.prefixBits;
  const canonical = `${formatIp(cidr.ip)}/${bits}`;
  if (text !== canonical) errors.push(invalid(path, text, `must be in canonical form (${JSON.stringify(canonical)})`));
}
