import { ownValue } from '../../../base/index.ts';
import { splitApiVersion } from '../../../kubernetes/api/index.ts';
import type { ObjectName } from './links.ts';

/** What a kind is for. It decides the place and the colour of a box. */
export type KindFamily = 'pod' | 'workload' | 'network' | 'config' | 'storage' | 'access' | 'policy' | 'custom';

/** The API version of roles and bindings. */
export const rbacVersion = 'rbac.authorization.k8s.io/v1';
const gateway = 'gateway.networking.k8s.io/v1';

/** The kinds that the view knows. Boxes beside the pods stand in this order, and so do the links of a chain. */
export const drawnKinds: Readonly<
  Record<string, readonly [apiVersion: string, family: KindFamily, scope?: 'cluster']>
> = {
  Namespace: ['v1', 'policy', 'cluster'],
  Deployment: ['apps/v1', 'workload'],
  StatefulSet: ['apps/v1', 'workload'],
  DaemonSet: ['apps/v1', 'workload'],
  CronJob: ['batch/v1', 'workload'],
  ReplicaSet: ['apps/v1', 'workload'],
  ReplicationController: ['v1', 'workload'],
  Job: ['batch/v1', 'workload'],
  Pod: ['v1', 'pod'],
  Gateway: [gateway, 'network'],
  HTTPRoute: [gateway, 'network'],
  GRPCRoute: [gateway, 'network'],
  Ingress: ['networking.k8s.io/v1', 'network'],
  Service: ['v1', 'network'],
  PersistentVolumeClaim: ['v1', 'storage'],
  PersistentVolume: ['v1', 'storage', 'cluster'],
  StorageClass: ['storage.k8s.io/v1', 'storage', 'cluster'],
  ConfigMap: ['v1', 'config'],
  Secret: ['v1', 'config'],
  ServiceAccount: ['v1', 'access'],
  RoleBinding: [rbacVersion, 'access'],
  ClusterRoleBinding: [rbacVersion, 'access', 'cluster'],
  Role: [rbacVersion, 'access'],
  ClusterRole: [rbacVersion, 'access', 'cluster'],
  HorizontalPodAutoscaler: ['autoscaling/v2', 'policy'],
  NetworkPolicy: ['networking.k8s.io/v1', 'policy'],
  PodDisruptionBudget: ['policy/v1', 'policy'],
  ResourceQuota: ['v1', 'policy'],
  LimitRange: ['v1', 'policy'],
  CustomResourceDefinition: ['apiextensions.k8s.io/v1', 'policy', 'cluster'],
};

type Typed = Pick<ObjectName, 'apiVersion' | 'kind'>;

/** False for a custom kind, also if it has the name of a known one. */
export function isDrawnKind({ apiVersion, kind }: Typed): boolean {
  const known = ownValue(drawnKinds, kind)?.[0];
  return known === apiVersion || (known !== undefined && groupOf(known) === groupOf(apiVersion));
}

/** The kinds that decide the state of a line, with their groups. They get no box. */
const lookupKinds: Readonly<Record<string, string>> = {
  EndpointSlice: 'discovery.k8s.io',
  IngressClass: 'networking.k8s.io',
};

/** True for an EndpointSlice or an IngressClass. */
export const isLookupKind = ({ apiVersion, kind }: Typed): boolean =>
  Object.hasOwn(lookupKinds, kind) && lookupKinds[kind] === groupOf(apiVersion);

/** True for `deployment`, or for a Deployment in `v1`. It can't be a custom kind, because their groups have a dot. */
export function isMistypedKind(object: Typed): boolean {
  if (isDrawnKind(object) || groupOf(object.apiVersion).includes('.')) return false;
  return Object.keys(drawnKinds).some((kind) => kind.toLowerCase() === object.kind.toLowerCase());
}

/** True for a User or a Group. A binding names them, but they are no objects. */
export const isUserOrGroup = ({ apiVersion, kind }: Typed): boolean =>
  apiVersion === rbacVersion && (kind === 'User' || kind === 'Group');

/** True for a Role or a ClusterRole. */
export const isRole = (object: Typed): boolean => object.kind.endsWith('Role') && isDrawnKind(object);

/** True for a RoleBinding or a ClusterRoleBinding. */
export const isBinding = (object: Typed): boolean => object.kind.endsWith('RoleBinding') && isDrawnKind(object);

/** What a kind is for. */
export const familyOf = (object: Typed): KindFamily =>
  (isDrawnKind(object) ? drawnKinds[object.kind]?.[1] : undefined) ?? (isUserOrGroup(object) ? 'access' : 'custom');

/** Names a kind in a string: `Pod`, or `Backup.example.com` for a custom one. */
export const keyOfKind = (object: Typed): string =>
  isDrawnKind(object) ? object.kind : `${object.kind}.${groupOf(object.apiVersion)}`;

/** Names an object in a map. A known kind without namespaces ignores the one that is given. */
export const keyOfObject = (object: Omit<ObjectName, 'key'>): string =>
  `${keyOfKind(object)}/${namespaceOf(object) ?? ''}/${object.name}`;

/** Names an object. Without an apiVersion, the kind is the known one of this name. */
export function nameObject(kind: string, namespace: string | undefined, name: string, version?: string): ObjectName {
  const object = { apiVersion: version || (ownValue(drawnKinds, kind)?.[0] ?? ''), kind, namespace, name };
  return { ...object, namespace: namespaceOf(object), key: keyOfObject(object) };
}

const namespaceOf = (object: Omit<ObjectName, 'key'>): string | undefined =>
  isUserOrGroup(object) || (isDrawnKind(object) && drawnKinds[object.kind]?.[2] === 'cluster')
    ? undefined
    : object.namespace;
const groupOf = (apiVersion: string): string => splitApiVersion(apiVersion).group;
