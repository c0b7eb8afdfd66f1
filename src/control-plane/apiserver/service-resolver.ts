import type { Service } from '../../kubernetes/api/index.ts';
import type { ClusterAddress } from './outbound-types.ts';
import type { ResourceCache } from './watchcache/index.ts';

/** The address of a Service, or the reason why it has none. */
export type ResolvedService =
  { readonly done: true; readonly at: ClusterAddress } | { readonly done: false; readonly message: string };

/** Finds a Service's cluster IP. kube-proxy's rules then choose an endpoint. Kubernetes: util/proxy, ResolveCluster. */
export function resolveService(
  services: ResourceCache,
  namespace: string,
  name: string,
  port: number,
): ResolvedService {
  const service = services.objects.get(namespace, name)?.object as Service | undefined;
  if (service === undefined) return { done: false, message: `service ${JSON.stringify(name)} not found` };
  const { type = 'ClusterIP', clusterIP = '', externalName = '', ports = [] } = service.spec ?? {};
  if (type === 'ExternalName') return { done: true, at: { ip: externalName, port } };
  if (type !== 'ClusterIP' && type !== 'LoadBalancer' && type !== 'NodePort')
    return { done: false, message: `unsupported service type ${JSON.stringify(type)}` };
  if (type === 'ClusterIP' && clusterIP === 'None')
    return { done: false, message: 'cannot route to service with ClusterIP "None"' };
  if (!ports.some((each) => each.port === port))
    return { done: false, message: `no service port ${port} found for service ${JSON.stringify(name)}` };
  return { done: true, at: { ip: clusterIP, port } };
}
