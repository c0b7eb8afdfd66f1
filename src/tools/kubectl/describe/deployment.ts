import { type Deployment, type ReplicaSet, selectorOf, sortFamily } from '../../../kubernetes/api/index.ts';
import { writeControllerConditions } from './conditions.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';

/** Kubernetes: describeDeployment. */
export async function describeDeployment(
  out: Description,
  deployment: Deployment,
  context: DescribeContext,
): Promise<void> {
  const { metadata, spec, status } = deployment;
  // If the ReplicaSets can't be read, upstream leaves them out.
  const family = sortFamily(deployment, await readReplicaSets(context, deployment).catch(() => []));
  writeNames(out, metadata);
  out.field(0, 'CreationTimestamp', out.times.long(metadata.creationTimestamp));
  writeLabelsAndAnnotations(out, metadata);
  out.field(0, 'Selector', selectorOf(spec.selector).toString());
  const { updatedReplicas, replicas, availableReplicas, unavailableReplicas } = status ?? {};
  const counts = [
    [spec.replicas, 'desired'],
    [updatedReplicas, 'updated'],
    [replicas, 'total'],
    [availableReplicas, 'available'],
    [unavailableReplicas, 'unavailable'],
  ] as const;
  out.field(0, 'Replicas', counts.map(([count, what]) => `${count ?? 0} ${what}`).join(' | '));
  out.field(0, 'StrategyType', spec.strategy?.type);
  out.field(0, 'MinReadySeconds', spec.minReadySeconds ?? 0);
  const rolling = spec.strategy?.rollingUpdate;
  if (rolling) {
    const { maxUnavailable = '<nil>', maxSurge = '<nil>' } = rolling;
    out.field(0, 'RollingUpdateStrategy', `${maxUnavailable} max unavailable, ${maxSurge} max surge`);
  }
  writePodTemplate(out, spec.template);
  writeControllerConditions(out, status?.conditions);
  if (family.old.length === 0 && family.current === undefined) return;
  out.field(0, 'OldReplicaSets', replicaSetsText(family.old));
  out.field(0, 'NewReplicaSet', replicaSetsText(family.current === undefined ? [] : [family.current]));
}

/** Reads the ReplicaSets that the deployment controls. */
async function readReplicaSets(
  context: DescribeContext,
  { metadata, spec }: Deployment,
): Promise<readonly ReplicaSet[]> {
  const labelSelector = selectorOf(spec.selector).toString();
  const sets = await readList<ReplicaSet>(context, read.replicaSets, { namespace: metadata.namespace, labelSelector });
  return sets.filter((set) =>
    set.metadata.ownerReferences?.some((owner) => owner.controller === true && owner.uid === metadata.uid),
  );
}

function replicaSetsText(sets: readonly ReplicaSet[]): string {
  const texts = sets.map(
    ({ metadata, spec, status }) =>
      `${metadata.name} (${status?.replicas ?? 0}/${spec.replicas ?? 0} replicas created)`,
  );
  return texts.length === 0 ? '<none>' : texts.join(', ');
}
