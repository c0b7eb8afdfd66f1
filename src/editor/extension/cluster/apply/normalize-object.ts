import {
  annotationLastApplied,
  apiVersionOf,
  applyDefaults,
  builtinResources,
  type Decoded,
  decodeStrict,
  isJsonObject,
  type JsonObject,
  type JSONSchemaProps,
  type KubernetesObject,
  type Pod,
  schemaOf,
} from '../../../../kubernetes/api/index.ts';

/**
 * An object as the API server would store it under the kind and name of `live`, without its status and without what
 * tools add to every object. Undefined if it does not fit its kind. defaults: the schema of a custom kind.
 */
export function normalizeObject(
  object: unknown,
  { apiVersion, kind, metadata: { name } }: KubernetesObject,
  defaults: JSONSchemaProps | undefined,
): Decoded | undefined {
  if (!isJsonObject(object)) return undefined;
  const { status: _, metadata, ...rest } = object;
  const written = { ...rest, apiVersion, kind, metadata: { ...writtenMetadata(metadata), name } };
  const definition = builtinResources.find((known) => known.kind === kind && apiVersionOf(known) === apiVersion);
  const schema = definition && schemaOf(definition.schema);
  try {
    if (definition === undefined || schema === undefined)
      return { value: applyDefaults(written, defaults) as object, unknownFields: [] };
    const { value, unknownFields } = decodeStrict(written, schema);
    const stored = definition.strategy.defaults(value as KubernetesObject);
    return { value: kind === 'Pod' ? withoutDefaultTolerations(stored as Pod) : stored, unknownFields };
  } catch {
    return undefined;
  }
}

const serverMetadata = /^(namespace|uid|resourceVersion|generation|selfLink|\w+Timestamp|deletion\w+|managedFields)$/;

function writtenMetadata(metadata: unknown): JsonObject {
  const { labels, annotations, ...rest } = isJsonObject(metadata) ? metadata : ({} as JsonObject);
  return {
    ...(without(rest, (key) => serverMetadata.test(key)) as JsonObject),
    labels: without(labels ?? {}, (key, value) => key === 'app.kubernetes.io/managed-by' && value === 'Helm'),
    annotations: without(annotations ?? {}, (key) => key === annotationLastApplied || key.startsWith('meta.helm.sh/')),
  };
}

const without = (map: unknown, isLeftOut: (key: string, value: unknown) => boolean): unknown =>
  isJsonObject(map) ? Object.fromEntries(Object.entries(map).filter(([key, value]) => !isLeftOut(key, value))) : map;

/** Admission appends these to a list that has one owner, so managedFields can't tell them from the manifest's. */
function withoutDefaultTolerations(pod: Pod): Pod {
  const tolerations = (pod.spec.tolerations ?? []).filter(
    ({ key = '', tolerationSeconds }) => !(key.startsWith('node.kubernetes.io/') && tolerationSeconds === 300),
  );
  return { ...pod, spec: { ...pod.spec, tolerations } };
}
