import type { FlowItem, ServiceItem } from './graph-item.ts';

type Name = Pick<ServiceItem, 'namespace' | 'name'>;
const keyOf = ({ namespace = '', name }: Name): string => `${namespace}/${name}`;

/** Knows how many requests Services and pods get, as the network has counted them. */
export class Traffic {
  /** For each Service: how many requests it gets each second. */
  private readonly rates = new Map<string, number>();
  /** For each pod: how many requests Services have sent it. */
  private readonly requests = new Map<string, number>();
  /** The flows whose requests fail, by uid. */
  readonly failing = new Map<string, FlowItem>();

  clear(): void {
    for (const map of [this.rates, this.requests, this.failing]) map.clear();
  }

  /** How many requests a Service gets each second, as the network has counted them. */
  rateOf(service: Name): number {
    return this.rates.get(keyOf(service)) ?? 0;
  }

  /** How many requests Services have sent to a pod, as the network has counted them. */
  requestsTo(pod: Name): number {
    return this.requests.get(keyOf(pod)) ?? 0;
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
