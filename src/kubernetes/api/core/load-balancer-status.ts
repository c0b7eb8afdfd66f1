import { absent, allOf, must, oneOf, present, validateDnsSubdomain } from '../field-checks.ts';
import { type FieldError, forbidden } from '../field-error.ts';
import { parseIp, validateIp } from '../ip.ts';
import type { LoadBalancerIngress, LoadBalancerStatus, Service } from '../types.ts';
import { mapShared } from '../with-fields.ts';

const ipModes = ['Proxy', 'VIP'];

/** Fills in the default ipMode VIP of load balancer addresses. Kubernetes: SetDefaults_Service. */
export function defaultIpModes(service: Service): Service {
  const ingress = service.status?.loadBalancer?.ingress;
  if (service.spec?.type !== 'LoadBalancer' || !Array.isArray(ingress)) return service;
  const points = mapShared(ingress, (point: LoadBalancerIngress) =>
    point?.ip && point.ipMode === undefined ? { ...point, ipMode: 'VIP' } : point,
  );
  return points === ingress
    ? service
    : { ...service, status: { ...service.status, loadBalancer: { ...service.status?.loadBalancer, ingress: points } } };
}

/** Accepts addresses of the old object even if they are not canonical. Kubernetes: ValidateLoadBalancerStatus. */
export function validateLoadBalancerStatus(
  next: LoadBalancerStatus | undefined,
  old: LoadBalancerStatus | undefined,
  service: Service,
  errors: FieldError[],
): void {
  const ingress = next?.ingress ?? [];
  const path = 'status.loadBalancer.ingress';
  if (service.spec.type !== 'LoadBalancer' && ingress.length > 0) {
    errors.push(forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'"));
    return;
  }
  const known = old?.ingress?.flatMap(({ ip }) => ip || []);
  ingress.forEach(({ ip, ipMode, hostname }, index) => {
    const at = `${path}[${index}]`;
    if (ip) validateIp(ip, `${at}.ip`, errors, known);
    const validateMode = ip
      ? present(oneOf(ipModes), 'must be specified when `ip` is set')
      : absent('may not be specified when `ip` is not set');
    validateMode(ipMode, `${at}.ipMode`, errors);
    if (hostname) validateBalancerHostname(hostname, `${at}.hostname`, errors);
  });
}

export const validateNotAnAddress = must(
  (name: string) => parseIp(name) === undefined,
  'must be a DNS name, not an IP address',
);
export const validateBalancerHostname = allOf<string>(validateDnsSubdomain, validateNotAnAddress);
