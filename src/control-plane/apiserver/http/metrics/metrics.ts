import {
  componentWriter,
  type Counter,
  CounterFamily,
  type Histogram,
  HistogramFamily,
  labelText,
  type MetricsWriter,
} from '../../../../base/index.ts';
import type { ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { Auditor } from '../../audit/index.ts';
import { qualifiedResource } from '../../errors.ts';
import type { ApiServer, ObjectCount } from '../../server.ts';
import { PeakGauge } from './peak-gauge.ts';
import { writeProcessMetrics } from './process-metrics.ts';
import type { RequestLabels } from './request-labels.ts';

/** The API server's counters, in Prometheus' text format. */
export interface Metrics {
  requestEnded(labels: RequestLabels, code: number, durationMs: number, bytes: number): void;
  /** Call this when a watch, log or stream starts. Call the result once when it ends. */
  longRunningStarted(labels: RequestLabels): (code: number, durationMs: number) => void;
  inFlight(isMutating: boolean, change: 1 | -1): void;
  inQueue(isMutating: boolean, change: 1 | -1): void;
  /** Counts a request that was refused because there are too many. */
  dropped(labels: RequestLabels): void;
  timedOut(labels: RequestLabels): void;
  /** Returns a function that counts events of a resource. Keep it as long as the watch runs. */
  watchEvents(definition: ResourceDefinition): (events: number, bytes: number) => void;
  text(gitVersion: string): string;
}

/** The upper bounds in seconds. Kubernetes: apiserver/pkg/endpoints/metrics, requestLatencies. */
const durationBounds = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
];
const sliBounds = durationBounds.slice(2);
/** In bytes. */
const sizeBounds = [1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];
const eventSizeBounds = [1024, 2048, 4096, 8192, 16_384, 32_768, 65_536, 131_072];

/** The counters for one kind of request. */
interface Route {
  readonly codes: Map<number, Counter>;
  readonly labels: Readonly<Record<string, string>>;
  readonly withDryRun: Readonly<Record<string, string>>;
  readonly duration: Histogram;
  readonly sli: Histogram | undefined;
  readonly size: Histogram | undefined;
}

/** Makes the counters. All start at zero. */
export function createMetrics(
  clock: Clock,
  apiServer: Pick<ApiServer, 'flowControl' | 'objectCounts'>,
  auditor: Auditor | undefined,
): Metrics {
  const startedAtMs = clock.nowMs();
  const totals = new CounterFamily('apiserver_request_total', 'Requests by verb, resource and HTTP response code.');
  const durations = new HistogramFamily(
    'apiserver_request_duration_seconds',
    'Response latency in seconds for each verb and resource.',
    durationBounds,
  );
  const slis = new HistogramFamily(
    'apiserver_request_sli_duration_seconds',
    'Response latency in seconds, without dry runs.',
    sliBounds,
  );
  const sizes = new HistogramFamily('apiserver_response_sizes', 'Bytes of the answers to reads.', sizeBounds);
  const terminations = new CounterFamily(
    'apiserver_request_terminations_total',
    'Requests that the server ended to protect itself.',
  );
  const events = new CounterFamily('apiserver_watch_events_total', 'Events that watches were sent.');
  const eventSizes = new HistogramFamily(
    'apiserver_watch_events_sizes',
    'Average size of the events that were sent together, in bytes.',
    eventSizeBounds,
  );
  const deprecated = new Set<string>();
  const longRunning = new Map<string, number>();
  const executing = { mutating: new PeakGauge(clock), readOnly: new PeakGauge(clock) };
  const queued = { mutating: new PeakGauge(clock), readOnly: new PeakGauge(clock) };
  const routes = new WeakMap<RequestLabels, Route>();

  const routeOf = (labels: RequestLabels): Route => {
    let route = routes.get(labels);
    if (route === undefined) {
      const { verb, group, version, resource, subresource, scope, component, dryRun } = labels;
      const base = { verb, group, version, resource, subresource, scope, component };
      const withDryRun = { ...base, dry_run: dryRun };
      routes.set(
        labels,
        (route = {
          codes: new Map(),
          labels: base,
          withDryRun,
          duration: durations.with(withDryRun),
          sli: dryRun === '' ? slis.with(base) : undefined,
          size: verb === 'GET' || verb === 'LIST' ? sizes.with(base) : undefined,
        }),
      );
      if (labels.deprecated === true)
        deprecated.add(labelText({ group, version, resource, subresource, removed_release: '' }));
    }
    return route;
  };
  const count = (route: Route, code: number, durationMs: number) => {
    let counter = route.codes.get(code);
    if (counter === undefined)
      route.codes.set(code, (counter = totals.with({ ...route.withDryRun, code: String(code) })));
    counter.value++;
    route.duration.observe(durationMs / 1000);
    route.sli?.observe(durationMs / 1000);
  };
  const terminated = (labels: RequestLabels, code: string) =>
    void terminations.with({ ...routeOf(labels).labels, component: 'apiserver', code }).value++;

  return {
    requestEnded(labels, code, durationMs, bytes) {
      const route = routeOf(labels);
      count(route, code, durationMs);
      route.size?.observe(bytes);
    },
    longRunningStarted(labels) {
      const route = routeOf(labels);
      const key = labelText(route.labels);
      longRunning.set(key, (longRunning.get(key) ?? 0) + 1);
      return (code, durationMs) => {
        longRunning.set(key, (longRunning.get(key) ?? 1) - 1);
        count(route, code, durationMs);
      };
    },
    inFlight: (isMutating, change) => (isMutating ? executing.mutating : executing.readOnly).add(change),
    inQueue: (isMutating, change) => (isMutating ? queued.mutating : queued.readOnly).add(change),
    dropped: (labels) => terminated(labels, '429'),
    timedOut: (labels) => terminated(labels, '504'),
    watchEvents({ group, version, resource }) {
      const labels = { group, version, resource };
      let counter: Counter | undefined;
      let size: Histogram | undefined;
      return (number, bytes) => {
        (counter ??= events.with(labels)).value += number;
        (size ??= eventSizes.with(labels)).observe(bytes / number);
      };
    },
    text(gitVersion) {
      const writer = componentWriter(gitVersion);
      for (const family of [totals, durations, slis, sizes, terminations, events, eventSizes]) family.write(writer);
      writePeaks(writer, 'inflight', 'were served', executing);
      writePeaks(writer, 'inqueue', 'waited', queued);
      const open = [...longRunning].map(([labels, value]) => ({ labels, value }));
      writer.family('apiserver_longrunning_requests', 'gauge', 'Watches, logs and streams that are open now.', open);
      const asked = [...deprecated].map((labels) => ({ labels, value: 1 }));
      writer.family('apiserver_requested_deprecated_apis', 'gauge', 'Deprecated resources that were requested.', asked);
      writeObjectCounts(writer, apiServer.objectCounts?.() ?? []);
      apiServer.flowControl?.write(writer);
      auditor?.write(writer);
      writeProcessMetrics(writer, startedAtMs);
      return writer.text();
    },
  };
}

function writePeaks(writer: MetricsWriter, state: string, what: string, gauges: Record<string, PeakGauge>): void {
  writer.family(
    `apiserver_current_${state}_requests`,
    'gauge',
    `The most requests that ${what} at a time in the last second.`,
    Object.entries(gauges).map(([kind, gauge]) => ({ labels: labelText({ request_kind: kind }), value: gauge.peak() })),
  );
}

function writeObjectCounts(writer: MetricsWriter, counts: readonly ObjectCount[]): void {
  const write = (name: string, labelsOf: (count: ObjectCount) => Record<string, string>) => {
    const samples = counts.map((each) => ({ labels: labelText(labelsOf(each)), value: each.count }));
    writer.family(name, 'gauge', 'Objects that are stored, by resource.', samples);
  };
  write('apiserver_resource_objects', ({ group, resource }) => ({ group, resource }));
  write('apiserver_storage_objects', (count) => ({ resource: qualifiedResource(count) }));
}
