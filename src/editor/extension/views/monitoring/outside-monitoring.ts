import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { readManifestDocuments, toYaml } from '../../../../formats/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { sendManifest, targetIn } from '../../../../project/apply/send/index.ts';
import { proxyPath } from './prometheus-services.ts';

/** The real programs that can use the lab. Each has an account in media/monitoring/outside.yaml. */
export type OutsideProgram = 'prometheus' | 'grafana';

/** How a program of this machine reaches the lab. */
export interface OutsideAccess {
  readonly server: string;
  readonly token: string;
}

/** A token is good for so many days of the lab's clock. */
export const tokenDays = 30;
const namespace = 'monitoring';

/** Applies the program's account with its rights, and asks for a token. `manifests` is the text of outside.yaml. */
export async function grantAccess(
  session: LabSession,
  program: OutsideProgram,
  manifests: string,
): Promise<OutsideAccess> {
  const name = `outside-${program}`;
  for (const document of readManifestDocuments(manifests)) {
    const body = document as unknown as Required<KubernetesObject> | null;
    // The user may have applied this namespace, and an apply would remove their labels.
    if (body?.kind === 'Namespace' && (await unlessGone(session.get({ ...body, name: namespace })))) continue;
    if (body !== null && [namespace, name].includes(body.metadata.name))
      await sendManifest(session, targetIn(session, await session.resourceOf(body), body), {}, 'kubectl apply');
  }
  const spec = { expirationSeconds: tokenDays * 86_400 };
  const { status } = (await session.transport.request({
    ...{ verb: 'create', group: '', version: 'v1', resource: 'serviceaccounts', namespace, name, subresource: 'token' },
    body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
  })) as { readonly status: { readonly token: string } };
  return { server: session.credentials.server, token: status.token };
}

/** A whole prometheus.yml, with the jobs and labels of the lab's own Prometheus. All scrapes pass the API server. */
export function prometheusLines({ server, token }: OutsideAccess, caFile: string): string {
  const address = new URL(server).host;
  const credentials = { authorization: { credentials: token }, tls_config: { ca_file: caFile } };
  const meta = (...names: string[]) => names.map((name) => `__meta_kubernetes_${name}`);
  const copy = (name: string, label: string) => ({ source_labels: meta(name), target_label: label });
  const keep = (names: string[], regex: string) => ({ source_labels: meta(...names), regex, action: 'keep' });
  const job = (name: string, role: string, rules: readonly object[]) => ({
    job_name: name,
    scheme: 'https',
    ...credentials,
    kubernetes_sd_configs: [{ role, api_server: server, ...credentials }],
    relabel_configs: [...rules, { target_label: '__address__', replacement: address }],
  });
  const ofNodes = (name: string, path: string) =>
    job(name, 'node', [
      copy('node_name', 'node'),
      { ...copy('node_name', '__metrics_path__'), replacement: `/api/v1/nodes/$1/proxy${path}` },
    ]);
  const ofPods = (name: string, port: string, rules: readonly object[]) =>
    job(name, 'pod', [
      ...rules,
      keep(['pod_phase'], 'Running'),
      copy('pod_name', 'instance'),
      {
        source_labels: [...meta('namespace', 'pod_name', port), '__metrics_path__'],
        regex: '(.+);(.+);(\\d+);(.+)',
        target_label: '__metrics_path__',
        replacement: '/api/v1/namespaces/$1/pods/$2:$3/proxy$4',
      },
    ]);
  const exporter = (app: string, ...rules: object[]) =>
    ofPods(app, 'pod_container_port_number', [keep(['namespace', 'pod_label_app'], `${namespace};${app}`), ...rules]);
  const jobs = [
    { job_name: 'apiserver', scheme: 'https', ...credentials, static_configs: [{ targets: [address] }] },
    ofNodes('kubelet', '/metrics'),
    ofNodes('cadvisor', '/metrics/cadvisor'),
    exporter('kube-state-metrics'),
    exporter('node-exporter', copy('pod_node_name', 'node')),
    ofPods('pods', 'pod_annotation_prometheus_io_port', [
      keep(['pod_annotation_prometheus_io_scrape', 'pod_annotation_prometheus_io_port'], 'true;\\d+'),
      { ...copy('pod_annotation_prometheus_io_path', '__metrics_path__'), regex: '(.+)' },
      copy('namespace', 'namespace'),
      copy('pod_name', 'pod'),
    ]),
  ];
  return toConfigFile({ global: { scrape_interval: '15s' }, scrape_configs: jobs });
}

/** A whole prometheus.yml that needs no discovery: it takes all series from the lab's own Prometheus. */
export function federateLines({ server, token }: OutsideAccess, caFile: string): string {
  const job = {
    job_name: 'drydock',
    scheme: 'https',
    authorization: { credentials: token },
    tls_config: { ca_file: caFile },
    static_configs: [{ targets: [new URL(server).host] }],
    metrics_path: `${proxyPath({ namespace, name: 'prometheus', port: 9090 })}/federate`,
    params: { 'match[]': ['{job=~".+"}'] },
    honor_labels: true,
  };
  return toConfigFile({ global: { scrape_interval: '15s' }, scrape_configs: [job] });
}

/** A file for Grafana's provisioning/datasources, which makes the lab's Prometheus a data source. */
export function grafanaLines({ server, token }: OutsideAccess, certificateAuthority: string): string {
  const source = {
    name: 'Drydock',
    type: 'prometheus',
    access: 'proxy',
    url: server + proxyPath({ namespace, name: 'prometheus', port: 9090 }),
    jsonData: { httpMethod: 'GET', tlsAuthWithCACert: true, httpHeaderName1: 'Authorization' },
    secureJsonData: { httpHeaderValue1: `Bearer ${token}`, tlsCACert: certificateAuthority },
  };
  return toConfigFile({ apiVersion: 1, datasources: [source] });
}

const toConfigFile = (config: object): string => toYaml(config, 2, { keepsOrder: true, folds: false });
