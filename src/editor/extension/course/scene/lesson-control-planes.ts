/** The control planes that a lesson begins with. */
import { controlPlaneName, type Namespace, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { setControlPlanes } from '../../cluster/break/etcd-members.ts';

const controlPlaneOf = (client: Client) => client.resource(resourceRefs.ControlPlane).get({ name: controlPlaneName });

/** How many control planes the cluster has. */
export const countControlPlanes = async (client: Client) => (await controlPlaneOf(client)).status.replicas;

/** True if every control plane serves. If the number is not the wanted one, this asks for it once there is a quorum. */
export async function settleControlPlanes(client: Client, wanted?: number): Promise<boolean> {
  const { spec, status } = await controlPlaneOf(client);
  if (wanted === undefined || wanted === spec.replicas)
    return status.replicas === spec.replicas && status.readyReplicas === spec.replicas;
  if (status.readyReplicas === status.replicas) await setControlPlanes(client, wanted);
  return false;
}

/** The namespaces, also without a quorum: then as an API server last saw them. Empty if none runs. */
export async function knownNamespaces(client: Client): Promise<readonly Namespace[]> {
  const { status } = await controlPlaneOf(client);
  const namespaces = client.resource(resourceRefs.Namespace);
  if (status.hasQuorum) return (await namespaces.list()).items;
  return (await namespaces.list({ resourceVersion: '0' }).catch(() => ({ items: [] }))).items;
}
