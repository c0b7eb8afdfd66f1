import { type JsonObject, placeholderPrefix } from '../../../base/index.ts';
import {
  isJsonObject,
  type KubernetesObject,
  type PodSpec,
  resourceRefs,
  type Service,
} from '../../../kubernetes/api/index.ts';
import { mapFields } from './built-images.ts';
import { asNew } from '../../../why/index.ts';

const labGroup = resourceRefs.AccessReport.group;
const serverMetadata = /^(uid|resourceVersion|generation|creationTimestamp|deletion\w+|managedFields|ownerReferences)$/;
/** Annotations that tie an object to its history or its manager in the lab. */
const bookkeeping =
  /^(kubectl\.kubernetes\.io\/last-applied|deployment\.kubernetes\.io\/|deprecated\.daemonset\.|meta\.helm\.sh\/|argocd\.argoproj\.io\/tracking-id)/;

/** True for a kind that only the lab has. */
export const isOfLabKind = ({ apiVersion }: JsonObject): boolean => String(apiVersion).startsWith(`${labGroup}/`);

/**
 * A manifest without what holds only in the lab: its annotations, the identity that `kubectl get -o yaml` prints, and
 * placeholders, which become their original images again.
 */
export function toPortable(manifest: object): JsonObject {
  const portable = mapFields(manifest, dropLabValues) as JsonObject;
  const { metadata } = portable;
  return isJsonObject(metadata)
    ? { ...portable, metadata: omit(metadata, (key) => serverMetadata.test(key)) }
    : portable;
}

function dropLabValues(key: string, value: unknown): unknown {
  if (key === 'image' && typeof value === 'string' && value.startsWith(placeholderPrefix))
    return value.slice(placeholderPrefix.length);
  if (key !== 'annotations' || !isJsonObject(value)) return value;
  return omit(value, (name) => name.startsWith(`${labGroup}/`));
}

/** A manifest for a live workload, pod or Service, without what the lab has assigned to it. */
export function manifestOfLive(live: KubernetesObject): JsonObject {
  const { apiVersion, kind } = live;
  const { metadata, spec } = kind === 'Pod' || kind === 'Job' ? asNew(live) : (live as Service);
  const { name, namespace, labels, annotations = {} } = metadata;
  return toPortable({
    apiVersion,
    kind,
    metadata: { name, namespace, labels, annotations: omit(annotations, (key) => bookkeeping.test(key)) },
    spec:
      kind === 'Pod'
        ? withoutTokenVolume(spec as PodSpec)
        : kind === 'Service'
          ? withoutAddresses(live as Service)
          : spec,
  });
}

/** Admission adds this volume under a random name, in each cluster anew. Debug containers can't be created with a pod. */
function withoutTokenVolume({ ephemeralContainers: _, ...spec }: PodSpec): unknown {
  const dropToken = (key: string, value: unknown) => {
    if ((key !== 'volumes' && key !== 'volumeMounts') || !Array.isArray(value)) return value;
    const own = value.filter(({ name }: { name: string }) => !name.startsWith('kube-api-access-'));
    return own.length === 0 ? undefined : own;
  };
  return mapFields(spec, dropToken);
}

function withoutAddresses({ spec }: Service): JsonObject {
  return {
    ...omit(spec, (key) => /^(clusterIPs?|ipFamilies|healthCheckNodePort)$/.test(key)),
    ...(spec.clusterIP === 'None' && { clusterIP: 'None' }),
    ports: spec.ports?.map(({ nodePort: _, ...port }) => port),
  };
}

const omit = (fields: object, isOmitted: (key: string) => boolean): JsonObject =>
  Object.fromEntries(Object.entries(fields).filter(([key]) => !isOmitted(key)));
