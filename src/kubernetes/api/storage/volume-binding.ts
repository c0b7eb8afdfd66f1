import { storageClassOf } from '../core/access-modes.ts';
import { quantityValue } from '../quantity.ts';
import { selectorOf } from '../selectors/index.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass, Volume } from '../types.ts';

/** How the binder, the scheduler and provisioners tell each other what they did. Kubernetes: component-helpers/storage. */
export const volumeAnnotations = {
  bindCompleted: 'pv.kubernetes.io/bind-completed',
  boundByController: 'pv.kubernetes.io/bound-by-controller',
  provisionedBy: 'pv.kubernetes.io/provisioned-by',
  selectedNode: 'volume.kubernetes.io/selected-node',
  provisioner: 'volume.kubernetes.io/storage-provisioner',
  betaProvisioner: 'volume.beta.kubernetes.io/storage-provisioner',
} as const;

/** A class with this provisioner has only the volumes that somebody makes by hand. */
export const noProvisioner = 'kubernetes.io/no-provisioner';

/** The name of the claim behind a pod's volume. Undefined: the volume needs no claim. */
export function claimNameOf(pod: Pod, { name, persistentVolumeClaim, ephemeral }: Volume): string | undefined {
  return persistentVolumeClaim?.claimName ?? (ephemeral === undefined ? undefined : `${pod.metadata.name}-${name}`);
}

/** The claims that a pod uses, by name. */
export function claimNamesOf(pod: Pod): readonly string[] {
  const { volumes = [] } = pod.spec;
  let names: Set<string> | undefined;
  // A plain loop, because the methods of frozen arrays are slow.
  for (let at = 0; at < volumes.length; at++) {
    const name = claimNameOf(pod, volumes[at] as Volume);
    if (name !== undefined) (names ??= new Set()).add(name);
  }
  return names === undefined ? noNames : [...names];
}

const noNames: readonly string[] = [];

/** Says why the claim of an ephemeral volume is not this pod's. Kubernetes: ephemeral.VolumeIsForPod. */
export function foreignClaimText(pod: Pod, { metadata }: PersistentVolumeClaim): string | undefined {
  if (metadata.ownerReferences?.some(({ uid, controller }) => controller && uid === pod.metadata.uid)) return undefined;
  const { namespace, name } = pod.metadata;
  return `PVC ${namespace}/${metadata.name} was not created for pod ${namespace}/${name} (pod is not owner)`;
}

/** The size that a claim asks for. */
export const requestedBytes = (claim: PersistentVolumeClaim): number =>
  quantityValue(claim.spec.resources?.requests?.['storage'] ?? '0');

/** The size of a volume. */
export const capacityBytes = (volume: PersistentVolume): number =>
  quantityValue(volume.spec.capacity?.['storage'] ?? '0');

/** True if the binder has finished with the claim. */
export const isClaimBound = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  Boolean(spec.volumeName) && metadata.annotations?.[volumeAnnotations.bindCompleted] !== undefined;

/** True if the volume is bound to this claim, or is reserved for it. Kubernetes: IsVolumeBoundToClaim. */
export function isVolumeFor({ spec: { claimRef } }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  return (
    claimRef?.name === metadata.name &&
    claimRef.namespace === metadata.namespace &&
    (!claimRef.uid || claimRef.uid === metadata.uid)
  );
}

/** True if claims of this class get their volume only when a pod needs it. */
export const waitsForConsumer = (storageClass: StorageClass | undefined): boolean =>
  storageClass?.volumeBindingMode === 'WaitForFirstConsumer';

/** The volume with a reference to the claim. The same object, if it has one. Kubernetes: GetBindVolumeToClaim. */
export function volumeBoundTo(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const isReserved = isVolumeFor(volume, claim);
  if (isReserved && volume.spec.claimRef?.uid) return volume;
  const annotations = { ...volume.metadata.annotations, [volumeAnnotations.boundByController]: 'yes' };
  return {
    ...volume,
    metadata: isReserved ? volume.metadata : { ...volume.metadata, annotations },
    spec: { ...volume.spec, claimRef: claimReference(claim) },
  };
}

/** What a volume says about its claim. */
export function claimReference({ metadata: { namespace = '', name, uid, resourceVersion } }: PersistentVolumeClaim) {
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid, resourceVersion };
}

/** What a claim can want that a volume does not have. */
export type VolumeMismatch = 'size' | 'class' | 'attributesClass' | 'volumeMode' | 'accessModes' | 'selector';

/** Everything in which a volume is not what a claim asks for. */
export function volumeMismatches(volume: PersistentVolume, claim: PersistentVolumeClaim): readonly VolumeMismatch[] {
  const [has, wants] = [volume.spec, claim.spec];
  const found: VolumeMismatch[] = [];
  if (capacityBytes(volume) < requestedBytes(claim)) found.push('size');
  if (storageClassOf(volume) !== storageClassOf(claim)) found.push('class');
  if ((has.volumeAttributesClassName ?? '') !== (wants.volumeAttributesClassName ?? '')) found.push('attributesClass');
  if ((has.volumeMode ?? 'Filesystem') !== (wants.volumeMode ?? 'Filesystem')) found.push('volumeMode');
  if (wants.accessModes?.some((mode) => !has.accessModes?.includes(mode))) found.push('accessModes');
  if (wants.selector !== undefined && !selectorOf(wants.selector).matches(volume.metadata.labels))
    found.push('selector');
  return found;
}

/**
 * The volumes that a claim can have, the smallest first. If one is reserved for the claim, it is the only one, and its
 * class and labels do not count. Kubernetes: FindMatchingVolume.
 */
export function matchingVolumes(
  claim: PersistentVolumeClaim,
  volumes: Iterable<PersistentVolume>,
): readonly PersistentVolume[] {
  const found: PersistentVolume[] = [];
  for (const volume of volumes) {
    if (volume.metadata.deletionTimestamp !== undefined) continue;
    if (isVolumeFor(volume, claim)) {
      if (volumeMismatches(volume, claim).every((what) => what === 'class' || what === 'selector')) return [volume];
    } else if (isFree(volume) && volumeMismatches(volume, claim).length === 0) found.push(volume);
  }
  return found.sort((a, b) => capacityBytes(a) - capacityBytes(b));
}

const isFree = ({ spec, status }: PersistentVolume) => spec.claimRef === undefined && status?.phase === 'Available';

/** An index of volumes: by the claim that they name, or else by their class. */
export function volumeOfferKey(volume: PersistentVolume): string {
  const { claimRef } = volume.spec;
  return claimRef === undefined ? `class ${storageClassOf(volume)}` : `${claimRef.namespace}/${claimRef.name}`;
}

/** The two values of that index under which a claim can find its volume. */
export function volumeOfferKeysFor(claim: PersistentVolumeClaim): readonly string[] {
  return [`${claim.metadata.namespace}/${claim.metadata.name}`, `class ${storageClassOf(claim)}`];
}

/** How a node's status calls a volume of a CSI driver. Undefined for other volumes: nobody attaches them. */
export function attachedName({ spec: { csi } }: PersistentVolume): string | undefined {
  return csi && `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`;
}

/** True if a bound claim asks for more than it has. */
export const needsExpansion = (claim: PersistentVolumeClaim): boolean =>
  claim.status?.phase === 'Bound' && requestedBytes(claim) > quantityValue(claim.status.capacity?.['storage'] ?? '0');

/** True if a class says that it is for claims that name none. */
export const saysDefaultClass = (annotations: Readonly<Record<string, string>> = {}): boolean =>
  annotations['storageclass.kubernetes.io/is-default-class'] === 'true' ||
  annotations['storageclass.beta.kubernetes.io/is-default-class'] === 'true';

/** The newest of the default classes; among equally new ones, the first by name. Kubernetes: GetDefaultClass. */
export function defaultStorageClassOf(classes: Iterable<StorageClass>): StorageClass | undefined {
  const time = ({ metadata }: StorageClass) => metadata.creationTimestamp ?? '';
  return [...classes]
    .filter(({ metadata }) => saysDefaultClass(metadata.annotations))
    .sort((a, b) => time(b).localeCompare(time(a)) || a.metadata.name.localeCompare(b.metadata.name))[0];
}
