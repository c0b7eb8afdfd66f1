import type {
  ClusterRole,
  ClusterRoleBinding,
  KubernetesObject,
  NewObject,
  PolicyRule,
  Role,
  RoleBinding,
  Subject,
} from '../../../../kubernetes/api/index.ts';
import { clusterRoles, type RoleFacts } from './cluster-roles.ts';
import { controllerRoles } from './controller-roles.ts';
import { eventsRule, paths, read, rule } from './rule-builder.ts';

const apiVersion = 'rbac.authorization.k8s.io/v1';
const rbacGroup = 'rbac.authorization.k8s.io';

/** The labels and annotations of all objects of the bootstrap policy. */
const bootstrapMetadata = {
  labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
  annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
} as const;

const user = (name: string): Subject => ({ kind: 'User', apiGroup: rbacGroup, name });
const group = (name: string): Subject => ({ kind: 'Group', apiGroup: rbacGroup, name });
const serviceAccount = (name: string): Subject => ({ kind: 'ServiceAccount', name, namespace: 'kube-system' });

/** Roles and their subjects. system:node has none, because the node authorizer decides for kubelets. */
const clusterBindings: readonly (readonly [role: string, subjects: readonly Subject[]])[] = [
  ['cluster-admin', [group('system:masters')]],
  ['system:monitoring', [group('system:monitoring')]],
  ['system:discovery', [group('system:authenticated')]],
  ['system:basic-user', [group('system:authenticated')]],
  ['system:public-info-viewer', [group('system:authenticated'), group('system:unauthenticated')]],
  ['system:node-proxier', [user('system:kube-proxy')]],
  ['system:kube-controller-manager', [user('system:kube-controller-manager')]],
  ['system:kube-dns', [serviceAccount('kube-dns')]],
  ['system:kube-scheduler', [user('system:kube-scheduler')]],
  ['system:volume-scheduler', [user('system:kube-scheduler')]],
  ['system:node', []],
  ['system:service-account-issuer-discovery', [group('system:serviceaccounts')]],
];

/** Drydock's own roles and their subjects. They are not part of the bootstrap policy. */
const labRoleBindings: readonly (readonly [role: string, rules: readonly PolicyRule[], subject: Subject])[] = [
  // Every authenticated user may ask why they may not do something.
  [
    'system:lab.drydock.dev:basic-user',
    [rule('create', 'lab.drydock.dev', 'accessexplanations')],
    group('system:authenticated'),
  ],
  // The agent that enforces NetworkPolicies.
  [
    'system:lab.drydock.dev:network-policy',
    [rule('list watch', 'core', 'namespaces pods'), rule('list watch', 'networking.k8s.io', 'networkpolicies')],
    user('system:network-policy'),
  ],
  // The controllers for Ingresses and Gateways run an nginx, and write its address into their status.
  [
    'system:lab.drydock.dev:ingress',
    [
      rule('create delete patch', 'core', 'configmaps secrets services'),
      rule('create', 'apiextensions.k8s.io', 'customresourcedefinitions'),
      rule('create', 'gateway.networking.k8s.io', 'gatewayclasses'),
      rule('create delete patch', 'apps', 'deployments'),
      rule('update', 'networking.k8s.io', 'ingresses/status'),
      rule('update', 'gateway.networking.k8s.io', 'gatewayclasses/status gateways/status httproutes/status'),
      eventsRule,
    ],
    serviceAccount('lab-ingress'),
  ],
  // Like Argo CD's own controller, it applies whatever a repository has.
  ['system:lab.drydock.dev:application', [rule('*', '*', '*'), paths('*', '*')], serviceAccount('lab-application')],
];

/** Drydock's own roles and their bindings. */
export function labRoles(): readonly (readonly [NewObject<ClusterRole>, NewObject<ClusterRoleBinding>])[] {
  return labRoleBindings.map(([name, rules, subject]) => [
    { apiVersion, kind: 'ClusterRole', metadata: { name }, rules },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: rbacGroup, kind: 'ClusterRole', name },
      subjects: [subject],
    },
  ]);
}

/** The ClusterRoles of the bootstrap policy. */
export function bootstrapClusterRoles(): readonly NewObject<ClusterRole>[] {
  const controllers = Object.entries(controllerRoles).map(
    ([name, rules]): RoleFacts => ({ name: `system:controller:${name}`, rules }),
  );
  return [...clusterRoles, ...controllers].map(({ name, rules, labels, aggregates }) => ({
    apiVersion,
    kind: 'ClusterRole',
    metadata: { ...bootstrapMetadata, name, labels: { ...bootstrapMetadata.labels, ...labels } },
    ...(aggregates === undefined
      ? {}
      : { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { [aggregates]: 'true' } }] } }),
    rules,
  }));
}

/** The ClusterRoleBindings of the bootstrap policy. */
export function bootstrapClusterRoleBindings(): readonly NewObject<ClusterRoleBinding>[] {
  const controllers = Object.keys(controllerRoles).map(
    (name) => [`system:controller:${name}`, [serviceAccount(name)]] as const,
  );
  return [...clusterBindings, ...controllers].map(([role, subjects]) => ({
    apiVersion,
    kind: 'ClusterRoleBinding',
    metadata: { ...bootstrapMetadata, name: role },
    roleRef: { apiGroup: rbacGroup, kind: 'ClusterRole', name: role },
    ...(subjects.length === 0 ? {} : { subjects }),
  }));
}

/** A role in a namespace, and its subjects. */
interface NamespaceRole {
  readonly namespace: string;
  readonly name: string;
  readonly rules: readonly PolicyRule[];
  readonly subjects: readonly Subject[];
  /** Default: the name of the role. */
  readonly bindingName?: string;
}

const leaderRules: readonly PolicyRule[] = ['leases', 'leasecandidates'].map((resource) =>
  rule('create get list update watch', 'coordination.k8s.io', resource),
);

/** Kubernetes: bootstrappolicy.NamespaceRoles. */
const namespaceRoles: readonly NamespaceRole[] = [
  {
    namespace: 'kube-system',
    name: 'extension-apiserver-authentication-reader',
    bindingName: 'system::extension-apiserver-authentication-reader',
    rules: [rule('get list watch', 'core', 'configmaps', ['extension-apiserver-authentication'])],
    subjects: [user('system:kube-controller-manager'), user('system:kube-scheduler')],
  },
  {
    namespace: 'kube-system',
    name: 'system::leader-locking-kube-controller-manager',
    rules: leaderRules,
    subjects: [
      user('system:kube-controller-manager'),
      serviceAccount('kube-controller-manager'),
      serviceAccount('leader-election-controller'),
    ],
  },
  {
    namespace: 'kube-system',
    name: 'system::leader-locking-kube-scheduler',
    rules: leaderRules,
    subjects: [user('system:kube-scheduler'), serviceAccount('kube-scheduler')],
  },
  {
    namespace: 'kube-public',
    name: 'system:controller:bootstrap-signer',
    subjects: [serviceAccount('bootstrap-signer')],
    rules: [rule(read, 'core', 'configmaps'), rule('update', 'core', 'configmaps', ['cluster-info']), eventsRule],
  },
  {
    namespace: 'kube-system',
    name: 'system:controller:bootstrap-signer',
    subjects: [serviceAccount('bootstrap-signer')],
    rules: [rule(read, 'core', 'secrets')],
  },
  {
    namespace: 'kube-system',
    name: 'system:controller:cloud-provider',
    subjects: [serviceAccount('cloud-provider')],
    rules: [rule('create get list watch', 'core', 'configmaps')],
  },
  {
    namespace: 'kube-system',
    name: 'system:controller:token-cleaner',
    subjects: [serviceAccount('token-cleaner')],
    rules: [rule('delete get list watch', 'core', 'secrets'), eventsRule],
  },
];

/** The Roles and RoleBindings in kube-system and kube-public. */
export function bootstrapNamespaceRoles(): readonly NewObject<KubernetesObject>[] {
  return namespaceRoles.flatMap(
    ({ namespace, name, rules, subjects, bindingName = name }): NewObject<KubernetesObject>[] => {
      const metadata = { ...bootstrapMetadata, name, namespace };
      const role: NewObject<Role> = { apiVersion, kind: 'Role', metadata, rules };
      const binding: NewObject<RoleBinding> = {
        apiVersion,
        kind: 'RoleBinding',
        metadata: { ...metadata, name: bindingName },
        roleRef: { apiGroup: rbacGroup, kind: 'Role', name },
        subjects,
      };
      return [role, binding];
    },
  );
}
