// The fields of the Gateway API that the lab reads.
import type { Condition, KubernetesObject, LabelSelector, ResourceRef } from '../../../kubernetes/api/index.ts';
import type { NewCondition } from '../shared/conditions.ts';

export interface GatewayClass extends KubernetesObject {
  readonly spec?: { readonly controllerName?: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface Gateway extends KubernetesObject {
  readonly spec?: { readonly gatewayClassName?: string; readonly listeners?: readonly GatewayListener[] };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly listeners?: readonly { readonly name: string; readonly conditions?: readonly Condition[] }[];
  };
}

export interface GatewayListener {
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  readonly hostname?: string;
  readonly tls?: { readonly certificateRefs?: readonly Reference[] };
  readonly allowedRoutes?: { readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector } };
}

export interface Reference {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
  readonly port?: number;
}

export interface HttpRoute extends KubernetesObject {
  readonly spec?: {
    readonly parentRefs?: readonly ParentRef[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly HttpRule[];
  };
  readonly status?: { readonly parents?: readonly RouteParent[] };
}

export interface ParentRef extends Reference {
  readonly sectionName?: string;
}

export interface RouteParent {
  readonly parentRef: ParentRef;
  readonly controllerName: string;
  readonly conditions?: readonly Condition[];
}

export interface HttpRule {
  readonly matches?: readonly HttpMatch[];
  readonly filters?: readonly HttpFilter[];
  readonly backendRefs?: readonly (Reference & { readonly weight?: number; readonly filters?: readonly unknown[] })[];
}

interface NamedValue {
  readonly name: string;
  readonly value: string;
  readonly type?: string;
}

export interface HttpMatch {
  readonly path?: { readonly type?: string; readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly NamedValue[];
  readonly queryParams?: readonly NamedValue[];
}

export interface HttpFilter {
  readonly type: string;
  readonly requestHeaderModifier?: HeaderChanges;
  readonly responseHeaderModifier?: HeaderChanges;
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathChange };
  readonly requestRedirect?: {
    readonly scheme?: string;
    readonly hostname?: string;
    readonly port?: number;
    readonly path?: PathChange;
    readonly statusCode?: number;
  };
}

export interface HeaderChanges {
  readonly set?: readonly NamedValue[];
  readonly add?: readonly NamedValue[];
  readonly remove?: readonly string[];
}

export interface PathChange {
  readonly type: string;
  readonly replaceFullPath?: string;
  readonly replacePrefixMatch?: string;
}

export interface ReferenceGrant extends KubernetesObject {
  readonly spec?: {
    readonly from?: readonly { readonly kind: string; readonly namespace: string }[];
    readonly to?: readonly { readonly kind: string; readonly name?: string }[];
  };
}

/** Why a condition is false. */
export type Refusal = readonly [reason: string, message: string];

/** The API group. */
export const gatewayGroup = 'gateway.networking.k8s.io';
/** What a GatewayClass names if the lab shall serve it. */
export const controllerName = 'lab.drydock.dev/gateway';
/** The GatewayClass that comes with the lab's definitions. */
export const ownGatewayClass = 'nginx';

function resource<T extends KubernetesObject>(kind: string, plural: string, version = 'v1'): ResourceRef<T> {
  return { group: gatewayGroup, version, resource: plural, kind, namespaced: kind !== 'GatewayClass' };
}

/** The resources, in the versions that all releases since 1.0 serve. */
export const gatewayResources = {
  classes: resource<GatewayClass>('GatewayClass', 'gatewayclasses'),
  gateways: resource<Gateway>('Gateway', 'gateways'),
  routes: resource<HttpRoute>('HTTPRoute', 'httproutes'),
  grants: resource<ReferenceGrant>('ReferenceGrant', 'referencegrants', 'v1beta1'),
} as const;

/** A condition of the Gateway API. It is true if there is no refusal, and then its reason is its type. */
export function gatewayCondition({ metadata }: KubernetesObject, type: string, refusal?: Refusal): NewCondition {
  const [reason, message] = refusal ?? [type, ''];
  const status = refusal === undefined ? 'True' : 'False';
  return { type, status, reason, message, observedGeneration: metadata.generation ?? 0 };
}
