/** Damage to the whole cluster, as lines of a golden script. What has no undo comes back with a restart. */
export interface Damage {
  readonly apply: string;
  readonly undo?: string;
}

type Pick = <T>(choices: readonly T[]) => T;

const create = (...objects: object[]) =>
  `kubectl create --validate=false -f - <<END\n${objects.map((each) => JSON.stringify(each)).join('\n')}\nEND`;
const admission = (kind: string, name: string, rest: object) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind,
  metadata: { name },
  ...rest,
});
const rulesFor = (resource: string) => [
  { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: [resource] },
];

/** A `missing` webhook has no Service. The test's network answers for the others. */
export function webhook(name: string, type: string, resource: string, behaviour: string): Damage {
  const clientConfig =
    behaviour === 'missing' ? { service: { name, namespace: 'default' } } : { url: `https://hook.test/${behaviour}` };
  const hook = { name: 'gate.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig };
  const kind = `${type}WebhookConfiguration`;
  return {
    apply: create(admission(kind, name, { webhooks: [{ ...hook, rules: rulesFor(resource) }] })),
    undo: `kubectl delete ${kind} ${name}`,
  };
}

export function policy(name: string, resource: string, reason = 'Invalid'): Damage {
  const validations = [{ expression: "has(object.metadata.labels) && 'team' in object.metadata.labels", reason }];
  const kind = 'ValidatingAdmissionPolicy';
  return {
    apply: create(
      admission(kind, name, { spec: { matchConstraints: { resourceRules: rulesFor(resource) }, validations } }),
      admission(`${kind}Binding`, name, { spec: { policyName: name, validationActions: ['Deny'] } }),
    ),
    undo: `kubectl delete ${kind}Binding ${name}`,
  };
}

export const quota = (name: string, namespace: string, resource: string): Damage => ({
  apply: `kubectl create quota ${name} -n ${namespace} --hard=count/${resource}=0`,
  undo: `kubectl delete quota ${name} -n ${namespace} --ignore-not-found`,
});

export function redirectedApi(name: string): Damage {
  const [, version, group] = /^(\w+)\.(.*)/.exec(name) ?? [];
  const replace = (service?: object) =>
    `kubectl delete apiservice ${name} --ignore-not-found\n${create({
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name },
      spec: { group, version, groupPriorityMinimum: 100, versionPriority: 10, service },
    })}`;
  return { apply: replace({ name: 'gone', namespace: 'default' }), undo: replace() };
}

const hangingConversion = {
  strategy: 'Webhook',
  webhook: { conversionReviewVersions: ['v1'], clientConfig: { url: 'https://hook.test/hangs' } },
};
const schema = { openAPIV3Schema: { type: 'object' } };
const convertBy = (conversion: object | null) =>
  `kubectl patch crd toys.example.com --type=merge -p '${JSON.stringify({ spec: { conversion } })}'`;

const others: readonly Damage[] = [
  {
    apply: 'kubectl label namespace kube-system pod-security.kubernetes.io/enforce=restricted',
    undo: 'kubectl label namespace kube-system pod-security.kubernetes.io/enforce-',
  },
  {
    apply:
      'kubectl delete service kube-dns -n kube-system --ignore-not-found\nkubectl create service clusterip taken --clusterip=10.96.0.10 --tcp=80',
    undo: 'kubectl delete service taken',
  },
  {
    apply: [
      create({
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'toys.example.com' },
        spec: {
          group: 'example.com',
          scope: 'Cluster',
          names: { kind: 'Toy', plural: 'toys' },
          versions: ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema })),
        },
      }),
      create({ apiVersion: 'example.com/v1', kind: 'Toy', metadata: { name: 'ball' } }),
      convertBy(hangingConversion),
    ].join('\n'),
    undo: convertBy(null),
  },
];

export const deletions: readonly Damage[] = [
  'namespace kube-node-lease',
  'configmaps,serviceaccounts,services,pods,leases,roles,rolebindings --all -A',
  'endpoints,endpointslices --all -A',
  'csidrivers,storageclasses,csinodes --all',
  'flowschemas,prioritylevelconfigurations --all',
  'clocks --all',
  'ipaddresses --all',
  'nodes --all',
  'clusterroles --all',
  'clusterrolebindings --all',
].map((what) => ({ apply: `kubectl delete ${what} --wait=false` }));

const resources = ['*', '*/*', '*/status', 'configmaps', 'nodes', 'pods', 'leases', 'clusterroles', 'namespaces'];
const counted = ['configmaps', 'services', 'pods', 'serviceaccounts', 'leases.coordination.k8s.io'];
const apis = [
  'v1.',
  'v1.apps',
  'v1.rbac.authorization.k8s.io',
  'v1.apiregistration.k8s.io',
  'v1.admissionregistration.k8s.io',
  'v1alpha1.lab.drydock.dev',
];

/** Deletions come first, because the later rules would refuse them. Undo it from the end. */
export function randomDamage(pick: Pick): readonly Damage[] {
  const some = (make: (name: string) => Damage) => ['one', 'two'].slice(pick([0, 1, 1, 2])).map(make);
  return [
    ...[...deletions, ...others].filter(() => pick([true, false, false])),
    ...some((name) => quota(name, pick(['kube-system', 'default']), pick(counted))),
    ...some(() => redirectedApi(pick(apis))),
    ...some((name) => policy(name, pick(resources), pick(['Invalid', 'Forbidden', 'RequestEntityTooLarge']))),
    ...some((name) =>
      webhook(name, pick(['Validating', 'Mutating']), pick(resources), pick(['missing', 'hangs', '403', '503'])),
    ),
  ];
}
