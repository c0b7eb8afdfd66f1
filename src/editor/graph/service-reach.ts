import type { App, Workload } from './app.ts';
import type { PodItem, ServiceItem } from './graph-item.ts';
import type { Traffic } from './traffic.ts';

/** Where one Service of an app sends requests now. */
export interface ServiceReach {
  readonly pods: readonly PodItem[];
  /** The workloads of these pods. Empty if the Service leaves out a ready pod of one of them. */
  readonly workloads: readonly Workload[];
}

/** Finds the pods and workloads that a Service sends requests to. It looks at each pod of the app. */
export function reachOfService(service: ServiceItem, { sets }: App, traffic: Traffic): ServiceReach {
  const members = sets.flatMap(({ workload, pods }) =>
    [...pods.cells.values()]
      .flatMap(({ slots }) => slots)
      .flatMap((pod) => (pod === undefined || pod.isDeleted ? [] : { workload, item: pod.item })),
  );
  const reached = members.filter(({ item }) => traffic.sendsTo(service, item));
  const workloads = new Set(reached.map(({ workload }) => workload));
  const isWhole = members
    .filter(({ workload, item }) => workloads.has(workload) && item.state === 'ready')
    .every(({ item }) => traffic.sendsTo(service, item));
  return { pods: reached.map(({ item }) => item), workloads: isWhole ? [...workloads] : [] };
}

/** The Services that share a row's request line: the one with the most ready pods, and those with the same pods. */
export function servicesOnRail({ services }: App, traffic: Traffic): ReadonlySet<ServiceItem> {
  if (services.length < 2) return new Set(services);
  const widest = services.reduce((best, each) => (traffic.readyPods(each) > traffic.readyPods(best) ? each : best));
  // The EndpointSlices of equal selectors change one after the other. That must not make the row flicker.
  return new Set(services.filter((each) => haveSameSelector(each, widest) || traffic.haveSamePods(each, widest)));
}

function haveSameSelector({ selector: a }: ServiceItem, { selector: b }: ServiceItem): boolean {
  if (a === undefined || b === undefined) return false;
  return Object.keys({ ...a, ...b }).every((key) => a[key] === b[key]);
}
