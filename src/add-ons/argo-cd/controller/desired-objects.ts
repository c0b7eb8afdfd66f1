import {
  type Application,
  type KubernetesObject,
  type ResourceKey,
  splitApiVersion,
  trackingAnnotation,
} from '../../../kubernetes/api/index.ts';
import { argoCdNamespace, deepFreeze, serverText } from '../../../base/index.ts';
import type { ServedResource } from '../../../control-plane/controllers/shared/index.ts';
import { optionsProblem } from './unsupported-settings.ts';

/** An object as git wants it in the cluster. */
export interface Target {
  readonly key: ResourceKey & { readonly version: string };
  readonly object: KubernetesObject;
  /** Undefined if the cluster does not know the kind. */
  readonly resource: ServedResource | undefined;
  readonly wave: number;
}

/** Kinds that others need come first in their wave. */
const firstKinds =
  'Namespace NetworkPolicy ResourceQuota LimitRange PriorityClass ServiceAccount Secret ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleBinding Role RoleBinding Service'.split(
    ' ',
  );

/** `apps/Deployment/shop/web` */
export function keyText({ group = '', kind, namespace = '', name }: ResourceKey): string {
  return `${group}/${kind}/${namespace}/${name}`;
}

/** The key of an object that is in the cluster. */
export function keyOfLive({ group, version, kind }: ServedResource, { metadata }: KubernetesObject): Target['key'] {
  const { namespace, name } = metadata;
  return { ...(group ? { group } : {}), version, kind, ...(namespace ? { namespace } : {}), name };
}

/** The name by which the objects of an Application know it. */
export function instanceOf({ metadata: { namespace, name } }: Application): string {
  return namespace === argoCdNamespace ? name : `${namespace}_${name}`;
}

/** The sync options in the annotation of an object, e.g. Prune=false. */
export function optionsOf({ metadata }: KubernetesObject): readonly string[] {
  return `${metadata.annotations?.['argocd.argoproj.io/sync-options'] ?? ''}`.split(/[\s,]+/).filter(Boolean);
}

/** Gives the manifests their namespace and tracking annotation, in the order of a sync. Or says what is wrong. */
export function targetsOf(
  application: Application,
  manifests: readonly KubernetesObject[],
  served: readonly ServedResource[],
): readonly Target[] | string {
  const targets = new Map<string, Target>();
  const home = application.spec.destination?.namespace;
  for (const manifest of manifests) {
    const { apiVersion = '', kind = '', metadata } = manifest;
    const { name, annotations } = metadata;
    const hook = annotations?.['argocd.argoproj.io/hook'] ?? annotations?.['helm.sh/hook'];
    if (/^(?:Skip|test(?:-\w+)?|(?:pre|post)-rollback)$/.test(hook ?? '')) continue; // Argo CD never runs these
    if (hook !== undefined)
      return serverText(
        '{0} {1} is a {2} hook, and the lab runs no hooks. Order it with the annotation argocd.argoproj.io/sync-wave instead.',
        kind,
        name,
        hook,
      );
    const problem = optionsProblem(optionsOf(manifest));
    if (problem !== undefined) return `${kind} ${name}: ${problem}`;
    const { group, version } = splitApiVersion(apiVersion);
    const resource = served.find((each) => each.group === group && each.version === version && each.kind === kind);
    const namespace = resource?.namespaced === false ? undefined : metadata.namespace || home;
    if (resource?.namespaced && !namespace)
      return serverText(
        'Namespace for {0} {1}/{2}, Kind={3} is missing. Write it as destination.namespace.',
        name,
        group,
        version,
        kind,
      );
    const place = namespace ? { namespace } : {};
    const key = { ...(group ? { group } : {}), version, kind, ...place, name };
    if (targets.has(keyText(key))) return `Resource ${keyText(key)} appeared 2 times among application resources.`;
    const id = `${instanceOf(application)}:${group}/${kind}:${namespace ?? home ?? ''}/${name}`;
    // A manifest that was copied from a cluster has fields that can't be applied.
    const { namespace: _, uid: _uid, resourceVersion: _version, managedFields: _fields, ...written } = metadata;
    const object = deepFreeze({
      ...manifest,
      metadata: {
        ...(written as typeof metadata),
        ...place,
        annotations: { ...annotations, [trackingAnnotation]: id },
      },
    });
    const wave = Math.trunc(Number(annotations?.['argocd.argoproj.io/sync-wave'])) || 0;
    targets.set(keyText(key), { key, object, resource, wave });
  }
  const rankOf = ({ key }: Target) =>
    firstKinds.includes(key.kind) ? firstKinds.indexOf(key.kind) : firstKinds.length;
  return [...targets.values()].sort((a, b) => a.wave - b.wave || rankOf(a) - rankOf(b));
}
