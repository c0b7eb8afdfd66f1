import { defineResource, statusSubresource } from '../define-resource.ts';
import { ipWarnings } from '../ip.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { specAndStatus, withSpec } from '../strategy-parts.ts';
import type { Ingress, IngressRule } from '../types.ts';
import {
  ingressClassAnnotation,
  validateIngressCreate,
  validateIngressStatusUpdate,
  validateIngressUpdate,
} from './ingress-validation.ts';

const hostCountMax = 3;

/** Kubernetes: pkg/registry/networking/ingress. */
export const ingresses = defineResource<Ingress>({
  group: 'networking.k8s.io',
  resource: 'ingresses',
  storagePrefix: '/registry/ingress',
  kind: 'Ingress',
  namespaced: true,
  shortNames: ['ing'],
  subresources: [statusSubresource('Ingress')],
  columns: [
    nameColumn,
    column(
      'Class',
      'string',
      'Class of the Ingress, which selects its controller.',
      ({ spec }) => spec.ingressClassName ?? '<none>',
    ),
    column('Hosts', 'string', 'Host names in the rules.', ({ spec }) => hostsText(spec.rules ?? [])),
    column('Address', 'string', 'Addresses of the load balancer.', addressText),
    column('Ports', 'string', 'Ports for HTTP and HTTPS.', ({ spec }) =>
      (spec.tls ?? []).length > 0 ? '80, 443' : '80',
    ),
    ageColumn,
  ],
  strategy: {
    defaults: withSpec,
    ...specAndStatus<Ingress>({ loadBalancer: {} }),
    validateCreate: validateIngressCreate,
    validateUpdate: validateIngressUpdate,
    validateStatusUpdate: validateIngressStatusUpdate,
    warnings(ingress, old) {
      if (
        old !== undefined ||
        ingress.spec.ingressClassName !== undefined ||
        ingress.metadata.annotations?.[ingressClassAnnotation] === undefined
      )
        return [];
      return [`annotation "${ingressClassAnnotation}" is deprecated, please use 'spec.ingressClassName' instead`];
    },
    statusWarnings(next) {
      const warnings: string[] = [];
      next.status?.loadBalancer?.ingress?.forEach(({ ip }, index) => {
        if (ip) ipWarnings(ip, `status.loadBalancer.ingress[${index}]`, warnings);
      });
      return warnings;
    },
  },
});

/** Kubernetes: printers, formatHosts. */
function hostsText(rules: readonly IngressRule[]): string {
  const hosts: string[] = [];
  let hasMore = false;
  for (const { host } of rules) {
    if (hosts.length === hostCountMax) hasMore = true;
    if (!hasMore && host) hosts.push(host);
  }
  if (hosts.length === 0) return '*';
  return hasMore ? `${hosts.join(',')} + ${rules.length - hostCountMax} more...` : hosts.join(',');
}

/** Kubernetes: printers, ingressLoadBalancerStatusStringer. */
function addressText({ status }: Ingress): string {
  const addresses = (status?.loadBalancer?.ingress ?? [])
    .map(({ ip, hostname }) => ip || hostname || '')
    .filter((text) => text !== '');
  return [...new Set(addresses)].sort().join(',');
}
