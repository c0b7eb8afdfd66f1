import type { FlowItem, PodItem, ServiceItem, SliceItem } from './graph-item.ts';

type Name = Pick<ServiceItem, 'namespace' | 'name'>;
const keyOf = ({ namespace = '', name }: Name): string => `${namespace}/${name}`;

/** Knows which pods get requests from Services, and how many. A change costs as many steps as it has pods. */
export class Traffic {
  /** For each pod: how many EndpointSlices send it requests. */
  private readonly taps = new Map<string, number>();
  /** For each Service: how many pods it sends requests to, which ones, and how often that has changed. */
  private readonly behind = new Map<string, { ready: number; readonly taps: Map<string, number>; version: number }>();
  /** For each Service: how many requests it gets each second. */
  private readonly rates = new Map<string, number>();
  /** For each pod: how many requests Services have sent it. */
  private readonly requests = new Map<string, number>();
  /** The flows whose requests fail, by uid. */
  readonly failing = new Map<string, FlowItem>();

  clear(): void {
    for (const map of [this.taps, this.behind, this.rates, this.requests, this.failing]) map.clear();
  }

  /** True if a Service sends requests to the pod now. */
  isServed(pod: PodItem): boolean {
    return (this.taps.get(keyOf(pod)) ?? 0) > 0;
  }

  /** True if this Service sends requests to the pod now. */
  sendsTo(service: Name, pod: Name): boolean {
    return this.behind.get(keyOf(service))?.taps.has(keyOf(pod)) === true;
  }

  /** True if two Services send requests to the same pods now. */
  haveSamePods(a: Name, b: Name): boolean {
    const [first, second] = [a, b].map((service) => this.behind.get(keyOf(service))?.taps);
    if (first === second) return true;
    return (first?.size ?? 0) === (second?.size ?? 0) && [...(first?.keys() ?? [])].every((pod) => second?.has(pod));
  }

  /** How many pods a Service sends requests to now. */
  readyPods(service: Name): number {
    return this.behind.get(keyOf(service))?.ready ?? 0;
  }

  /** Grows with each change of the pods that a Service sends requests to. */
  versionOf(service: Name): number {
    return this.behind.get(keyOf(service))?.version ?? 0;
  }

  /** How many requests a Service gets each second, as the network has counted them. */
  rateOf(service: Name): number {
    return this.rates.get(keyOf(service)) ?? 0;
  }

  /** How many requests Services have sent to a pod, as the network has counted them. */
  requestsTo(pod: Name): number {
    return this.requests.get(keyOf(pod)) ?? 0;
  }

  /** Replaces an EndpointSlice by its newer version. undefined: there is none. */
  putSlice(before: SliceItem | undefined, after: SliceItem | undefined): void {
    for (const [slice, by] of [
      [before, -1],
      [after, 1],
    ] as const) {
      if (slice === undefined) continue;
      const { namespace = '', service, endpoints } = slice;
      const key = `${namespace}/${service}`;
      let behind = this.behind.get(key);
      if (behind === undefined) this.behind.set(key, (behind = { ready: 0, taps: new Map(), version: 0 }));
      behind.version++;
      for (const [pod, isReady] of endpoints) {
        if (!isReady) continue;
        behind.ready += by;
        const tap = `${namespace}/${pod}`;
        for (const taps of [this.taps, behind.taps]) {
          const count = (taps.get(tap) ?? 0) + by;
          if (count === 0) taps.delete(tap);
          else taps.set(tap, count);
        }
      }
    }
  }

  /** Replaces a TrafficFlow by its newer version. */
  putFlow(before: FlowItem | undefined, after: FlowItem | undefined): void {
    for (const [flow, by] of [
      [before, -1],
      [after, 1],
    ] as const) {
      if (flow === undefined) continue;
      const { uid, service, pod, count, perSecond, failure } = flow;
      this.rates.set(service, Math.max(0, (this.rates.get(service) ?? 0) + by * perSecond));
      if (by === 1 && failure !== undefined) this.failing.set(uid, flow);
      else this.failing.delete(uid);
      if (service === '') continue;
      const requests = (this.requests.get(pod) ?? 0) + by * count;
      if (requests === 0) this.requests.delete(pod);
      else this.requests.set(pod, requests);
    }
  }
}
