// Kubelets are not pods, so a ServiceMonitor needs a Service whose Endpoints are written for it.
import { endpoints, type Node, services } from '../../kubernetes/api/index.ts';
import type { Client, ObjectName } from '../../kubernetes/client/index.ts';
import { createOrUpdate } from './managed-objects.ts';

const labels = { 'app.kubernetes.io/name': 'kubelet', 'k8s-app': 'kubelet' };
const ports = [{ name: 'https-metrics', port: 10250, protocol: 'TCP' }];

/** Reads a value of --kubelet-service. Throws if it is malformed. */
export function parseKubeletService(value: string): ObjectName {
  const [, namespace, name] = /^([^/]+)\/([^/]+)$/.exec(value) ?? [];
  if (!namespace || !name)
    throw new Error(`malformatted kubelet object string "${value}", must be in format "namespace/name"`);
  return { namespace, name };
}

/** The address at which a node's kubelet is scraped. */
export function internalIpOf({ status }: Node): string | undefined {
  return status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
}

/** Writes a headless Service, and Endpoints with the address of each node. */
export async function writeKubeletService(client: Client, service: ObjectName, nodes: readonly Node[]): Promise<void> {
  const addresses = nodes
    .flatMap((node) => {
      const { name, uid } = node.metadata;
      const ip = internalIpOf(node);
      return ip === undefined ? [] : { ip, nodeName: name, targetRef: { kind: 'Node', name, uid } };
    })
    .sort((a, b) => (a.ip < b.ip ? -1 : 1));
  const metadata = { ...service, labels };
  await createOrUpdate(client, services, metadata, (current) => ({
    spec: current?.spec ?? { clusterIP: 'None', ports },
  }));
  await createOrUpdate(client, endpoints, metadata, () => ({
    subsets: addresses.length > 0 ? [{ addresses, ports }] : [],
  }));
}
