import type { Pod, Service } from '../../kubernetes/api/index.ts';
import type { Informer } from '../../kubernetes/client/index.ts';

/**
 * Environment variables for the Services that a pod may use: those of its namespace, and the API server's. They are
 * computed once for each namespace, and again when a Service changes.
 */
export function createServiceEnvironment(
  services: Informer<Service>,
): (pod: Pod) => Promise<ReadonlyMap<string, string>> {
  const known = new Map<string, ReadonlyMap<string, string>>();
  const forget = () => known.clear();
  services.addEventHandler({
    onAdd: forget,
    onDelete: forget,
    onUpdate: (old, service) => {
      if (old.spec !== service.spec) forget();
    },
  });
  return async (pod) => {
    if (!services.hasSynced) await services.waitForSync();
    const namespace = pod.spec.enableServiceLinks === false ? '' : (pod.metadata.namespace ?? '');
    let variables = known.get(namespace);
    if (variables === undefined) {
      const master = services.lister.get('default', 'kubernetes');
      const own =
        namespace === '' ? [] : services.lister.listNamespace(namespace).filter((service) => service !== master);
      variables = serviceVariables([...(master === undefined ? [] : [master]), ...own]);
      known.set(namespace, variables);
    }
    return variables;
  };
}

/**
 * Variables for Services with a cluster IP, including those in the style of Docker links. Kubernetes: kubelet/envvars,
 * FromServices.
 */
function serviceVariables(services: Iterable<Service>): Map<string, string> {
  const result = new Map<string, string>();
  for (const { metadata, spec } of services) {
    const ip = spec.clusterIP;
    const first = spec.ports?.[0];
    if (ip === undefined || ip === '' || ip === 'None' || first === undefined) continue;
    const name = metadata.name.toUpperCase().replaceAll('-', '_');
    result.set(`${name}_SERVICE_HOST`, ip);
    result.set(`${name}_SERVICE_PORT`, String(first.port));
    for (const port of spec.ports ?? []) {
      if (port.name !== undefined && port.name !== '')
        result.set(`${name}_SERVICE_PORT_${port.name.toUpperCase().replaceAll('-', '_')}`, String(port.port));
    }
    for (const [index, port] of (spec.ports ?? []).entries()) {
      const protocol = port.protocol ?? 'TCP';
      const prefix = `${name}_PORT_${port.port}_${protocol}`;
      const url = `${protocol.toLowerCase()}://${ip}:${port.port}`;
      if (index === 0) result.set(`${name}_PORT`, url);
      result.set(prefix, url);
      result.set(`${prefix}_PROTO`, protocol.toLowerCase());
      result.set(`${prefix}_PORT`, String(port.port));
      result.set(`${prefix}_ADDR`, ip);
    }
  }
  return result;
}
