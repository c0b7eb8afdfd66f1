import { defineResource } from '../define-resource.ts';
import {
  atLeast,
  must,
  oneOf,
  optional,
  present,
  validateFields,
  validateImmutable,
  validateImmutableFields,
  validateTokenSeconds,
} from '../field-checks.ts';
import { duplicate, type FieldError, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { bumpGeneration } from '../strategy-parts.ts';
import type { CSIDriver, CSIDriverSpec, TokenRequest } from '../types.ts';
import { withFields, withoutFields } from '../with-fields.ts';

const groupPolicies = ['File', 'None', 'ReadWriteOnceWithFSType'];
const lifecycleModes = ['Persistent', 'Ephemeral'];
const tokenWarning =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';

/** The defaults of a driver's spec. Kubernetes: pkg/apis/storage/v1, SetDefaults_CSIDriver. */
const specDefaults = {
  attachRequired: true,
  podInfoOnMount: false,
  storageCapacity: false,
  fsGroupPolicy: 'ReadWriteOnceWithFSType',
  requiresRepublish: false,
  seLinuxMount: false,
} as const;

/** Kubernetes: pkg/registry/storage/csidriver. */
export const csiDrivers = defineResource<CSIDriver>({
  group: 'storage.k8s.io',
  resource: 'csidrivers',
  kind: 'CSIDriver',
  namespaced: false,
  columns: [
    nameColumn,
    column(
      'AttachRequired',
      'boolean',
      'Whether volumes are attached before they are mounted.',
      ({ spec }) => spec.attachRequired ?? true,
    ),
    column(
      'PodInfoOnMount',
      'boolean',
      'Whether the driver gets information about the pod.',
      ({ spec }) => spec.podInfoOnMount ?? false,
    ),
    column(
      'StorageCapacity',
      'boolean',
      'Whether the scheduler checks the free capacity.',
      ({ spec }) => spec.storageCapacity ?? false,
    ),
    column(
      'TokenRequests',
      'string',
      'Audiences of the tokens for the driver.',
      ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience ?? '').join(',') ?? '<unset>',
    ),
    column(
      'RequiresRepublish',
      'boolean',
      'Whether volumes are published again periodically.',
      ({ spec }) => spec.requiresRepublish ?? false,
    ),
    column(
      'Modes',
      'string',
      'Supported kinds of volumes.',
      ({ spec }) => (spec.volumeLifecycleModes ?? []).join(',') || '<none>',
    ),
    ageColumn,
  ],
  strategy: {
    defaults: defaultDriver,
    prepareForCreate: withoutDisabled,
    prepareForUpdate(given, old) {
      const next = old.spec.preventPodSchedulingIfMissing === undefined ? withoutDisabled(given) : given;
      return bumpGeneration(next, old, !sameValue(next.spec, old.spec));
    },
    validateCreate(driver) {
      const errors = validateObjectMeta(driver.metadata, false, nameIsDnsSubdomain);
      validateSpec(driver.spec, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateSpec(next.spec, errors);
      validateImmutable(next.spec.attachRequired, old.spec.attachRequired, 'spec.attachedRequired', errors);
      validateImmutableFields(next.spec, old.spec, 'spec', errors, ['volumeLifecycleModes']);
      return errors;
    },
    warnings({ spec }, old) {
      const asks = (spec.tokenRequests ?? []).length > 0 && spec.serviceAccountTokenInSecrets === undefined;
      return asks && !sameValue(spec.tokenRequests, old?.spec.tokenRequests) ? [tokenWarning] : [];
    },
    allowUnconditionalUpdate: false,
  },
});

function defaultDriver(driver: CSIDriver): CSIDriver {
  const spec: CSIDriverSpec = driver.spec ?? {};
  const isComplete = Object.keys(specDefaults).every((name) => spec[name as keyof typeof specDefaults] !== undefined);
  if (isComplete && (spec.volumeLifecycleModes ?? []).length > 0) return driver;
  const volumeLifecycleModes =
    (spec.volumeLifecycleModes ?? []).length > 0 ? spec.volumeLifecycleModes : ['Persistent'];
  return { ...driver, spec: { ...specDefaults, ...spec, ...(volumeLifecycleModes && { volumeLifecycleModes }) } };
}

/** Removes preventPodSchedulingIfMissing, because its feature is off. */
function withoutDisabled(driver: CSIDriver): CSIDriver {
  return withFields(driver, { spec: withoutFields(driver.spec, 'preventPodSchedulingIfMissing') });
}

/** Kubernetes: storage validation, validateCSIDriverSpec. */
function validateSpec(spec: CSIDriverSpec, errors: FieldError[]): void {
  if (spec.attachRequired === undefined) errors.push(required('spec.attachedRequired'));
  validateFields(spec, 'spec', errors, {
    podInfoOnMount: present(),
    storageCapacity: present(),
    fsGroupPolicy: optional(oneOf(groupPolicies)),
    tokenRequests: optional(validateTokenRequests),
    volumeLifecycleModes: (modes, path) => modes?.forEach((mode) => oneOf(lifecycleModes)(mode, path, errors)),
    seLinuxMount: present(),
    nodeAllocatableUpdatePeriodSeconds: optional(atLeast(10, 'must be greater than or equal to 10 seconds')),
    serviceAccountTokenInSecrets: must(
      () => Boolean(spec.tokenRequests?.length),
      'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
    ),
  });
}

/** Kubernetes: storage validation, validateTokenRequests. */
function validateTokenRequests(requests: readonly TokenRequest[], path: string, errors: FieldError[]): void {
  const audiences = new Set<string>();
  requests.forEach(({ audience = '', expirationSeconds }, index) => {
    if (audiences.has(audience)) errors.push(duplicate(`${path}[${index}].audience`, audience));
    else if (expirationSeconds !== undefined)
      validateTokenSeconds(expirationSeconds, `${path}[${index}].expirationSeconds`, errors);
    audiences.add(audience);
  });
}
