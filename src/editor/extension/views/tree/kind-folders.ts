import { say } from '../../../../base/index.ts';
import { apiVersionOf, type KubernetesObject, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import { revisionInSecret } from '../../../../project/index.ts';
import { viewedResources } from '../../../../why/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { gapText } from './other-cluster-lines.ts';
import { isWatched, leaf, section, type TreeEntry, type TreeSource } from './tree-entry.ts';

/** The order of kinds in a namespace. All other kinds follow, sorted by name. */
const kindOrder = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Service',
  'EndpointSlice',
  'Ingress',
  'NetworkPolicy',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'ServiceAccount',
  'Role',
  'RoleBinding',
  'ResourceQuota',
  'LimitRange',
  'Lease',
];
/** Kinds that are not shown in a namespace, because they come and go by themselves or are shown elsewhere. */
const hiddenKinds: ReadonlySet<string> = new Set([
  'Event',
  'Endpoints',
  'ControllerRevision',
  'PodTemplate',
  'PodMetrics',
  'CSIStorageCapacity',
  'Binding',
  'LocalSubjectAccessReview',
]);
const clusterKinds: ReadonlySet<string> = new Set([
  'PersistentVolume',
  'StorageClass',
  'ClusterRole',
  'ClusterRoleBinding',
  'CustomResourceDefinition',
  'IngressClass',
  'PriorityClass',
  'RuntimeClass',
  'ValidatingWebhookConfiguration',
  'MutatingWebhookConfiguration',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'APIService',
  'CertificateSigningRequest',
]);
/** These stand below the control plane, or in the Raft view. They change too often to be watched for a count. */
const planeKinds: ReadonlySet<string> = new Set(['RaftMember', 'RaftEntry']);

/** A folder for each kind that has no namespaces. */
export function clusterFolders(source: TreeSource): readonly TreeEntry[] {
  return source.resources
    .filter(
      (resource) =>
        !resource.namespaced &&
        isWatched(resource) &&
        !planeKinds.has(resource.kind) &&
        (clusterKinds.has(resource.kind) || isOwnGroup(resource.group)),
    )
    .map((resource) =>
      source.other && !Object.hasOwn(viewedResources, resource.kind)
        ? closedFolder(resource, undefined)
        : folder(resource, undefined, source),
    );
}

/** A folder for each custom kind of another cluster. */
export function customFolders(namespace: string, source: TreeSource): readonly TreeEntry[] {
  return namespacedKinds(source)
    .filter(({ group }) => isOwnGroup(group))
    .map((resource) => closedFolder(resource, namespace));
}

/** A folder for each kind that has objects in a namespace. */
export function namespaceFolders(namespace: string, source: TreeSource): readonly TreeEntry[] {
  const all = namespacedKinds(source);
  // Another cluster may have hundreds of custom kinds. Each is watched only after its folder was opened.
  const now = source.other === undefined ? all : all.filter(({ group }) => !isOwnGroup(group));
  const folders = now
    .map((resource) => folder(resource, namespace, source))
    // Of the kinds that the user may not list, only Pods is named: it says why a namespace looks empty.
    .filter(({ description, expandable, label }) => expandable !== 'no' || (label === 'Pods' && description !== '0'));
  if (now.length === all.length) return folders;
  const label = source.text('Custom resources');
  return [...folders, section(`custom/${namespace}`, label, '', { kind: 'customKinds', namespace }, 'collapsed')];
}

function namespacedKinds(source: TreeSource): readonly ServedResource[] {
  return source.resources
    .filter(
      (resource) =>
        resource.namespaced &&
        isWatched(resource) &&
        !hiddenKinds.has(resource.kind) &&
        (kindOrder.includes(resource.kind) || isOwnGroup(resource.group)),
    )
    .filter(
      (resource, index, all) =>
        all.findIndex((other) => other.group === resource.group && other.kind === resource.kind) === index,
    ) // the preferred version
    .sort(compareKinds);
}

/** Sorts the common kinds first, and the others by name. */
export function compareKinds(a: ServedResource, b: ServedResource): number {
  const order = (kind: string) => (kindOrder.includes(kind) ? kindOrder.indexOf(kind) : kindOrder.length);
  return order(a.kind) - order(b.kind) || a.kind.localeCompare(b.kind);
}

/** The objects that a kind's folder lists. Helm's Secrets stand below their release instead. */
export function objectsInFolder(
  resource: ServedResource,
  namespace: string | undefined,
  source: TreeSource,
): readonly KubernetesObject[] {
  const isSecret = resource.group === '' && resource.kind === 'Secret';
  const objects: KubernetesObject[] = [];
  for (const object of source.objects(resource) ?? []) {
    const isHere = namespace === undefined || object.metadata.namespace === namespace;
    if (isHere && !(isSecret && revisionInSecret(object))) objects.push(object);
  }
  return objects;
}

function folder(resource: ServedResource, namespace: string | undefined, source: TreeSource): TreeEntry {
  const objects = objectsInFolder(resource, namespace, source);
  const count = objects.length;
  const isListed = ({ kind, name }: ObjectRef): boolean =>
    kind !== 'Secret' || objects.some(({ metadata }) => metadata.name === name);
  // Otherwise a closed folder would hide what is wrong in it.
  const trouble = source.reasons.find(
    ({ health, object, writtenAs }) =>
      health !== 'none' &&
      [object, writtenAs].some(
        (ref) =>
          ref?.kind === resource.kind && (namespace === undefined || ref.namespace === namespace) && isListed(ref),
      ),
  );
  const gap = source.other?.gapOf(resource);
  const description =
    gap === undefined ? String(count) : gap === 'tooMany' ? `${count}+` : (gapText(resource, source) ?? '');
  const closed = closedFolder(resource, namespace);
  return {
    ...closed,
    description,
    icon: trouble?.health ?? 'folder',
    expandable: count === 0 && gap !== 'tooMany' ? 'no' : 'collapsed',
    accessibleLabel: `${closed.label} ${description}${trouble === undefined ? '' : ` ${say(trouble.short, source.text)}`}`,
  };
}

/** A folder that knows nothing of its objects, so it starts no watch. */
function closedFolder(resource: ServedResource, namespace: string | undefined): TreeEntry {
  const id = `folder/${namespace ?? ''}/${resource.group}/${resource.resource}`;
  return {
    ...leaf(id, pluralOf(resource.kind), '', 'folder', 'folder'),
    expandable: 'collapsed',
    tooltip: `${apiVersionOf(resource)} ${resource.kind}`,
    target: { kind: 'objects', resource, ...(namespace === undefined ? {} : { namespace }) },
  };
}

/** True for groups that do not belong to Kubernetes: those of CustomResourceDefinitions and of the lab itself. */
const isOwnGroup = (group: string) => group.includes('.') && !group.endsWith('.k8s.io');

/** The plural of a kind for headings: Pods, Ingresses, NetworkPolicies. */
export function pluralOf(kind: string): string {
  if (/(s|x|ch)$/.test(kind)) return kind === 'Endpoints' ? kind : `${kind}es`;
  return /[^aeiou]y$/.test(kind) ? `${kind.slice(0, -1)}ies` : `${kind}s`;
}
