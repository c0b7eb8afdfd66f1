import type {
  Ingress,
  IngressBackend,
  IngressClass,
  IngressServiceBackend,
  Service,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { type DescribeContext, read, readObject } from './context.ts';
import type { Description } from './description-writer.ts';
import { labelLines, writeAnnotations, writeNameAndLabels } from './metadata.ts';
import { endpointsText, readSlices } from './service.ts';

/** Kubernetes: describeIngressV1. */
export async function describeIngress(out: Description, ingress: Ingress, context: DescribeContext): Promise<void> {
  const { metadata, spec = {}, status } = ingress;
  const backendOf = (backend: IngressBackend) => backendText(context, metadata.namespace, backend);
  const defaultBackend = spec.defaultBackend ? await backendOf(spec.defaultBackend) : '<default>';
  out.field(0, 'Name', metadata.name);
  out.list(0, 'Labels', labelLines(metadata.labels));
  out.field(0, 'Namespace', metadata.namespace);
  const addresses = status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip || hostname || '') ?? [];
  out.field(0, 'Address', [...new Set(addresses)].filter(Boolean).sort().join(','));
  out.field(0, 'Ingress Class', spec.ingressClassName ?? '<none>');
  out.field(0, 'Default backend', defaultBackend);
  if (spec.tls?.length) out.line(0, 'TLS:');
  for (const { secretName, hosts = [] } of spec.tls ?? [])
    out.line(1, `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`);
  out.line(0, 'Rules:');
  out.table(1, ['Host', 'Path', 'Backends'], []);
  const rules = (spec.rules ?? []).filter(({ http }) => http);
  for (const { host, http } of rules) {
    out.line(1, host || '*', '');
    for (const { path = '', backend } of http?.paths ?? []) out.line(2, '', `${path} `, await backendOf(backend));
  }
  if (rules.length === 0) out.line(1, '*', '*', defaultBackend);
  writeAnnotations(out, 'Annotations', metadata.annotations);
}

/** A backend: a service with its addresses, or another resource. Kubernetes: describeBackendV1. */
async function backendText(
  context: DescribeContext,
  namespace: string | undefined,
  { service, resource }: IngressBackend,
): Promise<string> {
  if (service) {
    const addresses = await serviceAddresses(context, namespace, service).catch(
      (error: unknown) => `<error: ${messageOf(error)}>`,
    );
    return `${service.name}:${service.port?.number || (service.port?.name ?? '')} (${addresses})`;
  }
  if (!resource) return '';
  return `APIGroup: ${resource.apiGroup ?? '<none>'}, Kind: ${resource.kind}, Name: ${resource.name}`;
}

async function serviceAddresses(
  context: DescribeContext,
  namespace: string | undefined,
  { name, port }: IngressServiceBackend,
): Promise<string> {
  const slices = await readSlices(context, namespace, name);
  const service = await readObject<Service>(context, read.services, name, namespace);
  const target = service.spec?.ports?.findLast((each) =>
    port?.number ? each.port === port.number : port?.name && each.name === port.name,
  );
  return endpointsText(slices, target?.name ?? '');
}

/** Kubernetes: describeIngressClassV1. */
export function describeIngressClass(out: Description, { metadata, spec }: IngressClass): void {
  writeNameAndLabels(out, metadata);
  out.field(0, 'Controller', spec?.controller);
  if (!spec?.parameters) return;
  out.line(0, 'Parameters:');
  if (spec.parameters.apiGroup !== undefined) out.field(1, 'APIGroup', spec.parameters.apiGroup);
  out.field(1, 'Kind', spec.parameters.kind);
  out.field(1, 'Name', spec.parameters.name);
}
