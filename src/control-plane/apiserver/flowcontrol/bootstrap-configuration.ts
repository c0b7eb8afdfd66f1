import {
  type FlowSchema,
  type FlowSchemaSpec,
  type KubernetesObject,
  mandatoryFlowSchemas,
  mandatoryPriorityLevels,
  type PriorityLevelConfiguration,
  type PriorityLevelConfigurationSpec,
} from '../../../kubernetes/api/index.ts';

/** Whether the server still maintains the object. Kubernetes: flowcontrol.AutoUpdateAnnotationKey. */
export const autoUpdateAnnotation = 'apf.kubernetes.io/autoupdate-spec';

export const group = 'flowcontrol.apiserver.k8s.io';

type Rules = NonNullable<FlowSchemaSpec['rules']>;
type Subjects = NonNullable<Rules[number]['subjects']>;
type ResourceRule = NonNullable<Rules[number]['resourceRules']>[number];

const anyResource: ResourceRule = {
  verbs: ['*'],
  apiGroups: ['*'],
  resources: ['*'],
  clusterScope: true,
  namespaces: ['*'],
};
const everything: Omit<Rules[number], 'subjects'> = {
  resourceRules: [anyResource],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
};
const leases = (verbs: readonly string[]): ResourceRule => ({
  verbs: [...verbs],
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  namespaces: ['*'],
});

const groups = (...names: readonly string[]): Subjects => names.map((name) => ({ kind: 'Group', group: { name } }));
const users = (...names: readonly string[]): Subjects => names.map((name) => ({ kind: 'User', user: { name } }));
const systemAccounts: Subjects = [{ kind: 'ServiceAccount', serviceAccount: { name: '*', namespace: 'kube-system' } }];
const everybody = groups('system:unauthenticated', 'system:authenticated');

function schema(
  level: string,
  precedence: number,
  method: 'ByUser' | 'ByNamespace' | undefined,
  rule: Rules[number],
): FlowSchemaSpec {
  return {
    priorityLevelConfiguration: { name: level },
    matchingPrecedence: precedence,
    ...(method === undefined ? {} : { distinguisherMethod: { type: method } }),
    rules: [rule],
  };
}

function level(
  shares: number,
  lendablePercent: number,
  queues: number,
  handSize: number,
): PriorityLevelConfigurationSpec {
  return {
    type: 'Limited',
    limited: {
      nominalConcurrencyShares: shares,
      lendablePercent,
      limitResponse: { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } },
    },
  };
}

const suggestedPriorityLevels: readonly (readonly [string, PriorityLevelConfigurationSpec])[] = [
  ['system', level(30, 33, 64, 6)],
  ['node-high', level(40, 25, 64, 6)],
  ['leader-election', level(10, 0, 16, 4)],
  ['workload-high', level(40, 50, 128, 6)],
  ['workload-low', level(100, 90, 128, 6)],
  ['global-default', level(20, 50, 128, 6)],
];

const suggestedFlowSchemas: readonly (readonly [string, FlowSchemaSpec])[] = [
  ['system-nodes', schema('system', 500, 'ByUser', { subjects: groups('system:nodes'), ...everything })],
  [
    'system-node-high',
    schema('node-high', 400, 'ByUser', {
      subjects: groups('system:nodes'),
      resourceRules: [{ ...anyResource, apiGroups: [''], resources: ['nodes', 'nodes/status'] }, leases(['*'])],
    }),
  ],
  [
    'probes',
    schema('exempt', 2, undefined, {
      subjects: everybody,
      nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
    }),
  ],
  [
    'system-leader-election',
    schema('leader-election', 100, 'ByUser', {
      subjects: [...users('system:kube-controller-manager', 'system:kube-scheduler'), ...systemAccounts],
      resourceRules: [leases(['get', 'create', 'update'])],
    }),
  ],
  [
    'kube-controller-manager',
    schema('workload-high', 800, 'ByNamespace', { subjects: users('system:kube-controller-manager'), ...everything }),
  ],
  [
    'kube-scheduler',
    schema('workload-high', 800, 'ByNamespace', { subjects: users('system:kube-scheduler'), ...everything }),
  ],
  [
    'kube-system-service-accounts',
    schema('workload-high', 900, 'ByNamespace', { subjects: systemAccounts, ...everything }),
  ],
  [
    'service-accounts',
    schema('workload-low', 9000, 'ByUser', { subjects: groups('system:serviceaccounts'), ...everything }),
  ],
  ['global-default', schema('global-default', 9900, 'ByUser', { subjects: everybody, ...everything })],
];

/** An object that the server maintains. The spec of a suggested one is corrected only if its annotation allows it. */
export interface BootstrapConfiguration<T extends KubernetesObject> {
  /** It has no uid and no resourceVersion. */
  readonly object: T;
  readonly mandatory: boolean;
}

function configurations<T extends KubernetesObject>(
  kind: string,
  suggested: Iterable<readonly [string, unknown]>,
  mandatory: Iterable<readonly [string, unknown]>,
): readonly BootstrapConfiguration<T>[] {
  const make = ([name, spec]: readonly [string, unknown]) =>
    ({
      apiVersion: `${group}/v1`,
      kind,
      metadata: { name, annotations: { [autoUpdateAnnotation]: 'true' } },
      spec,
    }) as unknown as T;
  return [
    ...Array.from(suggested, (each) => ({ object: make(each), mandatory: false })),
    ...Array.from(mandatory, (each) => ({ object: make(each), mandatory: true })),
  ];
}

/** Suggested objects come first, then mandatory ones. Kubernetes: apiserver/pkg/apis/flowcontrol/bootstrap. */
export const bootstrapPriorityLevels = configurations<PriorityLevelConfiguration>(
  'PriorityLevelConfiguration',
  suggestedPriorityLevels,
  mandatoryPriorityLevels,
);

/** Suggested objects come first, then mandatory ones. Kubernetes: apiserver/pkg/apis/flowcontrol/bootstrap. */
export const bootstrapFlowSchemas = configurations<FlowSchema>(
  'FlowSchema',
  suggestedFlowSchemas,
  mandatoryFlowSchemas,
);
