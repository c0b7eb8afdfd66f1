import { isSystemNamespace, type KubernetesObject, trackingAnnotation } from '../../../kubernetes/api/index.ts';
import { labelsAt, podSelectorOf, referencesOf, referencesOfPod, valueAt } from '../../graph/index.ts';

/** What the scene and the finished steps have left in a lab. Plain JSON, because it is stored with the progress. */
export interface Inventory {
  /** The UID of the namespace `default`. In another lab, a missing object was not deleted. */
  readonly labUid: string;
  readonly items: readonly InventoryItem[];
}

/** An object, with enough of it to tell who needs it once it is gone. */
export interface InventoryItem {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
  /** Only for an image of Docker, whose object has an encoded name. */
  readonly image?: string | undefined;
  /** For a workload, those of its pods. */
  readonly labels: Readonly<Record<string, string>>;
  /** The keys of the objects that it needs, and of those that need it, such as the subjects of a binding. */
  readonly uses: readonly string[];
  readonly usedBy: readonly string[];
  /** The pods that a Service leads to. */
  readonly podSelector?: string | undefined;
}

/** The kinds that are or make pods. */
export const podMakers: readonly string[] = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'CronJob',
  'Job',
  'Pod',
];

/** The kinds that a step can need although no check reads them. */
export const commonKinds: readonly string[] = [
  'Namespace',
  ...podMakers,
  'Service',
  'Ingress',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'ServiceAccount',
  'Role',
  'RoleBinding',
  'HorizontalPodAutoscaler',
  'DockerContainer',
  'DockerImage',
];

const recreatedByKubernetes = ['ServiceAccount/default', 'ConfigMap/kube-root-ca.crt', 'Service/kubernetes'];

/** Identifies an object by its name, so one that is created again counts as the same. */
export const itemKey = ({ kind, namespace = '', name }: Pick<InventoryItem, 'kind' | 'namespace' | 'name'>): string =>
  `${kind}/${namespace}/${name}`;

/** True if a controller brings the object back, or removes it by itself. */
export function isManaged(object: KubernetesObject, kind: string): boolean {
  const { name, namespace = '', ownerReferences = [], annotations = {} } = object.metadata;
  return (
    ownerReferences.length > 0 ||
    isSystemNamespace(namespace) ||
    ['Event', 'Endpoints', 'Lease'].includes(kind) ||
    recreatedByKubernetes.includes(`${kind}/${name}`) ||
    trackingAnnotation in annotations ||
    'pv.kubernetes.io/provisioned-by' in annotations ||
    valueAt(object, 'spec.ttlSecondsAfterFinished') !== undefined
  );
}

/** Reads an object or a manifest. The caller gives its kind and namespace, which either may lack. */
export function toInventoryItem(object: KubernetesObject, kind: string, namespace: string | undefined): InventoryItem {
  const pod = valueAt(object, 'spec.template') ?? valueAt(object, 'spec.jobTemplate.spec.template') ?? object;
  const references = [...referencesOf(object, kind, namespace), ...referencesOfPod(pod, namespace)].filter(
    ({ need }) => need !== 'optional' && need !== 'implied',
  );
  return {
    kind,
    namespace,
    name: object.metadata.name,
    image: kind === 'DockerImage' ? String(valueAt(object, 'status.image')) : undefined,
    labels: labelsAt(pod, 'metadata.labels'),
    uses: references.map(({ to }) => itemKey(to)),
    usedBy: references.flatMap(({ to, relation }) => (relation === 'binds' ? itemKey(to) : [])),
    podSelector: kind === 'Service' ? podSelectorOf(object, kind)?.text : undefined,
  };
}
