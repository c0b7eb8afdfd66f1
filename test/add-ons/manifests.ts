// Small manifests with the shape of add-ons' own.

/** Joins objects into one file. */
export const manifest = (...objects: readonly object[]) => objects.map((each) => JSON.stringify(each)).join('\n---\n');

/** A namespace whose ServiceAccount `add-on` may do everything. */
export const account = (namespace: string) => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'add-on', namespace } },
  {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: `add-on-${namespace}` },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', name: 'add-on', namespace }],
  },
];

/** A Deployment of one container, which runs as `add-on`. */
export const deployment = (namespace: string, name: string, container: object, pod: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { serviceAccountName: 'add-on', containers: [{ name: 'main', ...container }], ...pod },
    },
  },
});

/** A Service for the Deployment of the same name. */
export const service = (namespace: string, name: string, port: object, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace },
  spec: { selector: { app: name }, ports: [{ name: 'main', ...port }], ...spec },
});
