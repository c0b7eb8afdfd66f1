import { declareCauses } from './cause.ts';

/** Ingresses, Gateways and their controllers. */
export const ingressCauses = declareCauses({
  'add-on-down': {
    lesson: 'service-types/load-balancer',
    lessonByKind: { Ingress: 'ingress/one-entrance' },
    class: 'cause',
  },
  'gateway-listener': { lesson: 'gateway-api/consent', class: 'cause', blames: ['listener'] },
  'gateway-no-route': { lesson: 'gateway-api/consent', class: 'cause' },
  'gateway-unserved': { lesson: 'gateway-api/class', class: 'cause', blames: ['gatewayClass'] },
  'ingress-body-size': { lesson: 'ingress/status-codes', class: 'cause' },
  'ingress-certificate': { lesson: 'ingress/tls', class: 'cause', blames: ['tlsSecret'], isSideNote: true },
  'ingress-class': { lesson: 'ingress/host', class: 'cause', blames: ['ingressClass'] },
  'ingress-conflict': { lesson: 'ingress/path', class: 'cause', mayBeAboutOtherPath: true },
  'ingress-detour': { lesson: 'ingress/path', class: 'cause' },
  'ingress-ignored': { lesson: 'ingress/status-codes', class: 'cause', mayBeAboutOtherPath: true },
  'ingress-no-host': { lesson: 'ingress/status-codes', class: 'cause' },
  'ingress-no-paths': { lesson: 'ingress/host', class: 'cause' },
  'ingress-no-rule': { lesson: 'ingress/status-codes', class: 'cause' },
  'ingress-other-rule': { lesson: 'ingress/status-codes', class: 'cause' },
  'ingress-pattern': { lesson: 'ingress/status-codes', class: 'cause', mayBeAboutOtherPath: true },
  'ingress-port': { lesson: 'ingress/port', class: 'cause', isDeadEnd: true },
  'ingress-prefix': { lesson: 'ingress/status-codes', class: 'cause', explains: ['client-error'] },
  'ingress-response': { lesson: 'ingress/status-codes', class: 'cause', explains: ['client-error'] },
  'ingress-rewrite': { lesson: 'ingress/status-codes', class: 'cause', explains: ['client-error'] },
  'ingress-secret': { lesson: 'ingress/tls', class: 'cause', blames: ['tlsSecret'] },
  'ingress-service': { lesson: 'ingress/status-codes', class: 'cause', isDeadEnd: true },
  'ingress-tls-host': { lesson: 'ingress/tls', class: 'cause' },
  'route-backend': { lesson: 'gateway-api/consent', class: 'cause', blames: ['backendRef'], isDeadEnd: true },
  'route-unattached': { lesson: 'gateway-api/consent', class: 'cause', blames: ['parentRef'] },
});
