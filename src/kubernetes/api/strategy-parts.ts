import type { KubernetesObject } from './meta.ts';
import { sameValue } from './same-value.ts';
import type { Labels } from './selectors/requirement.ts';
import { withField, withFieldsOf } from './with-fields.ts';

type WithStatus = KubernetesObject & { readonly status?: unknown };
type WithSpec = KubernetesObject & { readonly spec?: unknown };

/** The rules of a kind that has no status. Its generation counts the changes of its spec. */
export const countsSpecChanges = {
  prepareForCreate: <T extends WithSpec>(object: T) => withGeneration(object, 1),
  prepareForUpdate: <T extends WithSpec>(next: T, old: T) => bumpGeneration(next, old, !sameValue(next.spec, old.spec)),
};

/** The rules of a kind whose users write the spec and whose controller writes the status. New objects get `status`. */
export function specAndStatus<T extends WithSpec & WithStatus>(status: T['status']) {
  return {
    prepareForCreate: (object: T): T => withGeneration({ ...withoutStatus(object), status }, 1),
    prepareForUpdate: withStatusAndGenerationOf<T>,
    prepareForStatusUpdate: withSpecOf<T>,
  };
}

/** Returns `next` with the old status, and with a new generation only if the spec has changed. */
export function withStatusAndGenerationOf<T extends WithSpec & WithStatus>(next: T, old: T): T {
  return countsSpecChanges.prepareForUpdate(withStatusOf(next, old), old);
}

/** Gives an object without a spec an empty one. */
export function withSpec<T extends WithSpec>(object: T): T {
  return object.spec ? object : { ...object, spec: {} };
}

/** Removes the status, because clients can't create an object with one. */
export function withoutStatus<T extends WithStatus>(object: T): T {
  return withField(object, 'status', undefined);
}

/** Returns `next` with the old status, because a write to the main resource can't change it. */
export function withStatusOf<T extends WithStatus>(next: T, old: T): T {
  if (next.status === old.status) return next;
  return old.status === undefined ? withoutStatus(next) : { ...next, status: old.status };
}

/** Returns `next` with the old spec, because a write to the status subresource can't change it. */
export function withSpecOf<T extends WithSpec>(next: T, old: T): T {
  return next.spec === old.spec ? next : { ...next, spec: old.spec };
}

const keptByStatus = [
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
  'generation',
  'deletionTimestamp',
] as const;

/**
 * Like withSpecOf, for kinds whose status subresource can't change the metadata either.
 * Kubernetes: metav1.ResetObjectMetaForStatus.
 */
export function withSpecAndMetadataOf<T extends WithSpec>(next: T, old: T): T {
  return withField(withSpecOf(next, old), 'metadata', withFieldsOf(next.metadata, old.metadata, keptByStatus));
}

/** Sets metadata.generation. undefined removes it. */
export function withGeneration<T extends KubernetesObject>(object: T, generation: number | undefined): T {
  if (object.metadata.generation === generation) return object;
  if (generation !== undefined) return { ...object, metadata: { ...object.metadata, generation } };
  const { generation: _generation, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Returns `next` with the old generation, or the next one if the wanted state has changed. */
export function bumpGeneration<T extends KubernetesObject>(next: T, old: T, changed: boolean): T {
  return withGeneration(next, changed ? (old.metadata.generation ?? 0) + 1 : old.metadata.generation);
}

/** True for a new object, and for one whose wanted state has changed. */
export function hasNewGeneration(next: KubernetesObject, old: KubernetesObject | undefined): boolean {
  return old === undefined || next.metadata.generation !== old.metadata.generation;
}

/** Replaces an object's labels. */
export function withLabels<T extends KubernetesObject>(object: T, labels: Labels): T {
  return withField(object, 'metadata', withField(object.metadata, 'labels', labels));
}

/** Gives a workload without labels those of its template. */
export function withTemplateLabels<T extends KubernetesObject>(object: T, labels: Labels): T {
  return labels !== undefined && Object.keys(object.metadata.labels ?? {}).length === 0
    ? withLabels(object, labels)
    : object;
}

/** Sets one annotation of an object. */
export function withAnnotation<T extends KubernetesObject>(object: T, name: string, value: string): T {
  if (object.metadata.annotations?.[name] === value) return object;
  return {
    ...object,
    metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [name]: value } },
  };
}
