import type { Endpoint, Endpoints, EndpointSlice } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { orNone } from './go-values.ts';
import { writeHead } from './metadata.ts';

const portHeads = ['Name', 'Port', 'Protocol'];

/** Kubernetes: describeEndpoints. */
export function describeEndpoints(out: Description, endpoints: Endpoints): void {
  writeHead(out, endpoints);
  out.line(0, 'Subsets:');
  for (const { addresses, notReadyAddresses, ports } of endpoints.subsets ?? []) {
    out.field(1, 'Addresses', orNone(addresses?.map(({ ip }) => ip).join(',')));
    out.field(1, 'NotReadyAddresses', orNone(notReadyAddresses?.map(({ ip }) => ip).join(',')));
    if (ports?.length) {
      out.line(1, 'Ports:');
      out.table(
        2,
        portHeads,
        ports.map(({ name, port, protocol }) => [name || '<unset>', port, protocol]),
      );
    }
    out.line(0, '');
  }
}

/** Kubernetes: describeEndpointSliceV1. */
export function describeEndpointSlice(out: Description, slice: EndpointSlice): void {
  writeHead(out, slice);
  out.field(0, 'AddressType', slice.addressType);
  if (slice.ports?.length) {
    const rows = slice.ports.map(({ name, port, protocol }) => [name || '<unset>', port ?? '<unset>', protocol]);
    out.line(0, 'Ports:');
    out.table(1, portHeads, rows);
  } else out.line(0, 'Ports: <unset>');
  if (!slice.endpoints?.length) return out.line(0, 'Endpoints: <none>');
  out.line(0, 'Endpoints:');
  for (const endpoint of slice.endpoints) writeEndpoint(out, endpoint);
}

function writeEndpoint(out: Description, endpoint: Endpoint): void {
  const { addresses, conditions, hostname, targetRef, nodeName, zone } = endpoint;
  out.field(1, '- Addresses', orNone(addresses?.join(', ')));
  out.line(2, 'Conditions:');
  out.field(3, 'Ready', conditions?.ready ?? '<unset>');
  out.field(2, 'Hostname', hostname ?? '<unset>');
  if (targetRef) out.field(2, 'TargetRef', `${targetRef.kind}/${targetRef.name}`);
  out.field(2, 'NodeName', nodeName ?? '<unset>');
  out.field(2, 'Zone', zone ?? '<unset>');
}
