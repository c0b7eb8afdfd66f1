import { formatDuration } from '../../formats/index.ts';
import { formatQuantity, formatTime, type Pod, type ResourceUsage } from '../../kubernetes/api/index.ts';
import { nameLabel, readSampleLine, readSeries } from '../../images/shared/index.ts';

/** The samples of a kubelet's /metrics/resource, by `METRIC/NAMESPACE/POD/CONTAINER`. */
interface Scrape {
  readonly timeMs: number;
  readonly samples: ReadonlyMap<string, number>;
}

/** Holds the last two scrapes of each node, because CPU usage is the difference between them. */
export class UsageStore {
  private readonly byNode = new Map<string, { readonly last: Scrape; readonly previous: Scrape | undefined }>();

  /** True if there is anything to serve. */
  get isReady(): boolean {
    return [...this.byNode.values()].some(({ previous }) => previous !== undefined);
  }

  /** Adds a scrape. Throws if the body is not in Prometheus' format. */
  add(node: string, timeMs: number, body: string): void {
    const samples = new Map<string, number>();
    for (const line of body.split('\n').filter((each) => /^(?:node|container)_/.test(each))) {
      const { series, value } = readSampleLine(line);
      const labels = readSeries(series);
      samples.set([nameLabel, 'namespace', 'pod', 'container'].map((name) => labels.get(name)).join('/'), value);
    }
    this.byNode.set(node, { last: { timeMs, samples }, previous: this.byNode.get(node)?.last });
  }

  /** Forgets all other nodes. */
  retain(nodes: ReadonlySet<string>): void {
    for (const node of this.byNode.keys()) if (!nodes.has(node)) this.byNode.delete(node);
  }

  /** The fields of a NodeMetrics. Undefined before the second scrape. */
  ofNode(node: string): object | undefined {
    const usage = this.usage(node, 'node', '//');
    return usage && { ...this.window(node), usage };
  }

  /** The fields of a PodMetrics. Undefined until a container has run through two scrapes. */
  ofPod({ metadata, spec }: Pod): object | undefined {
    const { nodeName = '', initContainers = [] } = spec;
    const containers = [...initContainers, ...spec.containers].flatMap(({ name }) => {
      const usage = this.usage(nodeName, 'container', `${metadata.namespace}/${metadata.name}/${name}`);
      return usage === undefined ? [] : { name, usage };
    });
    return containers.length === 0 ? undefined : { ...this.window(nodeName), containers };
  }

  private window(node: string): object | undefined {
    const { last, previous } = this.byNode.get(node) ?? {};
    if (last === undefined || previous === undefined) return undefined;
    return { timestamp: formatTime(last.timeMs), window: formatDuration(Math.round(last.timeMs - previous.timeMs)) };
  }

  private usage(node: string, kind: 'node' | 'container', path: string): ResourceUsage | undefined {
    const { last, previous } = this.byNode.get(node) ?? {};
    if (last === undefined || previous === undefined) return undefined;
    const read = ({ samples }: Scrape, metric: string): number =>
      samples.get(`${kind}_${metric}/${path}`) ?? Number.NaN;
    const cpuSeconds = read(last, 'cpu_usage_seconds_total') - read(previous, 'cpu_usage_seconds_total');
    const nanocores = Math.round((cpuSeconds * 1e12) / (last.timeMs - previous.timeMs));
    const bytes = Math.round(read(last, 'memory_working_set_bytes'));
    // A restart sets the counter back.
    if (!Number.isFinite(nanocores + bytes) || nanocores < 0) return undefined;
    return {
      cpu: formatQuantity({ nanos: BigInt(nanocores), format: 'DecimalSI' }),
      memory: formatQuantity({ nanos: BigInt(bytes) * 10n ** 9n, format: 'BinarySI' }),
    };
  }
}
