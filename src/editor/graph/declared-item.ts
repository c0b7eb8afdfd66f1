import { isJsonObject } from '../../kubernetes/api/index.ts';
import { configValuesOf, declaredCaptionOf, factOf, permissionsOf } from './describe-object.ts';
import type { ContainerDetails, Details, GraphItem, UsedObject, VolumeDetails, WorkloadItem } from './graph-item.ts';
import { initRoleOf } from './pod-state.ts';
import { drawnKindOf, familyOf, isBoxlessKind, isRole, keyOfObject } from './relations/kinds.ts';
import type { Links, ObjectName } from './relations/links.ts';
import { findAll, labelsAt, listAt, numberAt, stringAt, valueAt } from './relations/read-fields.ts';
import { declaredLinksOf } from './relations/read-links.ts';
import { hostsInConfigMap, settingsOf } from './relations/read-settings.ts';
import { firstClaimsOf, ownSelectorOf, usesOfPod } from './relations/references.ts';

type Name = Omit<ObjectName, 'key'>;

const withReplicas: ReadonlySet<string> = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet']);

/** The item of a manifest in a file. In place of a status, it says what the manifest asks for. */
export function manifestToItem(manifest: unknown, named: Name): GraphItem {
  const item = toDeclaredItem(manifest, named, true);
  const details = { ...item.details, caption: declaredCaptionOf(manifest, item) };
  return { ...item, uid: keyOfObject(named), isManifest: true, details };
}

/** The part of an item that follows from an object's spec. A manifest may be half typed, so no field's shape is trusted. */
export function toDeclaredItem(object: unknown, named: Name, isDetailed: boolean): GraphItem {
  const { apiVersion, namespace, name } = named;
  const kind = drawnKindOf(named);
  const links = declaredLinksOf(object, kind, namespace);
  const pod = podIn(object, named);
  const item: GraphItem = {
    uid: '',
    apiVersion,
    kind: named.kind,
    ...(namespace === undefined ? {} : { namespace }),
    name,
    createdAt: '',
    ...links,
    labels: pod && labelsAt(pod, 'metadata.labels'),
    uses: pod && usesOf(object, pod, named, isDetailed),
    ...(familyOf(named) === 'workload' && declaredWorkloadParts(object, kind)),
  };
  // Of the kinds without a box, only a node has details.
  if (!isDetailed || (isBoxlessKind(named) && named.kind !== 'Node')) return item;
  return {
    ...item,
    hosts: kind === 'ConfigMap' ? hostsInConfigMap(object) : undefined,
    settings: pod && !hasWorkloadAbove(object) ? settingsOf(pod) : undefined,
    details: { ...detailsOf(object, named, links), ...(pod && podDetailsOf(pod)) },
  };
}

/** A pod, or the template of a workload. Undefined for other kinds. */
export function podIn(object: unknown, named: Name): object | undefined {
  const family = familyOf(named);
  if (family !== 'pod' && family !== 'workload') return undefined;
  const templatePath = named.kind === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template';
  const pod = family === 'pod' ? object : valueAt(object, templatePath);
  return isJsonObject(pod) ? pod : {};
}

function usesOf(object: unknown, pod: object, named: Name, isDetailed: boolean): readonly UsedObject[] | undefined {
  if (!isDetailed && named.kind !== 'Pod') return undefined;
  const all = usesOfPod(pod, named);
  const uses = isDetailed
    ? [...all, ...firstClaimsOf(object, named.name)]
    : all.filter(([kind]) => kind !== 'ServiceAccount').map(([kind, name]): UsedObject => [kind, name]);
  return uses.length === 0 ? undefined : uses;
}

function declaredWorkloadParts(workload: unknown, kind: string): Pick<WorkloadItem, 'wanted' | 'claimTemplates'> {
  const claimTemplates = findAll(workload, 'spec.volumeClaimTemplates[].metadata.name').map(({ text }) => text);
  return {
    wanted: withReplicas.has(kind) ? (numberAt(workload, 'spec.replicas') ?? 1) : undefined,
    claimTemplates: claimTemplates.length === 0 ? undefined : claimTemplates,
  };
}

const hasWorkloadAbove = (object: unknown): boolean =>
  listAt(object, 'metadata.ownerReferences').some(
    (owner) => familyOf({ apiVersion: stringAt(owner, 'apiVersion'), kind: stringAt(owner, 'kind') }) === 'workload',
  );

function detailsOf(object: unknown, named: Name, { selector }: Links): Details {
  const kind = drawnKindOf(named);
  return {
    fact: factOf(object, kind) || selector?.text || undefined,
    ownSelector: familyOf(named) === 'workload' ? ownSelectorOf(object, kind) : undefined,
    permissions: isRole(named) ? permissionsOf(object) : undefined,
    values: kind === 'ConfigMap' ? configValuesOf(object) : undefined,
  };
}

function podDetailsOf(pod: object): Details {
  const initContainers = listAt(pod, 'spec.initContainers');
  const all = [...initContainers, ...listAt(pod, 'spec.containers')];
  const containers = all.map(
    (container, index): ContainerDetails => ({
      name: stringAt(container, 'name'),
      image: stringAt(container, 'image'),
      port: numberAt(listAt(container, 'ports')[0], 'containerPort'),
      role: index < initContainers.length ? initRoleOf(stringAt(container, 'restartPolicy')) : undefined,
    }),
  );
  const volumes = findAll(pod, 'spec.volumes[].name')
    .filter(({ text }) => !text.startsWith('kube-api-access-')) // every pod gets the volume with its token
    .map(({ text, parent }) => volumeDetailsOf(text, parent as object, all));
  return { containers, volumes: volumes.length === 0 ? undefined : volumes };
}

function volumeDetailsOf(name: string, volume: object, containers: readonly unknown[]): VolumeDetails {
  const mounts = containers.flatMap((container) => listAt(container, 'volumeMounts'));
  const mount = mounts.findLast((each) => stringAt(each, 'name') === name);
  const sources = ['persistentVolumeClaim.claimName', 'configMap.name', 'secret.secretName'];
  return {
    type: Object.keys(volume).find((key) => key !== 'name') ?? '',
    name: sources.map((path) => stringAt(volume, path)).find((source) => source !== '') ?? name,
    mountPath: stringAt(mount, 'mountPath'),
  };
}
