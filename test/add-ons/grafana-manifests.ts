import { account, deployment, service } from './manifests.ts';

export const password = 'pa$$ word:1';
export const environment = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name, value: value.replaceAll('$', '$$$$') }));

/** A ConfigMap with the label `copy`, and one JSON file for each key. */
export const labelled = (copy: string, name: string, files: Record<string, unknown>, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'charts', labels: { copy }, ...metadata },
  data: Object.fromEntries(Object.entries(files).map(([key, value]) => [key, JSON.stringify(value)])),
});

const volumeMounts = [
  { name: 'dashboards', mountPath: '/boards' },
  { name: 'datasources', mountPath: '/etc/grafana/provisioning/datasources' },
  { name: 'providers', mountPath: '/etc/grafana/provisioning/dashboards' },
];

const sidecar = (name: string, more: Record<string, string>) => ({
  name,
  image: 'quay.io/kiwigrid/k8s-sidecar:1.99.0',
  volumeMounts,
  env: environment({
    ...{ LABEL: 'copy', LABEL_VALUE: name, RESOURCE: 'both', ...more },
    ...{ REQ_USERNAME: 'admin', REQ_PASSWORD: password, REQ_METHOD: 'POST' },
    REQ_URL: `http://localhost:3000/api/admin/provisioning/${name}/reload`,
  }),
});

const containers = [
  sidecar('dashboards', { FOLDER: '/boards', NAMESPACE: 'ALL' }),
  sidecar('datasources', { FOLDER: '/etc/grafana/provisioning/datasources', REQ_SKIP_INIT: 'true' }),
  {
    name: 'main',
    image: 'grafana/grafana:11.9.9',
    env: environment({ GF_SECURITY_ADMIN_PASSWORD: password, GF_INSTALL_PLUGINS: 'clock', SPACE: 'monitoring' }),
    volumeMounts,
    readinessProbe: { httpGet: { path: '/api/health', port: 3000 }, periodSeconds: 2 },
  },
];

const volumes = [
  { name: 'dashboards', emptyDir: {} },
  { name: 'datasources', emptyDir: {} },
  { name: 'providers', configMap: { name: 'providers' } },
];

const datasources = [
  { name: 'Logs', uid: 'logs', type: 'loki', url: 'http://reader:hidden@loki:3100' },
  { name: 'Metrics', uid: 'metrics', type: 'prometheus', url: 'http://prometheus.$SPACE:9090/', isDefault: true },
];

/** Grafana with two sidecars in the namespace `charts`. It queries the Prometheus of media/monitoring. */
export const grafanaObjects = (type = 'ClusterIP', port = 80) => [
  ...account('charts'),
  labelled('no', 'providers', {
    'all.yaml': { providers: [{ options: { path: '/boards', foldersFromFilesStructure: true } }] },
  }),
  labelled('datasources', 'sources', { 'sources.yaml': { datasources } }),
  deployment('charts', 'grafana', {}, { containers, volumes }),
  service('charts', 'grafana', { port, targetPort: 3000 }, { type }),
];
