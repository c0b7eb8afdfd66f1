import {
  canonicalQuantity,
  type PersistentVolumeClaim,
  selectorOf,
  type StatefulSet,
} from '../../../kubernetes/api/index.ts';
import type { DescribeContext } from './context.ts';
import type { Description } from './description-writer.ts';
import { goValue } from './go-values.ts';
import { labelLines, writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { storageClassOf } from './persistent-volume-claim.ts';
import { writePodTemplate } from './pod-template.ts';
import { podCounts } from './replica-set.ts';

/** Kubernetes: describeStatefulSet. */
export async function describeStatefulSet(out: Description, set: StatefulSet, context: DescribeContext): Promise<void> {
  const { metadata, spec, status } = set;
  const selector = selectorOf(spec?.selector);
  const pods = await podCounts(context, set, selector);
  writeNames(out, metadata);
  out.field(0, 'CreationTimestamp', out.times.long(metadata.creationTimestamp));
  out.field(0, 'Selector', selector.toString());
  writeLabelsAndAnnotations(out, metadata);
  out.field(0, 'Replicas', `${spec?.replicas ?? 0} desired | ${status?.replicas ?? 0} total`);
  out.field(0, 'Update Strategy', spec?.updateStrategy?.type);
  const { partition, maxUnavailable } = spec?.updateStrategy?.rollingUpdate ?? {};
  if (partition !== undefined) {
    out.field(1, 'Partition', partition);
    if (maxUnavailable !== undefined) out.field(1, 'MaxUnavailable', maxUnavailable);
  }
  out.field(0, 'Pods Status', pods);
  writePodTemplate(out, spec?.template);
  writeVolumeClaims(out, spec?.volumeClaimTemplates ?? []);
}

/** Kubernetes: describeVolumeClaimTemplates. */
function writeVolumeClaims(out: Description, claims: readonly PersistentVolumeClaim[]): void {
  if (claims.length === 0) return out.field(0, 'Volume Claims', '<none>');
  out.line(0, 'Volume Claims:');
  for (const { metadata, spec } of claims) {
    const storage = spec.resources?.requests?.['storage'];
    out.field(1, 'Name', metadata.name);
    out.field(1, 'StorageClass', storageClassOf(metadata, spec));
    out.list(0, '  Labels', labelLines(metadata.labels));
    // Here upstream prints annotations as it does labels.
    out.list(0, '  Annotations', labelLines(metadata.annotations));
    out.field(1, 'Capacity', storage === undefined ? '<default>' : canonicalQuantity(storage));
    out.field(1, 'Access Modes', goValue(spec.accessModes ?? []));
  }
}
