import { metricsResponse, textResponse } from '../api/index.ts';
import { inClusterAccess, watchCluster } from '../discovery/cluster-watch.ts';
import type { Host } from '../program/host.ts';
import type { Log } from '../program/log.ts';
import { defineServer } from '../program/run-program.ts';
import { clusterStates } from './kube-state-cluster.ts';
import { podStates } from './kube-state-pods.ts';
import type { States } from './kube-state-shared.ts';
import { workloadStates } from './kube-state-workloads.ts';

const notice = "This is the lab's own kube-state-metrics. It has the main metrics of pods, nodes and workloads";
const known = new Map([podStates, ...workloadStates, ...clusterStates].map((states) => [states.plural, states]));
/** Quotas are watched only on request, because the roles of stacks that are installed already do not allow it. */
const defaultResources = [...known.keys()].filter((name) => name !== 'resourcequotas').sort();
const namespacesMax = 20;

/** The image kube-state-metrics: turns objects into metrics. */
export const kubeStateMetrics = defineServer({
  name: 'kube-state-metrics',
  summary: 'Serve metrics of pods, nodes and workloads',
  notice,
  flags: {
    defaults: {
      port: '8080',
      'telemetry-port': '8081',
      host: '',
      'telemetry-host': '',
      resources: defaultResources.join(','),
      namespaces: '',
      'metric-labels-allowlist': '',
    },
    withoutEffect:
      /^(v|metric-(annotations-allowlist|allowlist|denylist|opt-in-list)|enable-gzip-encoding|use-apiserver-cache|auto-gomemlimit.*)$/,
  },
  start,
});

function start(host: Host, flags: Readonly<Record<string, string>>, log: Log): undefined {
  const listOf = (name: string) => [...new Set(flags[name]?.split(','))].filter((word) => word !== '');
  const access = inClusterAccess(host);
  const missing = listOf('resources').filter((name) => !known.has(name));
  if (missing.length > 0) log('warn', 'The lab has no metrics of these resources', { resources: missing.join(',') });
  const namespaces = listOf('namespaces');
  if (namespaces.length > namespacesMax)
    throw new Error(`the lab's kube-state-metrics watches at most ${namespacesMax} namespaces, or all`);
  const allowed = new Map(
    [...(flags['metric-labels-allowlist'] ?? '').slice(0, 4096).matchAll(/([a-z*]+)=\[([^\]]*)\]/g)].map(
      ([, plural, keys = '']) => [plural, keys.split(',')],
    ),
  );
  const onError = (err: string) => log('error', 'Failed to watch', { err });
  const watch = ({ type, isClusterWide }: States) =>
    (isClusterWide || namespaces.length === 0 ? [''] : namespaces).map((namespace) =>
      watchCluster(host, access, { type, namespace }, { onError }),
    );
  const sources = listOf('resources')
    .flatMap((name) => known.get(name) ?? [])
    .map((states) => ({ states, watches: watch(states) }));
  function* parts(): Iterable<string> {
    for (const { states, watches } of sources) {
      const objects = watches.flatMap(({ objects }) => [...objects.values()]);
      yield* states.parts(objects, allowed.get(states.plural) ?? allowed.get('*') ?? []);
    }
  }
  const other = (path: string) =>
    textResponse(/^\/(healthz|livez|readyz)$/.test(path) ? 'OK' : `${notice}. See /metrics\n`);
  const address = `${flags['host']}:${flags['port']}`;
  const own = `${flags['telemetry-host']}:${flags['telemetry-port']}`;
  host.serve(address, async ({ path }, run) => (path === '/metrics' ? run(metricsResponse(parts())) : other(path)));
  host.serve(own, async ({ path }, run) => (path === '/metrics' ? run(metricsResponse([])) : other(path)));
  log('info', 'Started metrics server', { metricsServerAddress: address });
}
