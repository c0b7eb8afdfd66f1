import {
  canonicalQuantity,
  type KubernetesObject,
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type Pod,
} from '../../../kubernetes/api/index.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { goValue } from './go-values.ts';
import { labelLines, terminationText, writeAnnotations, writeNames } from './metadata.ts';

const annotationStorageClass = 'volume.beta.kubernetes.io/storage-class';
const accessModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

/** RWO,ROX,… always in the same order. Kubernetes: GetAccessModesAsString. */
export function accessModesText(modes: readonly string[] | undefined): string {
  return Object.entries(accessModes)
    .flatMap(([mode, short]) => (modes?.includes(mode) ? [short] : []))
    .join(',');
}

/** The storage class of a volume or claim. The old annotation takes precedence over the field. */
export function storageClassOf(
  metadata: Partial<KubernetesObject['metadata']> | undefined,
  spec: { readonly storageClassName?: string } | undefined,
): string {
  return metadata?.annotations?.[annotationStorageClass] ?? spec?.storageClassName ?? '';
}

/** Kubernetes: describePersistentVolumeClaim. */
export async function describeClaim(
  out: Description,
  claim: PersistentVolumeClaim,
  context: DescribeContext,
): Promise<void> {
  const pods = await readList<Pod>(context, read.pods, { namespace: claim.metadata.namespace });
  writeNames(out, claim.metadata);
  out.field(0, 'StorageClass', storageClassOf(claim.metadata, claim.spec));
  out.field(0, 'Status', terminationText(claim.metadata, context.nowMs()) ?? claim.status?.phase);
  writeClaimBody(out, claim.metadata, claim.spec, claim);
  out.list(0, 'Used By', usersOf(claim, pods));
  const conditions = claim.status?.conditions ?? [];
  if (conditions.length === 0) return;
  out.line(0, 'Conditions:');
  const heads = ['Type', 'Status', 'LastProbeTime', 'LastTransitionTime', 'Reason', 'Message'];
  const dashes = ['----', '------', '-----------------', '------------------', '------', '-------'];
  const rows = conditions.map(({ type, status, lastProbeTime, lastTransitionTime, reason = '', message }) => [
    ...[type, status, out.times.long(lastProbeTime), out.times.long(lastTransitionTime), reason].map(
      (cell) => `${cell} `,
    ),
    message,
  ]);
  out.table(1, heads, rows, dashes);
}

/** The template from which a pod's ephemeral volume makes its claim. */
export function writeClaimTemplate(
  out: Description,
  metadata: Partial<KubernetesObject['metadata']>,
  spec: PersistentVolumeClaimSpec,
): void {
  out.field(0, 'StorageClass', storageClassOf(metadata, spec));
  writeClaimBody(out, metadata, spec, undefined);
}

/** The lines that a claim and a claim template share. Kubernetes: printPersistentVolumeClaim. */
function writeClaimBody(
  out: Description,
  metadata: Partial<KubernetesObject['metadata']>,
  spec: PersistentVolumeClaimSpec,
  claim: PersistentVolumeClaim | undefined,
): void {
  out.field(0, 'Volume', spec.volumeName);
  out.list(0, 'Labels', labelLines(metadata.labels));
  writeAnnotations(out, 'Annotations', metadata.annotations);
  if (claim) out.field(0, 'Finalizers', goValue(metadata.finalizers ?? []));
  const isBound = Boolean(spec.volumeName);
  out.field(0, 'Capacity', isBound ? canonicalQuantity(claim?.status?.capacity?.['storage'] ?? '0') : '');
  out.field(0, 'Access Modes', isBound ? accessModesText(claim?.status?.accessModes) : '');
  if (spec.volumeMode) out.field(0, 'VolumeMode', spec.volumeMode);
  if (!spec.dataSource) return;
  out.line(0, 'DataSource:');
  if (spec.dataSource.apiGroup !== undefined) out.field(1, 'APIGroup', spec.dataSource.apiGroup);
  out.field(1, 'Kind', spec.dataSource.kind);
  out.field(1, 'Name', spec.dataSource.name);
}

/** Pods that mount the claim, and pods that own it. Kubernetes: getPodsForPVC. */
function usersOf({ metadata }: PersistentVolumeClaim, pods: readonly Pod[]): readonly string[] {
  const owners = new Set(metadata.ownerReferences?.filter(({ kind }) => kind === 'Pod').map(({ uid }) => uid));
  return pods
    .flatMap((pod) => {
      const mounts = (pod.spec.volumes ?? []).filter(
        ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === metadata.name,
      );
      if (mounts.length > 0) return mounts.map(() => pod.metadata.name);
      return owners.has(pod.metadata.uid) ? [pod.metadata.name] : [];
    })
    .sort();
}
