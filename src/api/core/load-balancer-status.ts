import { validateDnsSubdomain } from '../field-checks.ts';
import type { LoadBalancerIngress, LoadBalancerStatus, Service } from '../types.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../field-error.ts';
import { parseIp, validateIp } from './ip.ts';
import { mapShared } from './strategy-parts.ts';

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
    if (ipMode === undefined) {
      if (ip) errors.push(required(`${at}.ipMode`, 'must be specified when `ip` is set'));
    } else if (!ip) errors.push(forbidden(`${at}.ipMode`, 'may not be specified when `ip` is not set'));
    else if (!ipModes.includes(ipMode)) errors.push(notSupported(`${at}.ipMode`, ipMode, ipModes));
    if (!hostname) return;
    validateDnsSubdomain(hostname, `${at}.hostname`, errors);
    if (parseIp(hostname) !== undefined)
      errors.push(invalid(`${at}.hostname`, hostname, 'must be a DNS name, not an IP address'));
  });
}
