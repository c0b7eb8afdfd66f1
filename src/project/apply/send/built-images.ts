import { fieldsOf, type JsonObject, objectsOf, textOf } from '../../../base/index.ts';
import { dockerNameOf, hasBuildSuffix, withoutBuildSuffix } from '../../../formats/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import { specPath } from '../../../why/index.ts';

/** Gives a manifest the builds of its images that the live object runs. The cluster has them under no other name. */
export function keepBuiltImages<T>(manifest: T, live: unknown): T {
  const running = containerImagesOf(live).filter(hasBuildSuffix);
  const pairs = containerImagesOf(manifest).flatMap((image) =>
    running
      .filter((built) => withoutBuildSuffix(built) === dockerNameOf(image))
      .map((built) => [image, built] as const),
  );
  return pairs.length === 0 ? manifest : (withBuiltImages(manifest as object, new Map(pairs)) as T);
}

/** The pod template of a workload, or a pod itself. The manifest may be malformed. */
export const podTemplateOf = (object: unknown): JsonObject =>
  fieldsOf(object, ...specPath(textOf(fieldsOf(object)['kind'])).slice(0, -1));

/** The images of a pod or a workload. */
export function containerImagesOf(object: unknown): readonly string[] {
  const { initContainers, containers } = fieldsOf(podTemplateOf(object), 'spec');
  return [...objectsOf(initContainers), ...objectsOf(containers)].flatMap(({ image }) => textOf(image) || []);
}

/** Gives containers the images that were built for them. No registry has those, so the policy Always would fail. */
export function withBuiltImages(manifest: object, built: ReadonlyMap<unknown, string>): JsonObject {
  const replaceImage = (container: unknown) => {
    const image = built.get(fieldsOf(container)['image']);
    return image === undefined ? container : { ...(container as JsonObject), image, imagePullPolicy: 'IfNotPresent' };
  };
  return mapFields(manifest, (key, value) =>
    (key === 'containers' || key === 'initContainers') && Array.isArray(value) ? value.map(replaceImage) : value,
  ) as JsonObject;
}

/** Replaces the value of each field, at any depth. A field whose new value is undefined is removed. */
export function mapFields(value: unknown, replace: (key: string, value: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapFields(item, replace));
  if (!isJsonObject(value)) return value;
  const fields = Object.entries(value).map(([key, field]) => [key, mapFields(replace(key, field), replace)]);
  return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
}
