export { ingresses } from './ingress.ts';
export { ingressClasses } from './ingress-class.ts';
export { ipAddresses } from './ip-address.ts';
export { networkPolicies } from './network-policy.ts';
export * from './policy-verdict.ts';
export { serviceCidrs } from './service-cidr.ts';
export * from './served-class.ts';
