import type { Ingress, KubernetesObject, Service } from '../api/index.ts';

/**
 * Where the user's own computer reaches a Service or an Ingress of the lab, as host and port. Empty if it can't be
 * reached from there, or not yet.
 */
export function outsideAddresses(object: KubernetesObject, kind: string): readonly string[] {
  if (kind === 'Service') return addressesOfService(object as Service);
  return kind === 'Ingress' ? addressesOfIngress(object as Ingress) : [];
}

/** A port that the load balancer could not open is still open as a node port. */
function addressesOfService({ spec, status }: Service): readonly string[] {
  const balanced = status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  return (spec.ports ?? []).flatMap(({ port, nodePort, protocol = 'TCP' }) => {
    const isOpen = balanced.some((each) => each.port === port && each.protocol === protocol && !each.error);
    const open = isOpen ? port : nodePort;
    return protocol === 'TCP' && open ? [`localhost:${open}`] : [];
  });
}

/** Browsers take every name that ends with .localhost for this computer. Other names would lead elsewhere. */
function addressesOfIngress({ spec, status }: Ingress): readonly string[] {
  const port = status?.loadBalancer?.ingress?.[0]?.ports?.[0]?.port;
  const hosts = [
    ...(spec?.rules ?? []).map(({ host }) => host || 'localhost'),
    ...(spec?.defaultBackend ? ['localhost'] : []),
  ];
  return port === undefined
    ? []
    : [...new Set(hosts)].filter((host) => /^([a-z0-9.-]+\.)?localhost$/.test(host)).map((host) => `${host}:${port}`);
}
