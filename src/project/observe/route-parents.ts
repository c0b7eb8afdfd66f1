import type { Gateway, GatewayListener, HttpRoute, Service } from '../../kubernetes/api/index.ts';

/** A Gateway that a route names. */
interface ServedParent {
  /** The lab serves each Gateway with a Service of its own. Undefined until both exist. */
  readonly service: Service | undefined;
  /** Those that the route asks for. */
  readonly listeners: readonly GatewayListener[];
}

/** Finds each parent of an HTTPRoute. `objectsIn` may return the objects of other namespaces too. */
export function parentsOf(
  route: HttpRoute,
  objectsIn: (namespace: string | undefined) => { gateways: readonly Gateway[]; services: readonly Service[] },
): readonly ServedParent[] {
  return (route.spec?.parentRefs ?? []).map(({ name, namespace = route.metadata.namespace, sectionName, port }) => {
    const { gateways, services } = objectsIn(namespace);
    const gateway = gateways.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
    return {
      service: services.find(({ metadata }) =>
        metadata.ownerReferences?.some(({ uid }) => uid === gateway?.metadata.uid),
      ),
      listeners: (gateway?.spec?.listeners ?? []).filter(
        (each) => (sectionName ?? each.name) === each.name && (port ?? each.port) === each.port,
      ),
    };
  });
}
