import { messageOf } from '../../base/index.ts';
import { parseDuration } from '../../formats/index.ts';
import { configMaps, newStatusError, type Node, nodes, pods, StatusError } from '../../kubernetes/api/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import type { HttpRequest, HttpResponse } from '../../linux/lib/index.ts';
import type { TlsIdentity } from '../../platform/index.ts';
import { text } from '../../images/apps/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { createHttpClient } from '../shared/http-client.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import { readAccountFile } from '../shared/pod-transport.ts';
import { jsonResponse, makeIdentity, readRequiredFile } from '../shared/serving.ts';
import { type MetricsSources, readMetricsApi } from './metrics-api.ts';
import { UsageStore } from './usage-store.ts';

const defaults = {
  'secure-port': '443',
  'bind-address': '',
  'tls-cert-file': '',
  'tls-private-key-file': '',
  'metric-resolution': '60s',
  'node-selector': '',
  'kubelet-insecure-tls': 'false',
  'kubelet-certificate-authority': '',
  'kubelet-port': '10250',
  'kubelet-use-node-status-port': 'false',
  // The original tries Hostname first, but the lab's pods can't resolve the names of nodes.
  'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
};
type Context = AddOnContext<keyof typeof defaults>;

const resolutionMsMin = 10_000;
/** Metrics need two scrapes. The second comes early, so that `kubectl top` soon works again. */
const firstWindowMs = 1000;
const scrapeTimeoutMs = 10_000;
const parallelScrapesMax = 16;

/** Scrapes the kubelets, and serves metrics.k8s.io to the API server. Kubernetes: metrics-server. */
export const metricsServer: Program = defineAddOn({
  name: 'metrics-server',
  flags: defaults,
  lists: ['kubelet-preferred-address-types'],
  withoutEffect:
    /^(?:v|cert-dir|profiling|kubelet-(?:request-timeout|client-\w+)|(?:log|alsolog|audit-|auth|requestheader-|tls-).*)$/,
  async start(context) {
    const { process, flags } = context;
    const resolutionMs = parseDuration(flags['metric-resolution']);
    if (!(resolutionMs >= resolutionMsMin))
      throw new Error(
        `metric-resolution should be a time duration at least 10s, but value ${flags['metric-resolution']} provided`,
      );

    const { client, informers } = connectInCluster(context);
    const nodeInformer = informers.informer(nodes, { labelSelector: flags['node-selector'] });
    const podInformer = informers.informer(pods);
    await informers.waitForSync();
    const trust = await client
      .resource(configMaps)
      .get({ namespace: 'kube-system', name: 'extension-apiserver-authentication' });
    const sources: MetricsSources = {
      store: new UsageStore(),
      nodes: () => nodeInformer.lister.list(),
      pods: () => podInformer.lister.list(),
      nowMs: () => process.system.nowMs(),
    };
    const tls = {
      identity: await servingIdentity(context),
      authoritiesPem: trust.data?.['requestheader-client-ca-file'],
    };
    context.listen(`${flags['bind-address']}:${flags['secure-port']}`, (request) => answer(request, sources), tls);

    const scrapeAll = createScraper(context, sources);
    for (let waitMs = firstWindowMs; ; waitMs = resolutionMs) {
      await scrapeAll();
      await process.sleep(waitMs);
    }
  },
});

async function servingIdentity({ process, flags }: Context): Promise<TlsIdentity> {
  if (flags['tls-cert-file'] === '') return makeIdentity(process, ['localhost']);
  return {
    certificatePem: readRequiredFile(process, flags['tls-cert-file']),
    keyPem: readRequiredFile(process, flags['tls-private-key-file']),
  };
}

function answer(request: HttpRequest, sources: MetricsSources): HttpResponse {
  if (request.path === '/livez' || request.path === '/healthz') return text('ok');
  if (request.path === '/readyz')
    return sources.store.isReady ? text('ok') : text('[-]metric-storage-ready failed: no metrics to serve\n', 500);
  try {
    // The API server has authorized the user already, and shows its front proxy certificate.
    if (request.tls?.peer === undefined || request.tls.distrust !== undefined)
      throw newStatusError(403, 'Forbidden', "forbidden: the lab's metrics-server answers only the API server");
    return jsonResponse(readMetricsApi(request, sources));
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return jsonResponse(error.status, error.status.code);
  }
}

function createScraper({ process, flags, log }: Context, sources: MetricsSources): () => Promise<void> {
  const http = createHttpClient(process);
  const authorityFile = flags['kubelet-certificate-authority'];
  const tls = {
    isInsecure: flags['kubelet-insecure-tls'] === 'true',
    authoritiesPem: authorityFile ? readRequiredFile(process, authorityFile) : readAccountFile(process, 'ca.crt'),
  };
  const scrape = async (node: Node): Promise<void> => {
    const url = `https://${kubeletAddress(node, flags)}/metrics/resource`;
    const headers = [['Authorization', `Bearer ${readAccountFile(process, 'token')}`]] as const;
    const { status, body } = await http.fetch({ url, tls, headers }, scrapeTimeoutMs);
    if (status !== 200) throw new Error(`request failed, status: "${status}"`);
    sources.store.add(node.metadata.name, sources.nowMs(), body);
  };
  return async () => {
    const waiting = sources.nodes().values();
    const answered = new Set<string>();
    const work = async (): Promise<void> => {
      for (const node of waiting)
        await scrape(node).then(
          () => answered.add(node.metadata.name),
          (error: unknown) =>
            log(`"Failed to scrape node" err=${JSON.stringify(messageOf(error))} node="${node.metadata.name}"`),
        );
    };
    await Promise.all(Array.from({ length: parallelScrapesMax }, work));
    sources.store.retain(answered);
  };
}

function kubeletAddress({ status }: Node, flags: Context['flags']): string {
  const types = flags['kubelet-preferred-address-types'].split(',');
  const [found] = types.flatMap((wanted) => status?.addresses?.find(({ type }) => type === wanted) ?? []);
  if (found === undefined) throw new Error(`no address matched types [${types.join(' ')}]`);
  const reported = flags['kubelet-use-node-status-port'] === 'true' && status?.daemonEndpoints?.kubeletEndpoint?.Port;
  return `${found.address}:${reported || flags['kubelet-port']}`;
}
