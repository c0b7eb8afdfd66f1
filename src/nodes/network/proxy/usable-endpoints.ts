import type { ServiceView } from '../dns/cluster-zone.ts';
import { endpointIsReady, type ProxiedPort, type RuleEndpoint } from './service-ports.ts';

/** The endpoints of a port that one node uses. */
export interface UsableEndpoints {
  /** For the traffic policy Cluster. */
  readonly cluster: readonly RuleEndpoint[];
  /** For the traffic policy Local. */
  readonly local: readonly RuleEndpoint[];
  /** One of the two: for the cluster IP, and for the other addresses. */
  readonly internal: readonly RuleEndpoint[];
  readonly external: readonly RuleEndpoint[];
}

/**
 * Chooses the ready endpoints, or if none is ready, those that still serve while they terminate.
 * Kubernetes: pkg/proxy, CategorizeEndpoints.
 */
export function usableEndpoints(port: ProxiedPort, nodeName: string, zone: string | undefined): UsableEndpoints {
  const ready = port.endpoints.filter(({ isReady }) => isReady);
  const cluster = ready.length > 0 ? nearest(ready, nodeName, zone) : port.endpoints;
  const own = port.endpoints.filter((endpoint) => endpoint.nodeName === nodeName);
  const local = own.some(({ isReady }) => isReady) ? own.filter(({ isReady }) => isReady) : own;
  return {
    cluster,
    local,
    internal: port.isInternalLocal ? local : cluster,
    external: port.isExternalLocal ? local : cluster,
  };
}

/** The uids of the pods to which some Service leads, by its rules or, if it is headless, by its name. */
export function routedPods(view: ServiceView): ReadonlySet<string | undefined> {
  const routed = [...view.services()].flatMap(({ metadata, spec }) => {
    const all = view.slices(metadata.namespace ?? '', metadata.name).flatMap(({ endpoints }) => endpoints ?? []);
    const ready = all.filter(endpointIsReady);
    if (ready.length > 0 || spec.clusterIP === 'None') return ready;
    return all.filter(({ conditions }) => conditions?.serving !== false && conditions?.terminating === true);
  });
  return new Set(routed.map(({ targetRef }) => targetRef?.uid));
}

/** Hints count only if every ready endpoint has them, and if one of them names this node or its zone. */
function nearest(ready: readonly RuleEndpoint[], nodeName: string, zone: string | undefined): readonly RuleEndpoint[] {
  const hinted = (field: 'forNodes' | 'forZones', name: string | undefined) => {
    if (!ready.every(({ hints }) => hints?.[field]?.length)) return undefined;
    const near = ready.filter(({ hints }) => hints?.[field]?.some((hint) => hint.name === name));
    return near.length > 0 ? near : undefined;
  };
  return hinted('forNodes', nodeName) ?? hinted('forZones', zone) ?? ready;
}
