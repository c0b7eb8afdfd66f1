import { afterAll, beforeAll, expect, it } from 'vitest';
import { newTestCertificate } from '../control-plane/apiserver/http/outbound/tls-server.ts';
import { type MonitoringLab, startMonitoringLab } from '../monitoring/lab.ts';
import { account, deployment, manifest, service } from './manifests.ts';

const group = 'monitoring.coreos.com';
const namespace = 'monitoring';
const chosen = { release: 'mine' };

function definition(kind: string, plural = `${kind.toLowerCase()}s`) {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {} } }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
  };
}

const custom = (kind: string, name: string, spec: object, metadata = {}) => ({
  apiVersion: `${group}/v1`,
  kind,
  metadata: { name, namespace, labels: chosen, ...metadata },
  spec,
});
const secret = (name: string, stringData: object) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, namespace },
  stringData,
});
const rule = (name: string, content: object) =>
  custom('PrometheusRule', name, { groups: [{ name, rules: [content] }] });
const podMonitor = (name: string, app: string, endpoint: object = {}, metadata = {}) => {
  const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: [app] }] };
  const podMetricsEndpoints = [{ port: 'main', ...endpoint }];
  return custom('PodMonitor', name, { selector, namespaceSelector: { any: true }, podMetricsEndpoints }, metadata);
};
const workload = (name: string, image: string, containerPort: number, container: object, pod = {}) =>
  deployment(namespace, name, { image, ports: [{ name: 'main', containerPort }], ...container }, pod);

const operator = workload(
  'operator',
  'quay.io/prometheus-operator/prometheus-operator:v0.80.0',
  8080,
  {
    args: ['--kubelet-service=kube-system/kubelet', '--web.enable-tls=true', '--deny-namespaces=kube-public'],
    volumeMounts: [{ name: 'tls', mountPath: '/etc/tls/private' }],
  },
  { volumes: [{ name: 'tls', secret: { secretName: 'tls' } }] },
);
const prometheus = custom('Prometheus', 'one', {
  image: `quay.io/prometheus/prometheus:v3.14.0-distroless@sha256:${'ab'.repeat(32)}`,
  serviceAccountName: 'add-on',
  scrapeInterval: '10s',
  evaluationInterval: '10s',
  serviceMonitorSelector: {},
  podMonitorSelector: { matchLabels: chosen },
  ruleSelector: {},
  additionalScrapeConfigs: { name: 'more', key: 'jobs' },
  remoteWrite: [{ url: 'http://store' }],
  enableAdminAPI: false,
});
const kubeletMonitor = custom('ServiceMonitor', 'kubelet', {
  jobLabel: 'k8s-app',
  selector: { matchLabels: { 'k8s-app': 'kubelet' } },
  namespaceSelector: { matchNames: ['kube-system'] },
  endpoints: ['cadvisor', 'probes'].map((name) => ({
    port: 'https-metrics',
    scheme: 'https',
    path: `/metrics/${name}`,
    honorLabels: true,
    bearerTokenFile: '/var/run/secrets/kubernetes.io/serviceaccount/token',
    tlsConfig: { insecureSkipVerify: true },
    relabelings: [{ sourceLabels: ['__metrics_path__'], targetLabel: 'path' }],
    metricRelabelings: [{ action: 'drop', sourceLabels: ['__name__'], regex: 'container_spec.*' }],
  })),
});

let lab: MonitoringLab;
let caBundle: string;
const kubectl = async (words: string) => (await lab.run(`kubectl -n ${namespace} ${words}`)).trim();
const patch = (spec: object) => kubectl(`patch prometheus one --type merge -p '${JSON.stringify({ spec })}'`);
const conditions = () => kubectl('get prometheus one -o jsonpath={.status.conditions[*].status}');

beforeAll(async () => {
  lab = await startMonitoringLab();
  const serverName = 'operator.monitoring.svc';
  const { certificatePem, keyPem } = await newTestCertificate([serverName]);
  caBundle = btoa(certificatePem);
  const kinds = ['Alertmanager', 'ServiceMonitor', 'PodMonitor', 'PrometheusRule', 'Probe'];
  await lab.apply(
    manifest(...account(namespace), definition('Prometheus', 'prometheuses'), ...kinds.map((kind) => definition(kind))),
  );
  await lab.apply(
    manifest(
      secret('tls', { 'tls.crt': certificatePem, 'tls.key': keyPem }),
      secret('more', { jobs: '- {job_name: more, static_configs: [{targets: ["localhost:8080"]}]}' }),
      { ...operator, spec: { ...operator.spec, replicas: 2 } },
      workload('node', 'prom/node-exporter:v1.12.1', 9100, { args: ['--web.listen-address=[0.0.0.0]:9100'] }),
      workload('state', 'registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0', 8080, {
        args: ['--resources=resourcequotas'],
      }),
      service(namespace, 'operator', { port: 443, targetPort: 8080 }),
      service(namespace, 'prometheus', { port: 9090 }, { selector: { 'operator.prometheus.io/name': 'one' } }),
      prometheus,
      kubeletMonitor,
      custom('Alertmanager', 'one', {}),
      custom('Probe', 'site', {}),
      podMonitor('node', 'node', { proxyUrl: 'http://proxy' }),
      podMonitor('state', 'state'),
      podMonitor('tls', 'operator', {
        scheme: 'https',
        tlsConfig: { serverName, ca: { secret: { name: 'tls', key: 'tls.crt' } } },
      }),
      podMonitor('unlabelled', 'node', {}, { labels: {} }),
      podMonitor('elsewhere', 'node', {}, { namespace: 'default' }),
      podMonitor('denied', 'node', {}, { namespace: 'kube-public' }),
      podMonitor('wrong', 'node', { relabelings: [{ action: 'hashmod' }] }),
      podMonitor('token', 'node', { authorization: { credentials: { name: 'token', key: 'token' } } }),
      rule('good', { record: 'answer', expr: 42 }),
      rule('bad', { record: 'nothing' }),
    ),
  );
  await lab.run('kubectl create quota small --hard=requests.cpu=1500m');
  await lab.run('sleep 40s');
});
afterAll(() => lab.stop());

it('scrapes what the selected monitors name, with their tokens, authorities and relabelings', async () => {
  expect(await lab.query('sum by (job) (up)')).toEqual([
    'kubelet 4',
    'monitoring/node 1',
    'monitoring/state 1',
    'monitoring/tls 2',
    'more 1',
  ]);
  expect(await lab.query('up{node="node-1", path=~".*cadvisor"}')).toEqual([
    'up https-metrics 172.18.0.2:10250 kubelet kube-system node-1 /metrics/cadvisor kubelet 1',
  ]);
  expect(await lab.query('container_spec_cpu_period')).toEqual([]);
  expect(await conditions()).toBe('True True');
});

it.each([
  ['count(container_memory_rss{container="prometheus"} + container_memory_cache > container_memory_swap)', '1'],
  ['count(node_memory_MemTotal_bytes - node_memory_Buffers_bytes - node_memory_Cached_bytes > 0)', '1'],
  ['sum(kube_resourcequota{type="hard", resource="requests.cpu"})', '1.5'],
  ['count(prober_probe_total{container="prometheus", probe_type="Readiness", result="successful"} > 2)', '1'],
])('has the series for %s', async (query, value) => expect(await lab.query(query)).toEqual([value]));

it('names in events what it leaves out, and what has no effect', async () => {
  const events = await kubectl(
    'get events --field-selector source=prometheus-operator --no-headers -o custom-columns=:message',
  );
  expect([...new Set(events.split('\n'))].sort()).toMatchInlineSnapshot(`
    [
      "PodMonitor monitoring/node has fields without effect in the lab: spec.podMetricsEndpoints[0].proxyUrl",
      "PodMonitor monitoring/token was rejected due to invalid configuration: secret "token" not found",
      "PodMonitor monitoring/wrong was rejected due to invalid configuration: relabel configuration for hashmod requires non-zero modulus",
      "Probe monitoring/site has no effect in the lab",
      "Prometheus monitoring/one has fields without effect in the lab: spec.remoteWrite",
      "PrometheusRule monitoring/bad was rejected due to invalid configuration: group "bad", rule 1, "nothing": field 'expr' must be set in rule",
    ]
  `);
});

it('runs a placeholder for an Alertmanager', async () => {
  expect(await kubectl('logs alertmanager-one-0')).toMatch(/^This is a placeholder for Alertmanager/);
  expect(await kubectl('get alertmanager one -o jsonpath={.status.availableReplicas}')).toBe('1');
});

it('neither writes nor reloads while nothing changes', async () => {
  const state = async () => [
    await kubectl('get prometheus,statefulset,secret,configmap -o jsonpath={..resourceVersion}'),
    await lab.query('reloader_reloads_total'),
  ];
  const before = await state();
  await lab.run('kubectl label namespace default starts=a-pass\nsleep 20s');
  expect(await state()).toEqual(before);
});

it('takes a monitor as soon as its Secret exists, and keeps the value out of the configuration', async () => {
  await lab.apply(manifest(secret('token', { token: 'open-sesame' })));
  await lab.run('sleep 20s');
  expect(await lab.query('sum(up{job="monitoring/token"})')).toEqual(['1']);
  expect((await lab.api('status/config')).yaml).not.toMatch(/open-sesame/);
});

it('reloads changed rules, monitors and selectors, and keeps the samples', async () => {
  await lab.apply(manifest(rule('good', { record: 'answer', expr: 43 })));
  await kubectl('delete podmonitor node state tls token');
  await patch({ podMonitorNamespaceSelector: {}, serviceMonitorSelector: null });
  await lab.run('sleep 20s');
  expect(await lab.query('sum by (job) (up)')).toEqual(['default/elsewhere 1', 'more 1']);
  expect(await lab.query('answer - min_over_time(answer[5m])')).toEqual(['1']);
});

it('refuses an invalid rule in its webhook, and quotes the numbers in labels', async () => {
  const hook = (kind: string, action: string) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: `${kind}WebhookConfiguration`,
    metadata: { name: 'rules' },
    webhooks: [
      {
        name: `rules.${group}`,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        rules: [{ apiGroups: [group], apiVersions: ['*'], resources: ['prometheusrules'], operations: ['CREATE'] }],
        clientConfig: {
          caBundle,
          service: { namespace, name: 'operator', path: `/admission-prometheusrules/${action}` },
        },
      },
    ],
  });
  await lab.apply(manifest(hook('Mutating', 'mutate'), hook('Validating', 'validate')));
  expect(await lab.apply(manifest(rule('typo', { alert: 'A', expr: 'sum(' })))).toMatch(
    /rule 1, "A": could not parse expression/,
  );
  await lab.apply(manifest(rule('number', { alert: 'A', expr: 'up', labels: { level: 1 } })));
  expect(await kubectl('get prometheusrule number -o jsonpath={.spec..labels}')).toBe('{"level":"1"}');
});

it('reports an invalid Prometheus in its status, and leaves its pod running', async () => {
  await patch({ scrapeTimeout: '1h' });
  await lab.run('sleep 5s');
  expect(await conditions()).toBe('True False');
});

it('makes the StatefulSet again when the storage changes', async () => {
  const storage = { volumeClaimTemplate: { spec: { resources: { requests: { storage: '1Gi' } } } } };
  await patch({ scrapeTimeout: null, storage });
  await lab.run('sleep 30s');
  expect(await kubectl('get pvc prometheus-one-db-prometheus-one-0 -o jsonpath={.status.phase}')).toBe('Bound');
  expect(await conditions()).toBe('True True');
});

it('waits for an API server that it cannot reach yet', async () => {
  const env = [{ name: 'KUBERNETES_SERVICE_HOST', value: '127.0.0.1' }];
  await lab.apply(manifest(workload('early', 'quay.io/prometheus-operator/prometheus-operator', 8080, { env })));
  await lab.run('sleep 5s');
  expect(await kubectl('get pod -l app=early')).toMatch(/1\/1 +Running +0 /);
});

it('leaves nothing behind when the servers are deleted', async () => {
  await kubectl('delete prometheus,alertmanager one');
  await lab.run('sleep 40s');
  expect(await kubectl('get pod,statefulset,service,secret,configmap -l app.kubernetes.io/managed-by')).toMatch(
    /^No resources/,
  );
});

it('writes no status that an older role does not include', async () => {
  const resources = 'alertmanagers prometheuses prometheuses/status servicemonitors podmonitors prometheusrules'.split(
    ' ',
  );
  const rules = [
    { apiGroups: ['', 'apps'], resources: ['*'], verbs: ['*'] },
    { apiGroups: [group], resources, verbs: ['*'] },
  ];
  const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'older' }, rules };
  const container = {
    image: 'quay.io/prometheus-operator/prometheus-operator:v0.57.0',
    args: ['--namespaces=kube-public'],
  };
  const objects = [
    role,
    ...account('old'),
    deployment('old', 'operator', container),
    custom('Alertmanager', 'old', {}, { namespace: 'kube-public' }),
  ];
  await lab.apply(manifest(...objects).replace('cluster-admin', 'older'));
  await lab.run('sleep 10s');
  expect(await lab.run('kubectl get pods -n kube-public')).toContain('alertmanager-old-0');
  expect(await lab.run('kubectl logs -n old deployment/operator')).not.toContain('forbidden');
});
