import {
  allOf,
  atMostItems,
  type Check,
  each,
  fields,
  needed,
  oneOf,
  unexpected,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validateLabelValue,
  validatePositive,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type {
  DeviceConstraint,
  DeviceRequest,
  DeviceSubRequest,
  DeviceToleration,
  ExactDeviceRequest,
  ResourceClaimSpec,
} from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';
import {
  configCountMax,
  validateDeviceConfiguration,
  validateDeviceSelectors,
} from './device-configuration-validation.ts';
import { validateFullyQualifiedKey } from './device-name-validation.ts';
import { nameOf, setOf } from './list-validation.ts';

const requestCountMax = 32;
const constraintCountMax = 32;
const alternativeCountMax = 8;
/** The effects of taints, sorted. */
export const taintEffects: readonly string[] = ['NoExecute', 'NoSchedule', 'None'];
const requestRefText =
  "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";

/** Kubernetes: pkg/apis/resource/v1, SetDefaults_ExactDeviceRequest and SetDefaults_DeviceSubRequest. */
export function defaultClaimSpec(spec: ResourceClaimSpec): ResourceClaimSpec {
  const { devices = {} } = spec;
  return withFields(spec, {
    devices: withFields(devices, { requests: devices.requests && mapShared(devices.requests, defaultRequest) }),
  });
}

function defaultRequest(request: DeviceRequest): DeviceRequest {
  return withFields(request, {
    exactly: request.exactly && defaultAmount(request.exactly),
    firstAvailable: request.firstAvailable && mapShared(request.firstAvailable, defaultAmount),
  });
}

function defaultAmount<T extends ExactDeviceRequest | DeviceSubRequest>(request: T): T {
  const allocationMode = request.allocationMode || 'ExactCount';
  const needsCount = allocationMode === 'ExactCount' && !request.count;
  const tolerations = request.tolerations && defaultTolerations(request.tolerations);
  if (request.allocationMode && !needsCount && tolerations === request.tolerations) return request;
  return { ...request, allocationMode, ...(needsCount && { count: 1 }), ...(tolerations && { tolerations }) };
}

/** Fills in the default operator Equal. */
export function defaultTolerations(tolerations: readonly DeviceToleration[]): readonly DeviceToleration[] {
  return mapShared(tolerations, (toleration) =>
    toleration.operator ? toleration : { ...toleration, operator: 'Equal' },
  );
}

/** The names of a claim's requests, and for each the names of its alternatives. Kubernetes: gatherRequestNames. */
export type RequestNames = ReadonlyMap<string, ReadonlySet<string>>;

/** Collects the names of a claim's requests. */
export function requestNamesOf(spec: ResourceClaimSpec): RequestNames {
  return new Map(
    (spec.devices?.requests ?? []).map(({ name, firstAvailable = [] }) => [
      name,
      new Set(firstAvailable.map((request) => request.name)),
    ]),
  );
}

/** Kubernetes: resource validation, validateResourceClaimSpec. */
export function validateClaimSpec(spec: ResourceClaimSpec, path: string, errors: FieldError[]): void {
  const names = requestNamesOf(spec);
  validateFields(spec.devices ?? {}, `${path}.devices`, errors, {
    requests: setOf<DeviceRequest>(requestCountMax, nameOf, validateRequest),
    constraints: atMostItems(constraintCountMax, (constraint, at) => validateConstraint(constraint, names, at, errors)),
    config: atMostItems(configCountMax, allOf(fields({ requests: requestRefs(names) }), validateDeviceConfiguration)),
  });
}

function validateRequest(request: DeviceRequest, path: string, errors: FieldError[]): void {
  const { name, exactly, firstAvailable = [] } = request;
  validateDnsLabel(name, `${path}.name`, errors);
  const hasAlternatives = firstAvailable.length > 0;
  if (!hasAlternatives && !exactly) {
    errors.push(required(path, 'exactly one of `exactly` or `firstAvailable` is required'));
  } else if (hasAlternatives && exactly) {
    errors.push(
      invalid(path, null, 'exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set'),
    );
  } else if (exactly) {
    validateAmount(exactly, `${path}.exactly`, errors);
  } else {
    const validateAlternative = allOf<DeviceSubRequest>(fields({ name: validateDnsLabel }), validateAmount);
    setOf<DeviceSubRequest>(alternativeCountMax, nameOf, validateAlternative)(
      firstAvailable,
      `${path}.firstAvailable`,
      errors,
    );
  }
}

/** Kubernetes: resource validation, validateExactDeviceRequest and validateDeviceSubRequest. */
function validateAmount(request: ExactDeviceRequest | DeviceSubRequest, path: string, errors: FieldError[]): void {
  const { allocationMode } = request;
  validateFields(request, path, errors, {
    deviceClassName: needed(validateDnsSubdomain),
    selectors: validateDeviceSelectors,
    allocationMode: oneOf(['All', 'ExactCount']),
    ...(allocationMode === 'All' && {
      count: unlessEmpty(unexpected("must not be specified when allocationMode is 'All'")),
    }),
    ...(allocationMode === 'ExactCount' && { count: validatePositive }),
    tolerations: each(validateToleration),
  });
}

/** Kubernetes: resource validation, validateDeviceToleration. */
function validateToleration(toleration: DeviceToleration, path: string, errors: FieldError[]): void {
  const { operator } = toleration;
  validateFields(toleration, path, errors, {
    key: unlessEmpty(validateQualifiedName),
    operator: needed(oneOf(['Equal', 'Exists'])),
    ...(operator === 'Equal' && { value: validateLabelValue }),
    ...(operator === 'Exists' && { value: unlessEmpty(unexpected('must be empty for operator `Exists`')) }),
    effect: unlessEmpty(oneOf(taintEffects)),
  });
}

function validateConstraint(
  constraint: DeviceConstraint,
  names: RequestNames,
  path: string,
  errors: FieldError[],
): void {
  const { matchAttribute, distinctAttribute } = constraint;
  validateFields(constraint, path, errors, { requests: requestRefs(names) });
  if (matchAttribute !== undefined) validateFullyQualifiedKey(matchAttribute, `${path}.matchAttribute`, errors);
  else if (distinctAttribute !== undefined)
    validateFullyQualifiedKey(distinctAttribute, `${path}.distinctAttribute`, errors);
  else
    errors.push(
      required(path, 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'),
    );
}

/** Checks references to requests. Each may appear only once. */
export function requestRefs(names: RequestNames): Check<readonly string[] | undefined> {
  return setOf<string>(requestCountMax, String, (name: string, path, errors) =>
    validateRequestRef(name, names, path, errors),
  );
}

/** Checks a reference such as gpu, or gpu/large for an alternative. Kubernetes: validateRequestNameRef. */
export function validateRequestRef(name: string, names: RequestNames, path: string, errors: FieldError[]): void {
  const parts = name.split('/');
  if (parts.length > 2) {
    errors.push(invalid(path, name, requestRefText));
    return;
  }
  for (const part of parts) validateDnsLabel(part, path, errors);
  const [request = '', alternative] = parts;
  const alternatives = names.get(request);
  const isKnown = alternatives !== undefined && (alternative === undefined || alternatives.has(alternative));
  if (!isKnown) errors.push(invalid(path, name, requestRefText));
}
