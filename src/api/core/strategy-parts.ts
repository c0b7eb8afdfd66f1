import type { KubernetesObject } from '../meta.ts';

type WithStatus = KubernetesObject & { readonly status?: unknown };

/** All verbs of a stored resource, in discovery's order. */
export const allVerbs: readonly string[] = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
];
/** The verbs of the subresources status and scale. */
export const subresourceVerbs: readonly string[] = ['get', 'patch', 'update'];

/** Removes the status, because clients can't create an object with one. */
export function withoutStatus<T extends WithStatus>(object: T): T {
  if (object.status === undefined) return object;
  const { status: _status, ...rest } = object;
  return rest as T;
}

/** Returns `next` with the old status, because a write to the main resource can't change it. */
export function withStatusOf<T extends WithStatus>(next: T, old: T): T {
  if (next.status === old.status) return next;
  if (old.status === undefined) return withoutStatus(next);
  return { ...next, status: old.status };
}

/** Returns `next` with the old spec, because a write to the status subresource can't change it. */
export function withSpecOf<T extends KubernetesObject & { readonly spec?: unknown }>(next: T, old: T): T {
  return next.spec === old.spec ? next : { ...next, spec: old.spec };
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
export function withLabels<T extends KubernetesObject>(
  object: T,
  labels: Readonly<Record<string, string>> | undefined,
): T {
  if (object.metadata.labels === labels) return object;
  if (labels !== undefined) return { ...object, metadata: { ...object.metadata, labels } };
  const { labels: _labels, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Sets the fields that are not undefined. Returns the same object if it has these values already. */
export function withFields<T extends object>(
  object: T,
  values: { readonly [K in keyof T]?: NoInfer<T[K]> | undefined },
): T {
  let changes: Partial<T> | undefined;
  for (const field in values) {
    const value = values[field];
    if (value === undefined || value === object[field]) continue;
    changes ??= {};
    changes[field] = value;
  }
  return changes === undefined ? object : { ...object, ...changes };
}

/** Maps a list. Returns the same list object if no item has changed. */
export function mapShared<T>(items: readonly T[], map: (item: T, index: number) => T): readonly T[] {
  let result: T[] | undefined;
  for (let index = 0; index < items.length; index += 1) {
    const item = items[index] as T;
    const mapped = map(item, index);
    if (result === undefined && mapped !== item) result = items.slice(0, index);
    if (result !== undefined) result.push(mapped);
  }
  return result ?? items;
}

/** Sets one annotation of an object. */
export function withAnnotation<T extends KubernetesObject>(object: T, name: string, value: string): T {
  if (object.metadata.annotations?.[name] === value) return object;
  return {
    ...object,
    metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [name]: value } },
  };
}
