import type { KubernetesObject } from '../../../../../src/kubernetes/api/index.ts';
import { sendManifest, targetIn } from '../../../../../src/project/apply/send/send-manifest.ts';
import type { ClusterSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';

/** Makes the namespace `team`, and returns the token of a user who may use only its pods, Deployments and Services. */
export async function addRestrictedUser(admin: ClusterSession): Promise<string> {
  const metadata = { name: 'mina', namespace: 'team' };
  const rbac = 'rbac.authorization.k8s.io';
  const resources = [
    'pods',
    'pods/log',
    'pods/exec',
    'pods/portforward',
    'services',
    'deployments',
    'deployments/scale',
  ];
  for (const object of [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: `${rbac}/v1`, kind: 'Role', metadata, rules: [{ apiGroups: ['', 'apps'], resources, verbs: ['*'] }] },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'RoleBinding',
      metadata,
      roleRef: { apiGroup: rbac, kind: 'Role', name: 'mina' },
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
  ])
    await sendManifest(admin, targetIn(admin, await admin.resourceOf(object), object as KubernetesObject), {});
  const account = { group: '', version: 'v1', resource: 'serviceaccounts', subresource: 'token', ...metadata };
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: {} };
  const answer = await admin.transport.request({ verb: 'create', ...account, body });
  return (answer as { readonly status: { readonly token: string } }).status.token;
}
