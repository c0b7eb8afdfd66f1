import type { Ingress, KubernetesObject, Service } from '../kubernetes/api/index.ts';
import type { HealthView } from './viewed-objects.ts';

/**
 * Where the user's own computer reaches a Service or an Ingress of the lab, as `host:port`, perhaps with a path, and
 * with `https://` if it has TLS. Empty if it can't be reached from there, or not yet.
 */
export function outsideAddresses(object: KubernetesObject, kind: string): readonly string[] {
  if (kind === 'Service') return addressesOfService(object as Service);
  return kind === 'Ingress' ? addressesOfIngress(object as Ingress) : [];
}

/** Browsers refuse to connect to these. Fetch: bad port. */
const badPorts: readonly number[] = [
  1, 7, 9, 11, 13, 15, 17, 19, 20, 21, 22, 23, 25, 37, 42, 43, 53, 69, 77, 79, 87, 95, 101, 102, 103, 104, 109, 110,
  111, 113, 115, 117, 119, 123, 135, 137, 139, 143, 161, 179, 389, 427, 465, 512, 513, 514, 515, 526, 530, 531, 532,
  540, 548, 554, 556, 563, 587, 601, 636, 989, 990, 993, 995, 1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061,
  6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697, 10_080,
];

/** A port that the load balancer could not open, or that browsers block, is still open as a node port. */
function addressesOfService({ spec, status }: Service): readonly string[] {
  const balanced = status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  return (spec.ports ?? []).flatMap(({ name = '', port, nodePort, protocol = 'TCP' }) => {
    const isOpen = balanced.some((each) => each.port === port && each.protocol === protocol && !each.error);
    const open = isOpen && !(nodePort && badPorts.includes(port)) ? port : nodePort;
    const scheme = port === 443 || /^https(?:-|$)/.test(name) ? 'https://' : '';
    return protocol === 'TCP' && open ? [`${scheme}localhost:${open}`] : [];
  });
}

/** Browsers take every name that ends with .localhost for this computer. Other names would lead elsewhere. */
function addressesOfIngress({ spec, status }: Ingress): readonly string[] {
  const [http, https] = status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  if (http === undefined) return [];
  const tlsHosts = (spec?.tls ?? []).flatMap(({ hosts }) => hosts ?? (spec?.rules ?? []).map(({ host = '' }) => host));
  const places = [
    ...(spec?.rules ?? []).flatMap(({ host, http }) =>
      (http?.paths ?? (spec?.defaultBackend ? [{ path: '/' }] : [])).map(({ path }) => ({ host, path })),
    ),
    ...(spec?.defaultBackend ? [{ host: '', path: '/' }] : []),
  ];
  const addresses = places
    .filter(({ host }) => !host || /^([a-z0-9.-]+\.)?localhost$/.test(host))
    .map(({ host, path = '/' }) => {
      const hasTls =
        https !== undefined && host && tlsHosts.some((each) => each === host || each === host.replace(/^[^.]*/, '*'));
      // Of a regular expression, only its plain start is a path.
      const start = /^[\w/-]*(?:\.\w+)?/.exec(path)?.[0].replace(/^\/$/, '') ?? '';
      return `${hasTls ? `https://${host}:${https.port}` : `${host || 'localhost'}:${http.port}`}${start}`;
    });
  return [...new Set(addresses)];
}

/** The Services that have this address from a load balancer other than the built-in one, such as MetalLB. */
export function servicesAtExternalIp(host: string, view: HealthView): readonly Service[] {
  if (host === '127.0.0.1') return [];
  return [...(view.list('Service') ?? [])].filter(({ status }) =>
    status?.loadBalancer?.ingress?.some(({ ip }) => ip === host),
  );
}

/** DNS, SQL Server, Oracle, ZooKeeper, MySQL, PostgreSQL, AMQP, Redis, Kafka, Memcached and MongoDB. */
const portsWithoutPages = [53, 1433, 1521, 2181, 3306, 5432, 5672, 6379, 9092, 11_211, 27_017];

/** False for the usual ports of databases and queues. */
export const mayServePages = (port: number): boolean => !portsWithoutPages.includes(port);
