import type { KubernetesObject } from '../meta.ts';

/** The older way to set the class of a claim or volume, before spec.storageClassName. */
export const storageClassAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** All access modes of volumes, sorted. */
export const accessModes: readonly string[] = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

const shortTexts = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
] as const;

/** Formats access modes, such as RWO,ROX. Kubernetes: core helper, GetAccessModesAsString. */
export function accessModesText(modes: readonly string[] | undefined): string {
  return shortTexts
    .filter(([mode]) => modes?.includes(mode) === true)
    .map(([, text]) => text)
    .join(',');
}

/** The class of a volume or claim, or ''. Kubernetes: GetPersistentVolumeClass, GetPersistentVolumeClaimClass. */
export function storageClassOf({
  metadata,
  spec,
}: KubernetesObject & { readonly spec: { readonly storageClassName?: string } }): string {
  return metadata.annotations?.[storageClassAnnotation] ?? spec.storageClassName ?? '';
}
