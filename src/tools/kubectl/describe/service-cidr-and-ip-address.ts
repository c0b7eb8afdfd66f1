import type { IPAddress, ServiceCIDR } from '../../../kubernetes/api/index.ts';
import { writeTimedConditions } from './conditions.ts';
import type { Description } from './description-writer.ts';
import { writeNameAndLabels } from './metadata.ts';

/** Kubernetes: describeServiceCIDRV1. */
export function describeServiceCidr(out: Description, { metadata, spec, status }: ServiceCIDR): void {
  writeNameAndLabels(out, metadata);
  out.field(0, 'CIDRs', spec?.cidrs?.join(', '));
  if (status?.conditions?.length) out.line(0, 'Status:');
  writeTimedConditions(out, status?.conditions);
}

/** Kubernetes: describeIPAddressV1. */
export function describeIpAddress(out: Description, { metadata, spec }: IPAddress): void {
  writeNameAndLabels(out, metadata);
  if (!spec?.parentRef) return;
  out.line(0, 'Parent Reference:');
  out.field(1, 'Group', spec.parentRef.group);
  out.field(1, 'Resource', spec.parentRef.resource);
  out.field(1, 'Namespace', spec.parentRef.namespace);
  out.field(1, 'Name', spec.parentRef.name);
}
