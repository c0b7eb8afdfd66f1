import { jsonEqual } from '../../../../base/index.ts';
import type { KubernetesObject, Pod, PodSpec, ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import { hasPodTemplate, podTemplateOf } from '../pod-template.ts';

type Container = PodSpec['containers'][number];

const notedCoreResources: ReadonlySet<string> = new Set(
  'pods configmaps secrets services persistentvolumes persistentvolumeclaims'.split(' '),
);
const rbac = 'rbac.authorization.k8s.io';
/** CustomResourceDefinitions change what others write: with their defaults, and with conversion webhooks. */
export const definitions = { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' } as const;

/**
 * True for pods, objects from which pods are made, files and variables of pods, custom resources (an operator may make
 * pods for them), Services (they open ports of the machine), volumes and claims (they can lead a pod to a node's
 * keys), and RBAC, because rights allow to make all of these.
 */
export function isNoted(definition: ResourceDefinition): boolean {
  const { group, resource, custom } = definition;
  return (
    (group === '' && notedCoreResources.has(resource)) ||
    hasPodTemplate(definition) ||
    custom !== undefined ||
    group === rbac ||
    (group === definitions.group && resource === definitions.resource)
  );
}

/** True if the change brings no programs, for example if it only scales or labels. */
export function hasSamePrograms(
  definition: ResourceDefinition,
  next: KubernetesObject,
  old: KubernetesObject,
): boolean {
  if (hasPodTemplate(definition)) return isSamePod(podTemplateOf(definition, next), podTemplateOf(definition, old));
  if (definition.resource === 'pods' && definition.group === '') return isSamePod(next as Pod, old as Pod);
  // ClusterRoles are aggregated by their labels.
  if (definition.group === rbac && !jsonEqual(next.metadata.labels, old.metadata.labels)) return false;
  if (definition.custom !== undefined && !jsonEqual(next.metadata.annotations, old.metadata.annotations)) return false;
  return jsonEqual({ ...next, metadata: undefined }, { ...old, metadata: undefined });
}

type PodLike = { readonly metadata?: Partial<KubernetesObject['metadata']>; readonly spec?: PodSpec } | undefined;

function isSamePod(next: PodLike, old: PodLike): boolean {
  if (!jsonEqual(programsOf(next?.spec), programsOf(old?.spec))) return false;
  const { labels, annotations } = next?.metadata ?? {};
  return (
    !readsMetadata(next?.spec) ||
    (jsonEqual(labels, old?.metadata?.labels) && jsonEqual(annotations, old?.metadata?.annotations))
  );
}

/** The node of a pod and its resources don't change its programs. */
function programsOf(spec: PodSpec | undefined) {
  const plain = (containers: readonly Container[] | undefined) =>
    containers?.map((container) => ({ ...container, resources: undefined }));
  return {
    ...spec,
    nodeName: undefined,
    containers: plain(spec?.containers),
    initContainers: plain(spec?.initContainers),
  };
}

/** True if a pod gets variables or files from its own labels or annotations, which it does through a fieldPath. */
function readsMetadata(spec: PodSpec | undefined): boolean {
  return /"fieldPath":"metadata\.(?:labels|annotations)/.test(JSON.stringify(spec ?? {}));
}
