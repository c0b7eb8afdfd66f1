import type { JsonObject, KubernetesObject } from '../../../kubernetes/api/index.ts';

/** An object while kustomizations change it. */
export interface Resource {
  readonly object: KubernetesObject;
  /** Its earlier names. Overlays may refer to it by them. */
  readonly names: readonly string[];
  /** True if a hash of its contents is added to its name when everything else is done. */
  readonly isHashed: boolean;
}

/** True if this is the resource's name or one of its earlier names. */
export const isNamed = ({ object, names }: Resource, name: string): boolean =>
  object.metadata.name === name || names.includes(name);

/** The resource with other metadata. */
export function withMetadata(resource: Resource, metadata: Partial<KubernetesObject['metadata']>): Resource {
  const { object } = resource;
  return { ...resource, object: { ...object, metadata: { ...object.metadata, ...metadata } } };
}

/** The resource under another name. */
export function renamed(resource: Resource, name: string): Resource {
  const before = resource.object.metadata.name;
  return name === before ? resource : withMetadata({ ...resource, names: [...resource.names, before] }, { name });
}

/**
 * Changes every object inside a value, the inner ones first. visit also gets the keys on the way to the object, without
 * list positions.
 */
export function mapObjects(
  value: unknown,
  visit: (object: JsonObject, path: readonly string[]) => JsonObject,
  path: readonly string[] = [],
): unknown {
  if (Array.isArray(value)) return value.map((item) => mapObjects(item, visit, path));
  if (typeof value !== 'object' || value === null) return value;
  return visit(
    Object.fromEntries(Object.entries(value).map(([key, field]) => [key, mapObjects(field, visit, [...path, key])])),
    path,
  );
}
