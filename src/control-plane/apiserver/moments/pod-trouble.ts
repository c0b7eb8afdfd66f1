import type { ContainerStatus, MomentReason, Node, Pod } from '../../../kubernetes/api/index.ts';

/** True if the pod is ready and stays. */
export function isReady(pod: Pod | undefined): boolean {
  return pod !== undefined && pod.metadata.deletionTimestamp === undefined && conditionOf(pod, 'Ready') === 'True';
}

/** What broke between two states of a pod. */
export function podTrouble(pod: Pod, previous: Pod): MomentReason | undefined {
  const { status } = pod;
  if (status === undefined || status === previous.status) return undefined;
  if (status.reason === 'Evicted' && previous.status?.reason !== 'Evicted') return 'Evicted';
  if (conditionOf(pod, 'DisruptionTarget') === 'True' && conditionOf(previous, 'DisruptionTarget') !== 'True')
    return 'Evicted';
  if (pod.metadata.deletionTimestamp !== undefined) return undefined;
  for (const [index, container] of (status.containerStatuses ?? []).entries()) {
    const before = previous.status?.containerStatuses?.[index];
    const end = endOf(container);
    if (end !== undefined && isCrash(end) && end.finishedAt !== endOf(before)?.finishedAt) return 'Crashed';
    if (failsToPull(container) && !failsToPull(before)) return 'ImagePullFailed';
  }
  return undefined;
}

/** True if the cluster has lost a node between these states. */
export function isNodeLost(node: Node, previous: Node): boolean {
  if (node.status?.conditions === previous.status?.conditions) return false;
  return conditionOf(node, 'Ready') !== 'True' && conditionOf(previous, 'Ready') === 'True';
}

const endOf = (container: ContainerStatus | undefined) =>
  container?.state?.terminated ?? container?.lastState?.terminated;

/** The reason is Unknown if the container has ended with its node, or with the whole lab. */
const isCrash = ({ exitCode, reason }: NonNullable<ReturnType<typeof endOf>>) => exitCode !== 0 && reason !== 'Unknown';

function failsToPull(container: ContainerStatus | undefined): boolean {
  const reason = container?.state?.waiting?.reason;
  return reason === 'ErrImagePull' || reason === 'ImagePullBackOff' || reason === 'InvalidImageName';
}

function conditionOf(
  {
    status,
  }: { readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] } },
  type: string,
): string | undefined {
  return status?.conditions?.find((condition) => condition.type === type)?.status;
}
