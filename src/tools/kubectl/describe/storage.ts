import {
  canonicalQuantity,
  type CSINode,
  formatLabels,
  type NodeSelectorRequirement,
  type PersistentVolume,
  type StorageClass,
  type VolumeAttributesClass,
} from '../../../kubernetes/api/index.ts';
import type { DescribeContext } from './context.ts';
import type { Description } from './description-writer.ts';
import { goValue, trueOrFalse } from './go-values.ts';
import { terminationText, writeNameAndLabels } from './metadata.ts';
import { accessModesText, storageClassOf } from './persistent-volume-claim.ts';
import { writePersistentSource } from './volumes.ts';

/** Kubernetes: describePersistentVolume. */
export function describePersistentVolume(out: Description, volume: PersistentVolume, context: DescribeContext): void {
  const { metadata, spec = {}, status } = volume;
  const { claimRef, nodeAffinity } = spec;
  writeNameAndLabels(out, metadata);
  out.field(0, 'Finalizers', goValue(metadata.finalizers ?? []));
  out.field(0, 'StorageClass', storageClassOf(metadata, spec));
  out.field(0, 'Status', terminationText(metadata, context.nowMs()) ?? status?.phase);
  out.field(0, 'Claim', claimRef ? `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}` : '');
  out.field(0, 'Reclaim Policy', spec.persistentVolumeReclaimPolicy);
  out.field(0, 'Access Modes', accessModesText(spec.accessModes));
  if (spec.volumeMode) out.field(0, 'VolumeMode', spec.volumeMode);
  out.field(0, 'Capacity', canonicalQuantity(spec.capacity?.['storage'] ?? '0'));
  out.field(0, 'Node Affinity', nodeAffinity?.required ? '' : '<none>');
  if (nodeAffinity?.required) {
    const terms = nodeAffinity.required.nodeSelectorTerms ?? [];
    out.field(1, 'Required Terms', terms.length === 0 ? '<none>' : '');
    for (const [index, { matchExpressions }] of terms.entries())
      out.list(2, `Term ${index}`, (matchExpressions ?? []).map(requirementText));
  }
  out.field(0, 'Message', status?.message);
  out.line(0, 'Source:');
  writePersistentSource(out, spec);
}

function requirementText({ key, operator, values }: NodeSelectorRequirement): string {
  return `${key} ${operator.toLowerCase()}${values?.length ? ` [${values.join(', ')}]` : ''}`;
}

const defaultClassAnnotations = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/** Kubernetes: describeStorageClass. */
export function describeStorageClass(out: Description, storageClass: StorageClass): void {
  const { metadata, provisioner, parameters, allowVolumeExpansion, mountOptions, allowedTopologies } = storageClass;
  const isDefault = defaultClassAnnotations.some((name) => metadata.annotations?.[name] === 'true');
  out.field(0, 'Name', metadata.name);
  out.field(0, 'IsDefaultClass', isDefault ? 'Yes' : 'No');
  out.field(0, 'Annotations', formatLabels(metadata.annotations));
  out.field(0, 'Provisioner', provisioner);
  out.field(0, 'Parameters', formatLabels(parameters));
  out.field(0, 'AllowVolumeExpansion', trueOrFalse(allowVolumeExpansion));
  if (mountOptions?.length) out.line(0, 'MountOptions:');
  else out.field(0, 'MountOptions', '<none>');
  for (const option of mountOptions ?? []) out.line(1, option);
  if (storageClass.reclaimPolicy) out.field(0, 'ReclaimPolicy', storageClass.reclaimPolicy);
  if (storageClass.volumeBindingMode) out.field(0, 'VolumeBindingMode', storageClass.volumeBindingMode);
  if (!allowedTopologies) return;
  out.field(0, 'AllowedTopologies', allowedTopologies.length === 0 ? '<none>' : '');
  for (const [index, { matchLabelExpressions }] of allowedTopologies.entries()) {
    const lines = (matchLabelExpressions ?? []).map(({ key, values }) =>
      requirementText({ key, operator: 'in', values }),
    );
    out.list(1, `Term ${index}`, lines);
  }
}

/** Kubernetes: describeVolumeAttributesClass. */
export function describeVolumeAttributesClass(out: Description, attributesClass: VolumeAttributesClass): void {
  out.field(0, 'Name', attributesClass.metadata.name);
  out.field(0, 'Annotations', formatLabels(attributesClass.metadata.annotations));
  out.field(0, 'DriverName', attributesClass.driverName);
  out.field(0, 'Parameters', formatLabels(attributesClass.parameters));
}

/** Kubernetes: describeCSINode. */
export function describeCsiNode(out: Description, { metadata, spec }: CSINode): void {
  writeNameAndLabels(out, metadata);
  out.field(0, 'CreationTimestamp', out.times.long(metadata.creationTimestamp));
  out.line(0, 'Spec:');
  if (spec?.drivers) out.line(1, 'Drivers:');
  for (const { name, nodeID, allocatable, topologyKeys } of spec?.drivers ?? []) {
    out.line(2, `${name}:`);
    out.field(3, 'Node ID', nodeID);
    if (allocatable?.count !== undefined) {
      out.line(3, 'Allocatables:');
      out.field(4, 'Count', allocatable.count);
    }
    if (topologyKeys?.length) out.field(3, 'Topology Keys', goValue(topologyKeys));
  }
}
