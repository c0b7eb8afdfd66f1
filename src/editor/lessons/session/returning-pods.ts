import { type Pod, resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** Finds a pod that has not recovered from the lab's start yet, and that a kubelet will still report. */
export async function findPodComingBack(
  client: Client,
  namespace: string,
  labStartTime: string,
): Promise<Pod | undefined> {
  const { items } = await client.resource(resourceRefs.Pod).list({ namespace });
  const pods = items.filter((pod) => isComingBack(pod, labStartTime));
  const nodes = pods.length === 0 ? [] : await listReportingNodes(client);
  return pods.find(({ spec }) => nodes.includes(spec.nodeName ?? ''));
}

/** The node controller notices a silent kubelet only after most of a minute. A Fault says at once that a node is off. */
async function listReportingNodes(client: Client): Promise<readonly string[]> {
  const [nodes, faults] = await Promise.all([
    client.resource(resourceRefs.Node).list({}),
    client.resource(resourceRefs.Fault).list({}),
  ]);
  const stopped = faults.items
    .filter(({ spec, status }) => spec.type === 'NodeStopped' && status?.phase === 'Active')
    .map(({ spec }) => spec.node);
  return nodes.items
    .filter(({ status }) => status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'Unknown')
    .map(({ metadata }) => metadata.name)
    .filter((name) => !stopped.includes(name));
}

/** True if a pod's status is from before the lab's start, or a container of it is starting. */
function isComingBack({ metadata, status }: Pod, labStartTime: string): boolean {
  if (metadata.deletionTimestamp !== undefined || status?.phase !== 'Running') return false;
  const readiness = status.conditions?.find(({ type }) => type === 'Ready');
  const wasUnready = readiness?.status === 'False' && (readiness.lastTransitionTime ?? '') < labStartTime;
  return (status.containerStatuses ?? []).some(({ state, ready }) =>
    state?.running === undefined
      ? !/BackOff|Err/.test(state?.waiting?.reason ?? '')
      : (!ready && !wasUnready) || (state.running.startedAt ?? '') < labStartTime,
  );
}
