import type { App, Workload } from './app.ts';
import type { Census } from './census.ts';
import type { PodItem, ServiceItem } from './graph-item.ts';
import type { Pod } from './pod-set.ts';
import { isOnRail, type RowShape } from './row-shape.ts';
import type { Endpoints } from './relations/endpoints.ts';
import { isHeadless } from './relations/read-links.ts';

/** Where one Service of an app sends requests now. */
export interface ServiceReach {
  readonly pods: readonly PodItem[];
  /** The workloads of these pods. Empty if the Service leaves out a ready pod of one of them. */
  readonly workloads: readonly Workload[];
}

/** Finds the pods and workloads that a Service sends requests to. It looks at each pod of the app. */
export function reachOfService(service: ServiceItem, { sets }: App, endpoints: Endpoints): ServiceReach {
  const members = sets.flatMap(({ workload, pods }) =>
    [...pods.cells.values()]
      .flatMap(({ slots }) => slots)
      .flatMap((pod) => (pod === undefined || pod.isDeleted ? [] : { workload, item: pod.item })),
  );
  const reached = members.filter(({ item }) => endpoints.sendsTo(service, item));
  const workloads = new Set(reached.map(({ workload }) => workload));
  const isWhole = members
    .filter(({ workload, item }) => workloads.has(workload) && item.state === 'ready')
    .every(({ item }) => endpoints.sendsTo(service, item));
  return { pods: reached.map(({ item }) => item), workloads: isWhole ? [...workloads] : [] };
}

/** The Services that share a row's request line: the one with the most ready pods, and those with the same pods. */
export function servicesOnRail({ services }: App, endpoints: Endpoints): ReadonlySet<ServiceItem> {
  if (services.length < 2) return new Set(services);
  const widest = services.reduce((best, each) =>
    endpoints.readyCount(each) > endpoints.readyCount(best) ? each : best,
  );
  // The EndpointSlices of equal Services change one after the other. That must not make the row flicker.
  return new Set(services.filter((each) => findsSamePods(each, widest) || endpoints.haveSamePods(each, widest)));
}

/** A named target port makes a difference, because a pod may lack it. */
function findsSamePods(a: ServiceItem, b: ServiceItem): boolean {
  const describe = ({ selector, address }: ServiceItem): string => {
    const namedPorts = address.ports.map(({ targetPort }) => targetPort).filter((port) => Number.isNaN(Number(port)));
    return `${selector?.text} ${selector?.takesUnready} ${namedPorts}`;
  };
  return a.selector !== undefined && describe(a) === describe(b);
}

/** True if a row's request line has a branch to this pod. */
export const isOnRailOf = ({ lines }: RowShape, { item, isDeleted }: Pod, { endpoints }: Census): boolean =>
  !isDeleted && lines.some((line) => isOnRail(line) && endpoints.sendsTo(line.service, item));

/** What lies between a Service and a pod. sends: it gets requests. lists: DNS names it. idle: it is only selected. */
export type PodLine = 'sends' | 'lists' | 'idle';

/** The line from a Service to one of its app's pods, if there is one. */
export function lineToPod(
  service: ServiceItem,
  pod: PodItem,
  { selections }: App,
  census: Census,
): PodLine | undefined {
  if (census.endpoints.sendsTo(service, pod)) return isHeadless(service.address) ? 'lists' : 'sends';
  const group = census.groupOf(pod);
  const isSelected = selections.some(({ from, pods }) => from.uid === service.uid && pods === group);
  return isSelected || census.endpoints.lists(service, pod) ? 'idle' : undefined;
}
