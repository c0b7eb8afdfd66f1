import {
  annotationDeploymentRevision,
  type KubernetesObject,
  labelHelper,
  type Pod,
  labDriverAccount,
} from '../../../kubernetes/api/index.ts';
import { podState } from '../pod-state.ts';
import { configValuesOf, declaredState, detailOf, liveState, permissionsOf } from './describe-object.ts';
import { familyOf, isDrawnKind, isRole, nameObject } from './kinds.ts';
import type { ContainerItem, ObjectItem, ObjectName, PodParts, Reference } from './object-item.ts';
import { findAll, labelsAt, listAt, numberAt, stringAt, valueAt } from './read-fields.ts';
import { servicePortsOf } from './read-routes.ts';
import { ownSelectorOf, podSelectorOf, referencesOf, referencesOfPod } from './references.ts';

/** Takes from an object of a cluster what is drawn. Returns undefined for the lab's own helper pods. */
export function toObjectItem(object: KubernetesObject, apiVersion: string, kind: string): ObjectItem | undefined {
  const { uid = '', name = '', namespace, creationTimestamp, ownerReferences, labels, annotations } = object.metadata;
  if (labels?.[labelHelper] !== undefined) return undefined;
  const named = nameObject(kind, namespace, name, apiVersion);
  const known = isDrawnKind(named) ? kind : '';
  const owner = ownerReferences?.find(({ controller }) => controller === true) ?? ownerReferences?.[0];
  const parts = declaredParts(object, named);
  const wanted = known === 'DaemonSet' ? (numberAt(object, 'status.desiredNumberScheduled') ?? 0) : parts.wanted;
  return {
    ...parts,
    uid,
    createdAt: String(creationTimestamp ?? ''),
    owner: owner && {
      ...nameObject(owner.kind, owner.kind === 'Node' ? undefined : namespace, owner.name, owner.apiVersion),
      uid: owner.uid,
    },
    wanted,
    revision: known === 'ReplicaSet' ? Number(annotations?.[annotationDeploymentRevision]) || undefined : undefined,
    isBuiltIn: isBuiltIn(object, known) || undefined,
    ...(known === 'Pod'
      ? { health: 'none', run: { ...podState(object as Pod), node: (object as Pod).spec.nodeName } }
      : liveState(object, known, wanted)),
  };
}

/** The same for a manifest, whose fields may have any shape. */
export function manifestToObjectItem(manifest: unknown, named: ObjectName): ObjectItem {
  const parts = declaredParts(manifest, named);
  const state = declaredState(manifest, named, parts.wanted);
  return { ...parts, ...state, uid: named.key, createdAt: '' };
}

const withReplicas: ReadonlySet<string> = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet']);

function declaredParts(object: unknown, named: ObjectName): Omit<ObjectItem, 'uid' | 'createdAt' | 'health'> {
  const kind = isDrawnKind(named) ? named.kind : '';
  const selector = podSelectorOf(object, kind);
  const pod = podPartsOf(object, named);
  const images = pod?.containers.filter(({ isInit }) => !isInit).map(({ image }) => image.replace(/^.*\//, ''));
  return {
    ...named,
    references: referencesOf(object, kind, named.namespace),
    selector,
    ownSelector: familyOf(named) === 'workload' ? ownSelectorOf(object, kind) : undefined,
    permissions: isRole(named) ? permissionsOf(object) : undefined,
    ports: kind === 'Service' ? servicePortsOf(object) : undefined,
    clusterIp: kind === 'Service' ? stringAt(object, 'spec.clusterIP') : undefined,
    values: kind === 'ConfigMap' ? configValuesOf(object) : undefined,
    pod,
    wanted: withReplicas.has(kind) ? (numberAt(object, 'spec.replicas') ?? 1) : undefined,
    ...chooseDetail(detailOf(object, kind), selector?.text, [...new Set(images)].join(', ')),
  };
}

function podPartsOf(object: unknown, named: ObjectName): PodParts | undefined {
  const family = familyOf(named);
  if (family !== 'pod' && family !== 'workload') return undefined;
  const path = named.kind === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template';
  const pod = family === 'pod' ? object : valueAt(object, path);
  const containersAt = (list: string, isInit?: true): readonly ContainerItem[] =>
    listAt(pod, list).map((each) => ({ name: stringAt(each, 'name'), image: stringAt(each, 'image'), isInit }));
  const emptyDirs = findAll(pod, 'spec.volumes[].name').filter(
    ({ parent }) => valueAt(parent, 'emptyDir') !== undefined,
  );
  return {
    emptyDirs: emptyDirs.length === 0 ? undefined : emptyDirs.map(({ text }) => text),
    labels: labelsAt(pod, 'metadata.labels'),
    containers: [...containersAt('spec.initContainers', true), ...containersAt('spec.containers')],
    references: [...referencesOfPod(pod, named.namespace), ...claimsOf(object, named)],
  };
}

/** The claims whose names no field of the pod has: those of ephemeral volumes, and of a StatefulSet's first pod. */
function claimsOf(object: unknown, { kind, namespace, name }: ObjectName): readonly Reference[] {
  const claim = (field: string, claimName: string, need?: 'implied'): Reference => ({
    to: nameObject('PersistentVolumeClaim', namespace, claimName),
    field,
    relation: 'uses',
    need,
  });
  if (kind === 'Pod')
    return findAll(object, 'spec.volumes[].name')
      .filter(({ parent }) => valueAt(parent, 'ephemeral') !== undefined)
      .map(({ field, text }) => claim(field.replace(/name$/, 'ephemeral'), `${name}-${text}`, 'implied'));
  return findAll(object, 'spec.volumeClaimTemplates[].metadata.name').map(({ field, text }) =>
    claim(field, `${text}-${name}-0`, 'implied'),
  );
}

function isBuiltIn({ metadata }: KubernetesObject, kind: string): boolean {
  const { name, namespace, labels, annotations } = metadata;
  switch (kind) {
    case 'ConfigMap':
      return name === 'kube-root-ca.crt';
    case 'ServiceAccount':
      return name === 'default';
    case 'Service':
      return name === 'kubernetes' && namespace === 'default';
    case 'ClusterRole':
    case 'ClusterRoleBinding':
      return (
        labels?.['kubernetes.io/bootstrapping'] !== undefined ||
        /^(system|kubeadm):/.test(name) ||
        name === labDriverAccount
      );
    case 'StorageClass':
      return annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
    case 'CustomResourceDefinition':
      return name.endsWith('.k8s.io');
    default:
      return false;
  }
}

function chooseDetail(
  own: string,
  selector: string | undefined,
  images: string,
): Pick<ObjectItem, 'detail' | 'detailFact'> {
  if (own) return { detail: own };
  if (selector) return { detail: selector, detailFact: 'labels' };
  return images ? { detail: images, detailFact: 'image' } : {};
}
