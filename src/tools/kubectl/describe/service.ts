import {
  type EndpointSlice,
  formatLabels,
  labelServiceName,
  type LoadBalancerIngress,
  type Service,
  type ServicePort,
} from '../../../kubernetes/api/index.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { orNone } from './go-values.ts';
import { writeHead } from './metadata.ts';
import { joinHostPort } from './probe.ts';

/** At most this many addresses are listed. The others are only counted. */
const addressesMax = 3;

/** Kubernetes: describeService. */
export async function describeService(out: Description, service: Service, context: DescribeContext): Promise<void> {
  const { metadata, spec = {}, status } = service;
  const slices = await readSlices(context, metadata.namespace, metadata.name).catch(() => []);
  const when = (title: string, value: string | number | undefined) => {
    if (value) out.field(0, title, value);
  };
  writeHead(out, service);
  out.field(0, 'Selector', formatLabels(spec.selector));
  out.field(0, 'Type', spec.type);
  when('IP Family Policy', spec.ipFamilyPolicy);
  out.field(0, 'IP Families', orNone(spec.ipFamilies?.join(',')));
  out.field(0, 'IP', spec.clusterIP);
  out.field(0, 'IPs', orNone(spec.clusterIPs?.join(',')));
  when('External IPs', spec.externalIPs?.join(','));
  when('Desired LoadBalancer IP', spec.loadBalancerIP);
  when('External Name', spec.externalName);
  when('LoadBalancer Ingress', status?.loadBalancer?.ingress?.map(ingressText).join(', '));
  for (const port of spec.ports ?? []) writePort(out, port, slices);
  out.field(0, 'Session Affinity', spec.sessionAffinity);
  when('External Traffic Policy', spec.externalTrafficPolicy);
  when('Internal Traffic Policy', spec.internalTrafficPolicy);
  when('HealthCheck NodePort', spec.healthCheckNodePort);
  when('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(','));
}

function writePort(out: Description, port: ServicePort, slices: readonly EndpointSlice[]): void {
  const name = port.name || '<unset>';
  const protocol = port.protocol ?? '';
  out.line(0, 'Port:', name, `${port.port}/${protocol}`);
  out.field(0, 'TargetPort', `${port.targetPort ?? 0}/${protocol}`);
  if (port.nodePort) out.line(0, 'NodePort:', name, `${port.nodePort}/${protocol}`);
  out.field(0, 'Endpoints', endpointsText(slices, port.name ?? ''));
}

function ingressText({ ip, hostname, ipMode }: LoadBalancerIngress): string {
  if (!ip) return hostname ?? '';
  return ipMode === undefined ? ip : `${ip} (${ipMode})`;
}

/** The endpoint slices of a service. */
export function readSlices(
  context: DescribeContext,
  namespace: string | undefined,
  service: string,
): Promise<readonly EndpointSlice[]> {
  return readList(context, read.endpointSlices, { namespace, labelSelector: `${labelServiceName}=${service}` });
}

/** The ready addresses for the port with this name, at most three. Kubernetes: formatEndpointSlices. */
export function endpointsText(slices: readonly EndpointSlice[], portName: string): string {
  if (slices.length === 0) return '<none>';
  const named: string[] = [];
  let count = 0;
  let hasMore = false;
  for (const { ports, endpoints } of slices) {
    const places = ports?.length ? ports.filter(({ name = '' }) => name === portName) : [undefined];
    for (const place of places) {
      for (const { addresses, conditions } of endpoints ?? []) {
        // Like upstream, checks if the list is full before it checks if the endpoint is ready.
        if (named.length === addressesMax) hasMore = true;
        if (conditions?.ready === false) continue;
        const address = addresses[0] ?? '';
        if (!hasMore) named.push(place === undefined ? address : joinHostPort(address, place.port ?? 0));
        count++;
      }
    }
  }
  return hasMore ? `${named.join(',')} + ${count - addressesMax} more...` : named.join(',');
}
