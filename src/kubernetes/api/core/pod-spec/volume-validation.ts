import {
  between,
  each,
  fields,
  needed,
  oneOf,
  validateDnsLabel,
  validateFields,
  validateTokenSeconds,
} from '../../field-checks.ts';
import { duplicate, type FieldError, forbidden, invalid, required } from '../../field-error.ts';
import { isQuantity, parseQuantity } from '../../quantity.ts';
import type {
  DownwardAPIVolumeFile,
  HostPathVolumeSource,
  KeyToPath,
  ProjectedVolumeSource,
  Volume,
} from '../../types.ts';
import { validateFieldRef, validateResourceFieldRef, volumeFieldPaths } from './env-validation.ts';
import { validateAbsolutePath, validateLocalPath, validateNoBacksteps } from './file-path-validation.ts';
import { validatePullPolicy } from './pull-policy.ts';

const validateMode = between(0, 0o777, 'must be a number between 0 and 0777 (octal), both inclusive');
const hostPathTypes = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

/** Checks the volumes. Returns the valid ones by name, to check the mounts. Kubernetes: ValidateVolumes. */
export function validateVolumes(
  volumes: readonly Volume[],
  path: string,
  errors: FieldError[],
  isPod: boolean,
): ReadonlyMap<string, Volume> {
  const valid = new Map<string, Volume>();
  for (let index = 0; index < volumes.length; index += 1) {
    const volume = volumes[index] as Volume;
    const at = `${path}[${index}]`;
    const countBefore = errors.length;
    validateSource(volume, at, errors, isPod);
    if (!volume.name) errors.push(required(`${at}.name`));
    else validateDnsLabel(volume.name, `${at}.name`, errors);
    if (valid.has(volume.name)) errors.push(duplicate(`${at}.name`, volume.name));
    if (errors.length === countBefore) valid.set(volume.name, volume);
  }
  return valid;
}

type SourceName = Exclude<keyof Volume, 'name'>;
type SourceRule<T> = (source: T, path: string, errors: FieldError[], isPod: boolean) => void;

/**
 * Sources in upstream's order. If a volume has two sources, the error is about the later one in this list. Sources
 * without a rule are not checked further.
 */
const sourceRules: { readonly [K in SourceName]?: SourceRule<NonNullable<Volume[K]>> | undefined } = {
  emptyDir({ sizeLimit }, path, errors) {
    if (sizeLimit !== undefined && (!isQuantity(sizeLimit) || parseQuantity(sizeLimit).nanos < 0n))
      errors.push(forbidden(`${path}.sizeLimit`, 'SizeLimit field must be a valid resource quantity'));
  },
  hostPath: validateHostPath,
  gitRepo: undefined,
  gcePersistentDisk: undefined,
  awsElasticBlockStore: undefined,
  secret: fields({ secretName: needed(), defaultMode: validateMode, items: each(validateKeyToPath) }),
  nfs: fields({ server: needed(), path: needed(validateAbsolutePath) }),
  iscsi: undefined,
  glusterfs: undefined,
  persistentVolumeClaim: fields({ claimName: needed() }),
  rbd: undefined,
  cinder: undefined,
  cephfs: undefined,
  flocker: undefined,
  downwardAPI({ defaultMode, items }, path, errors) {
    validateMode(defaultMode, `${path}.defaultMode`, errors);
    for (const file of items ?? []) validateDownwardFile(file, path, errors);
  },
  fc: undefined,
  flexVolume: undefined,
  configMap: fields({ name: needed(), defaultMode: validateMode, items: each(validateKeyToPath) }),
  azureFile: undefined,
  vsphereVolume: undefined,
  photonPersistentDisk: undefined,
  portworxVolume: undefined,
  azureDisk: undefined,
  storageos: undefined,
  projected: validateProjected,
  scaleIO: undefined,
  csi: fields({ driver: needed() }),
  ephemeral: fields({ volumeClaimTemplate: needed() }),
  image({ reference, pullPolicy }, path, errors, isPod) {
    if (isPod && !reference) errors.push(required(`${path}.reference`));
    validatePullPolicy(pullPolicy, `${path}.pullPolicy`, errors);
  },
};

const ruleOf = new Map(Object.entries(sourceRules)) as ReadonlyMap<SourceName, SourceRule<unknown> | undefined>;
const sourceNames = [...ruleOf.keys()];

function validateSource(volume: Volume, path: string, errors: FieldError[], isPod: boolean): void {
  let count = 0;
  // A volume has few keys, so they are faster to search than all sources. The order matters only for several sources.
  const keys = Object.keys(volume) as SourceName[];
  for (const name of keys.length > 2 || !('name' in volume) ? sourceNames : keys) {
    if (!ruleOf.has(name) || !volume[name]) continue;
    count += 1;
    if (count === 1) ruleOf.get(name)?.(volume[name], `${path}.${name}`, errors, isPod);
    else errors.push(forbidden(`${path}.${name}`, 'may not specify more than 1 volume type'));
  }
  if (count === 0) errors.push(required(path, 'must specify a volume type'));
}

/** Kubernetes: core validation, validateHostPathVolumeSource. */
export function validateHostPath(hostPath: HostPathVolumeSource, path: string, errors: FieldError[]): void {
  validateFields(hostPath, path, errors, { path: needed(validateNoBacksteps) });
  if (hostPath.path) validateFields(hostPath, path, errors, { type: oneOf(hostPathTypes) });
}

function validateFilePath(file: string | undefined, path: string, errors: FieldError[]): void {
  if (file) validateLocalPath(file, path, errors);
  else errors.push(required(path));
}

function validateKeyToPath(item: KeyToPath, path: string, errors: FieldError[]): void {
  if (!item.key) errors.push(required(`${path}.key`));
  validateFilePath(item.path, `${path}.path`, errors);
  validateMode(item.mode, `${path}.mode`, errors);
}

function validateDownwardFile(file: DownwardAPIVolumeFile, path: string, errors: FieldError[]): void {
  validateFilePath(file.path, `${path}.path`, errors);
  if (file.fieldRef) {
    validateFieldRef(file.fieldRef, volumeFieldPaths, `${path}.fieldRef`, errors);
    if (file.resourceFieldRef)
      errors.push(invalid(path, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'));
  } else if (file.resourceFieldRef) {
    validateResourceFieldRef(file.resourceFieldRef, `${path}.resourceFieldRef`, errors, true);
  } else {
    errors.push(required(path, 'one of fieldRef and resourceFieldRef is required'));
  }
  validateMode(file.mode, `${path}.mode`, errors);
}

/** Kubernetes: core validation, validateProjectionSources. */
function validateProjected(projected: ProjectedVolumeSource, path: string, errors: FieldError[]): void {
  validateMode(projected.defaultMode, `${path}.defaultMode`, errors);
  const paths = new Set<string>();
  const takePath = (target: string | undefined, value: string) => {
    if (!target) return;
    if (paths.has(target)) errors.push(invalid(path, value, 'conflicting duplicate paths'));
    paths.add(target);
  };
  projected.sources?.forEach((source, index) => {
    const at = `${path}.sources[${index}]`;
    let count = 0;
    for (const kind of ['secret', 'configMap'] as const) {
      const projection = source[kind];
      if (!projection) continue;
      count += 1;
      if (!projection.name) errors.push(required(`${at}.${kind}.name`));
      projection.items?.forEach((item, itemIndex) => {
        validateKeyToPath(item, `${at}.${kind}.items[${itemIndex}]`, errors);
        takePath(item.path, projection.name ?? '');
      });
    }
    if (source.downwardAPI) {
      count += 1;
      for (const file of source.downwardAPI.items ?? []) {
        validateDownwardFile(file, `${at}.downwardAPI`, errors);
        takePath(file.path, file.path);
      }
    }
    const token = source.serviceAccountToken;
    if (token) {
      count += 1;
      validateTokenSeconds(token.expirationSeconds, `${at}.serviceAccountToken.expirationSeconds`, errors);
      validateFilePath(token.path, `${path}.path`, errors);
    }
    if (source.clusterTrustBundle) count += 1;
    if (count > 1) errors.push(forbidden(at, 'may not specify more than 1 volume type per source'));
  });
}
