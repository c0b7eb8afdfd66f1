import { account, deployment, manifest, service } from '../manifests.ts';

export const image = 'quay.io/argoproj/argocd:v3.99.0';

const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const listOf = (items: object) => ({ type: 'array', items });
const synced = listOf({ ...open, required: ['group', 'kind', 'name', 'namespace', 'version'] });
const status = {
  type: 'object',
  properties: {
    ...{ sync: open, health: open, resources: listOf(open), conditions: listOf(open), history: listOf(open) },
    reconciledAt: { type: 'string' },
    operationState: { ...open, properties: { syncResult: { ...open, properties: { resources: synced } } } },
  },
};

/** Like Argo CD's, it requires empty groups, and drops fields of the status that it does not know. */
const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'applications.argoproj.io' },
  spec: {
    group: 'argoproj.io',
    scope: 'Namespaced',
    names: { kind: 'Application', plural: 'applications' },
    versions: [
      {
        name: 'v1alpha1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: open, operation: open, status } } },
      },
    ],
  },
};

/** The server is no cluster-admin. */
function serverAccount(namespace: string) {
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const grant = (kind: string, metadata: object, resources: string[], verbs: string[]) => [
    { apiVersion, kind, metadata, rules: [{ apiGroups: ['*'], resources, verbs }] },
    {
      apiVersion,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: 'server' },
      subjects: [{ kind: 'ServiceAccount', name: 'server', namespace }],
    },
  ];
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'server', namespace } },
    ...grant('Role', { name: 'server', namespace }, ['secrets', 'applications'], ['*']),
    ...grant('ClusterRole', { name: 'server' }, ['*'], ['get', 'patch', 'delete']),
  ];
}

/** The Deployments `controller`, `server` and `dex`, and what they need. */
export function argoCdManifest(namespace: string): string {
  const volumeMounts = [{ name: 'shared', mountPath: '/shared' }];
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 };
  const server = deployment(
    namespace,
    'server',
    { image, args: ['argocd-server'], readinessProbe },
    { serviceAccountName: 'server' },
  );
  return manifest(
    definition,
    ...account(namespace),
    ...serverAccount(namespace),
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'argocd-secret', namespace } },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'argocd-cm', namespace } },
    deployment(namespace, 'controller', {
      image,
      args: ['/usr/local/bin/argocd-application-controller', '--status-processors', '20'],
      env: [{ name: 'ARGOCD_RECONCILIATION_TIMEOUT', value: '1m' }],
    }),
    { ...server, spec: { ...server.spec, replicas: 2 } },
    service(namespace, 'server', { port: 443, targetPort: 8080 }, { type: 'NodePort' }),
    deployment(
      namespace,
      'dex',
      { image: 'ghcr.io/dexidp/dex:v2.99.0', command: ['/shared/argocd-dex', 'rundex'], volumeMounts },
      {
        volumes: [{ name: 'shared', emptyDir: {} }],
        initContainers: [
          { name: 'copy', image, command: ['cp', '/usr/local/bin/argocd', '/shared/argocd-dex'], volumeMounts },
          { name: 'secret', image, command: ['argocd', 'admin', 'redis-initial-password'] },
        ],
      },
    ),
  );
}
