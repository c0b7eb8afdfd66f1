import { message } from '../../../base/index.ts';
import type { Service } from '../../api/index.ts';
import { quote } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';

/** A LoadBalancer Service to which MetalLB has given no address. */
export function noAddressReason(service: Service, view: HealthView): Reason | undefined {
  if (service.spec.type !== 'LoadBalancer' || service.status?.loadBalancer?.ingress?.length) return undefined;
  const said = view.warningsOf(service).find(({ reason }) => reason === 'AllocationFailed')?.message;
  if (said === undefined) return undefined;
  return {
    id: 'service-no-address',
    lesson: 'service-types/load-balancer',
    health: 'warning',
    object: refOf(service, 'Service'),
    sentence: message('MetalLB has no address for this Service.'),
    more: message('It needs an IPAddressPool with a free address. A requested address must be in such a pool.'),
    short: message('no external IP'),
    proof: quote(message('The controller says'), said),
    fixes: [],
  };
}
