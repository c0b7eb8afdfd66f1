import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import { defineResource } from '../define-resource.ts';
import {
  allOf,
  atLeast,
  type Check,
  fields,
  must,
  needed,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validateImmutable,
  validatePositive,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { validateNodeSelector } from '../selectors/validation.ts';
import { bumpGeneration, withGeneration } from '../strategy-parts.ts';
import { formatTime } from '../time.ts';
import type { CounterSet, Device, ResourcePool, ResourceSlice, ResourceSliceSpec } from '../types.ts';
import { validatePoolName } from './device-name-validation.ts';
import { fieldsText, validateDevice, validateTrue, withoutAlphaFields, withTaintTimes } from './device.ts';
import { nameOf, setOf, validateCounters } from './list-validation.ts';

const deviceCountMax = 128;
/** The most devices in a slice if one of them has taints or uses counters. */
const advancedDeviceCountMax = 64;
const counterSetCountMax = 8;
const exactlyOneText = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';

/** Kubernetes: pkg/registry/resource/resourceslice. */
export const resourceSlices = defineResource<ResourceSlice>({
  group: 'resource.k8s.io',
  resource: 'resourceslices',
  kind: 'ResourceSlice',
  namespaced: false,
  selectableFields: {
    'spec.nodeName': ({ spec }) => spec.nodeName ?? '',
    'spec.driver': ({ spec }) => spec.driver ?? '',
  },
  columns: [
    nameColumn,
    column('Node', 'string', 'Node with the devices.', ({ spec }) => spec.nodeName ?? ''),
    column('Driver', 'string', 'Driver of the devices.', ({ spec }) => spec.driver ?? ''),
    column('Pool', 'string', 'Pool of the devices.', ({ spec }) => spec.pool?.name ?? ''),
    ageColumn,
  ],
  strategy: {
    defaults: (slice) =>
      slice.spec ? slice : { ...slice, spec: { driver: '', pool: { name: '', generation: 0, resourceSliceCount: 0 } } },
    prepareForCreate: (slice) => withGeneration(withDevices(slice, undefined, slice.metadata.creationTimestamp), 1),
    prepareForUpdate(given, old, nowMs) {
      const next = withDevices(given, old, nowMs === undefined ? undefined : formatTime(nowMs));
      return bumpGeneration(next, old, !sameValue(next.spec, old.spec));
    },
    validateCreate(slice) {
      const errors = validateObjectMeta(slice.metadata, false, nameIsDnsSubdomain);
      validateSpec(slice.spec, undefined, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateSpec(next.spec, old.spec, errors);
      return errors;
    },
    warnings({ spec: { driver } }) {
      if (driver === driver.toLowerCase()) return [];
      return [`spec.driver: driver names should be lowercase; ${JSON.stringify(driver)} contains uppercase characters`];
    },
  },
});

function withDevices(slice: ResourceSlice, old: ResourceSlice | undefined, now: string | undefined): ResourceSlice {
  const { devices } = slice.spec;
  if (!devices) return slice;
  const complete = withTaintTimes(withoutAlphaFields(devices, old?.spec.devices ?? []), now);
  return complete === devices ? slice : { ...slice, spec: { ...slice.spec, devices: complete } };
}

/** Kubernetes: resource validation, validateResourceSliceSpec. */
function validateSpec(spec: ResourceSliceSpec, old: ResourceSliceSpec | undefined, errors: FieldError[]): void {
  validateDriverName(spec.driver, 'spec.driver', errors);
  validatePool(spec.pool ?? {}, 'spec.pool', errors);
  if (old !== undefined) {
    validateImmutable(spec.pool?.name, old.pool.name, 'spec.pool.name', errors, '');
    validateImmutable(spec.driver, old.driver, 'spec.driver', errors, '');
    validateImmutable(spec.nodeName, old.nodeName, 'spec.nodeName', errors);
  }
  validatePlace(spec, errors);
  const { devices, sharedCounters } = spec;
  if (devices && sharedCounters)
    errors.push(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'));
  const isAdvanced =
    devices?.some(({ taints = [], consumesCounters = [] }) => taints.length > 0 || consumesCounters.length > 0) ===
    true;
  const validateOne: Check<Device> = (device, path) => {
    const before = old?.devices?.find(({ name }) => name === device.name);
    validateDevice(device, before, spec.perDeviceNodeSelection === true, path, errors);
  };
  validateFields(spec, 'spec', errors, {
    devices: setOf<Device>(isAdvanced ? advancedDeviceCountMax : deviceCountMax, nameOf, validateOne),
    sharedCounters: setOf<CounterSet>(counterSetCountMax, nameOf, validateCounterSet),
  });
}

const validatePool = fields<ResourcePool>({
  name: validatePoolName,
  resourceSliceCount: validatePositive,
  generation: atLeast(0, 'must be greater than or equal to zero'),
});

/** Checks which nodes can use the devices. Exactly one of four fields must define this. */
function validatePlace(spec: ResourceSliceSpec, errors: FieldError[]): void {
  const validateOneTerm = must(
    (terms: readonly unknown[]) => terms.length === 1,
    'must have exactly one node selector term',
  );
  validateFields(spec, 'spec', errors, {
    nodeName: allOf(
      must((name) => name !== '', 'must be either unset or set to a non-empty string'),
      unlessEmpty(validateDnsSubdomain),
    ),
    nodeSelector: allOf(validateNodeSelector, fields({ nodeSelectorTerms: validateOneTerm })),
    allNodes: validateTrue,
    perDeviceNodeSelection: validateTrue,
  });
  const ways = (['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const).filter(
    (field) => spec[field],
  );
  if (ways.length === 0) errors.push(required('spec', exactlyOneText));
  else if (ways.length > 1)
    errors.push(invalid('spec', fieldsText(ways), `${exactlyOneText}, but multiple fields are set`));
}

const validateCounterSet = fields<CounterSet>({ name: needed(validateDnsLabel), counters: validateCounters });
