import {
  formatLabels,
  formatLabelSelector,
  type KubernetesObject,
  type Pod,
  type ReplicaSet,
  type ReplicationController,
  type Selector,
  selectorOf,
  selectorOfMap,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { writeControllerConditions } from './conditions.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeController, writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';

/** Counts a controller's pods by phase: running, waiting, succeeded, failed. Kubernetes: getPodStatusForController. */
export async function podCounts(
  context: DescribeContext,
  { metadata }: KubernetesObject,
  selector: Selector,
): Promise<string> {
  const scope = { namespace: metadata.namespace, labelSelector: selector.toString() };
  const pods = (await readList<Pod>(context, read.pods, scope)).filter(
    (pod) => pod.metadata.ownerReferences?.find((owner) => owner.controller === true)?.uid === metadata.uid,
  );
  const count = (phase: string) => pods.filter(({ status }) => status?.phase === phase).length;
  return `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}

/** Kubernetes: describeReplicationController. */
export async function describeReplicationController(
  out: Description,
  controller: ReplicationController,
  context: DescribeContext,
): Promise<void> {
  const { metadata, spec, status } = controller;
  const counts = await podCounts(context, controller, selectorOfMap(spec?.selector));
  writeNames(out, metadata);
  out.field(0, 'Selector', formatLabels(spec?.selector));
  writeLabelsAndAnnotations(out, metadata);
  out.field(0, 'Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 0} desired`);
  out.field(0, 'Pods Status', counts);
  writePodTemplate(out, spec?.template);
  writeControllerConditions(out, status?.conditions);
}

/** Kubernetes: describeReplicaSet. */
export async function describeReplicaSet(out: Description, set: ReplicaSet, context: DescribeContext): Promise<void> {
  const { metadata, spec, status } = set;
  const counts = await podCounts(context, set, selectorOf(spec?.selector)).catch(
    (error: unknown) => `error in fetching pods: ${messageOf(error)}`,
  );
  writeNames(out, metadata);
  out.field(0, 'Selector', formatLabelSelector(spec?.selector));
  writeLabelsAndAnnotations(out, metadata);
  writeController(out, set);
  out.field(0, 'Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 0} desired`);
  out.field(0, 'Pods Status', counts);
  writePodTemplate(out, spec?.template);
  writeControllerConditions(out, status?.conditions);
}
