// Turns a monitor into entries of scrape_configs. Prometheus operator: pkg/prometheus/promcfg.go.
import type { JsonObject } from '../../base/index.ts';
import type { LabelSelector } from '../../kubernetes/api/index.ts';
import { words } from '../../linux/lib/index.ts';
import { toLabelName } from '../../images/prometheus/config/index.ts';
import { findOtherFields, pickFields, toSnakeCase } from './fields.ts';
import type { Endpoint, Monitor, SecretOrConfigMap, Server } from './resources.ts';

/** Resolves a monitor's references. Both methods return undefined for an empty one, and throw for a broken one. */
export interface Credentials {
  read(source: SecretOrConfigMap | undefined): string | undefined;
  /** Gives Prometheus the value as a file, and returns its path. */
  mount(source: SecretOrConfigMap | undefined): string | undefined;
}

const meta = '__meta_kubernetes_';
const copiedFields = words('params scrapeTimeout honorLabels honorTimestamps followRedirects enableHttp2');
const copiedTlsFields = words('caFile certFile keyFile serverName insecureSkipVerify');
const endpointFields = words(`port portNumber targetPort path scheme interval filterRunning relabelings
  metricRelabelings bearerTokenFile bearerTokenSecret authorization basicAuth tlsConfig`);
const monitorFields = words(`selector namespaceSelector jobLabel targetLabels podTargetLabels sampleLimit
  fallbackScrapeProtocol endpoints podMetricsEndpoints`);

const selectsPods = ({ kind }: Monitor): boolean => kind === 'PodMonitor';
const endpointsField = (monitor: Monitor): 'podMetricsEndpoints' | 'endpoints' =>
  selectsPods(monitor) ? 'podMetricsEndpoints' : 'endpoints';

/** Makes one job for each endpoint of a monitor. */
export function makeScrapeJobs(monitor: Monitor, prometheus: Server, credentials: Credentials): JsonObject[] {
  const { metadata, spec } = monitor;
  const [prefix, role] = selectsPods(monitor) ? ['podMonitor', 'pod'] : ['serviceMonitor', 'endpoints'];
  const { any, matchNames = [] } = (prometheus.spec.ignoreNamespaceSelectors ? {} : spec.namespaceSelector) ?? {};
  const namespaces = any ? undefined : { names: matchNames.length > 0 ? matchNames : [metadata.namespace] };
  return (spec[endpointsField(monitor)] ?? []).map((endpoint, index) => ({
    job_name: `${prefix}/${metadata.namespace}/${metadata.name}/${index}`,
    kubernetes_sd_configs: [{ role, namespaces }],
    scrape_interval: endpoint['interval'] || undefined,
    metrics_path: endpoint['path'] || undefined,
    scheme: endpoint.scheme?.toLowerCase(),
    sample_limit: spec.sampleLimit,
    fallback_scrape_protocol: spec.fallbackScrapeProtocol,
    ...toSnakeCase(pickFields(endpoint, copiedFields)),
    ...httpSettings(endpoint, credentials),
    relabel_configs: [
      ...selectorRules(selectsPods(monitor) ? 'pod' : 'service', spec.selector ?? {}),
      ...endpointRules(monitor, endpoint),
      ...labelRules(monitor, endpoint),
      ...(endpoint.relabelings ?? []).map(toSnakeCase),
    ],
    metric_relabel_configs: endpoint.metricRelabelings?.map(toSnakeCase),
  }));
}

/** The paths of the fields that `makeScrapeJobs` does not read. */
export function monitorFieldsWithoutEffect(monitor: Monitor): string[] {
  const field = endpointsField(monitor);
  const ofEndpoint = (endpoint: Endpoint, path: string): string[] => [
    ...findOtherFields(path, endpoint, [...copiedFields, ...endpointFields]),
    ...findOtherFields(`${path}.tlsConfig`, endpoint.tlsConfig ?? {}, [...copiedTlsFields, 'ca', 'cert', 'keySecret']),
  ];
  return [
    ...findOtherFields('spec', monitor.spec, monitorFields),
    ...(monitor.spec[field] ?? []).flatMap((endpoint, index) => ofEndpoint(endpoint, `spec.${field}[${index}]`)),
  ];
}

function httpSettings(endpoint: Endpoint, { read, mount }: Credentials): JsonObject {
  const { authorization, basicAuth, tlsConfig } = endpoint;
  return {
    bearer_token_file: endpoint.bearerTokenFile || mount({ secret: endpoint.bearerTokenSecret }),
    authorization: authorization && {
      type: authorization.type,
      credentials_file: mount({ secret: authorization.credentials }),
    },
    basic_auth: basicAuth?.username && {
      username: read({ secret: basicAuth.username }),
      password_file: mount({ secret: basicAuth.password }),
    },
    tls_config: tlsConfig && {
      ca_file: mount(tlsConfig.ca),
      cert_file: mount(tlsConfig.cert),
      key_file: mount({ secret: tlsConfig.keySecret }),
      ...toSnakeCase(pickFields(tlsConfig, copiedTlsFields)),
    },
  };
}

function filterRule(action: 'keep' | 'drop', labels: readonly string[], regex: string | number): JsonObject {
  return { action, source_labels: labels.map((name) => meta + name), regex: String(regex) };
}

function copyRule(from: string, to: string): JsonObject {
  return { source_labels: [meta + toLabelName(from)], regex: '(.+)', target_label: toLabelName(to) };
}

function selectorRules(kind: string, { matchLabels = {}, matchExpressions = [] }: LabelSelector): JsonObject[] {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  return [...equalities, ...matchExpressions].map(({ key, operator, values = [] }) => {
    const label = `${kind}_label_${toLabelName(key)}`;
    const present = `${kind}_labelpresent_${toLabelName(key)}`;
    const action = operator === 'In' || operator === 'Exists' ? 'keep' : 'drop';
    if (operator === 'Exists' || operator === 'DoesNotExist') return filterRule(action, [present], 'true');
    if (operator === 'In' || operator === 'NotIn')
      return filterRule(action, [label, present], `(${values.join('|')});true`);
    throw new Error(`"${operator}" is not a valid label selector operator`);
  });
}

function* endpointRules(
  monitor: Monitor,
  { port, portNumber, targetPort, filterRunning }: Endpoint,
): Iterable<JsonObject> {
  const containerPort = port || portNumber || targetPort;
  const property = typeof containerPort === 'number' ? 'number' : 'name';
  if (port && !selectsPods(monitor)) yield filterRule('keep', ['endpoint_port_name'], port);
  else if (containerPort) yield filterRule('keep', [`pod_container_port_${property}`], containerPort);
  if (filterRunning !== false) yield filterRule('drop', ['pod_phase'], '(Failed|Succeeded)');
}

function* labelRules(monitor: Monitor, { port, targetPort }: Endpoint): Iterable<JsonObject> {
  const { metadata, spec } = monitor;
  yield copyRule('namespace', 'namespace');
  yield copyRule('pod_name', 'pod');
  yield copyRule('pod_container_name', 'container');
  for (const name of spec.targetLabels ?? []) yield copyRule(`service_label_${name}`, name);
  for (const name of spec.podTargetLabels ?? []) yield copyRule(`pod_label_${name}`, name);
  if (selectsPods(monitor)) yield { target_label: 'job', replacement: `${metadata.namespace}/${metadata.name}` };
  else {
    const target = `${meta}endpoint_address_target`;
    yield { source_labels: [`${target}_kind`, `${target}_name`], regex: 'Node;(.*)', target_label: 'node' };
    yield copyRule('service_name', 'service');
    yield copyRule('service_name', 'job');
  }
  if (spec.jobLabel) yield copyRule(`${selectsPods(monitor) ? 'pod' : 'service'}_label_${spec.jobLabel}`, 'job');
  if (port || targetPort) yield { target_label: 'endpoint', replacement: String(port || targetPort) };
}
