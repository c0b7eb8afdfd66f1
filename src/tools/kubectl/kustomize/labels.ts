import type { JsonObject, KubernetesObject } from '../../../kubernetes/api/index.ts';
import { expectField } from './check-form.ts';
import { mapObjects, type Resource, withMetadata } from './resource.ts';

type Pairs = Readonly<Record<string, string>>;

const templated = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|ReplicationController|Job|CronJob)$/;

/** Adds labels to an object. toTemplates: also to its pod templates. toSelectors: also to its selectors. */
export function addLabels(resource: Resource, pairs: Pairs, toTemplates: boolean, toSelectors: boolean): Resource {
  expectField(resource.object, 'metadata/labels', 'MappingNode');
  if (toTemplates && templated.test(resource.object.kind ?? ''))
    expectField(resource.object, 'spec/template/metadata/labels', 'MappingNode');
  const labelled = withMetadata(resource, { labels: { ...resource.object.metadata.labels, ...pairs } });
  const { kind = '' } = labelled.object;
  const visit = (object: JsonObject, path: readonly string[]): JsonObject => {
    const place = path.join('.');
    const add = (key: string) => withPairs(object, key, pairs);
    if (toTemplates && templated.test(kind) && /(template|jobTemplate|volumeClaimTemplates)$/i.test(place)) {
      if (place.endsWith('volumeClaimTemplates') && !toSelectors) return object;
      return { ...object, metadata: withPairs(object['metadata'], 'labels', pairs) };
    }
    if (!toSelectors) return object;
    if (place === 'spec' && templated.test(kind)) expectField(object, 'selector', 'MappingNode');
    if (
      place === 'spec' &&
      /^(Service|ReplicationController)$/.test(kind) &&
      (kind !== 'Service' || !isExternal(object))
    )
      return add('selector');
    if (place === 'spec.selector' && /^(Deployment|ReplicaSet|StatefulSet|DaemonSet)$/.test(kind))
      return add('matchLabels');
    const isSelector = /(^spec\.selector|[sS]elector)$/.test(place) && object['matchLabels'] !== undefined;
    return isSelector && /^(Job|PodDisruptionBudget|NetworkPolicy|Deployment|StatefulSet)$/.test(kind)
      ? add('matchLabels')
      : object;
  };
  return { ...labelled, object: mapObjects(labelled.object, visit) as KubernetesObject };
}

/** Adds annotations to an object and to the pods that it makes. */
export function addAnnotations(resource: Resource, pairs: Pairs): Resource {
  const annotated = withMetadata(resource, { annotations: { ...resource.object.metadata.annotations, ...pairs } });
  if (!templated.test(annotated.object.kind ?? '')) return annotated;
  const visit = (object: JsonObject, path: readonly string[]) =>
    /^(template|jobTemplate)$/.test(path.at(-1) ?? '')
      ? { ...object, metadata: withPairs(object['metadata'], 'annotations', pairs) }
      : object;
  return { ...annotated, object: mapObjects(annotated.object, visit) as KubernetesObject };
}

const isExternal = (spec: JsonObject): boolean => spec['type'] === 'ExternalName';

function withPairs(holder: unknown, key: string, pairs: Pairs): JsonObject {
  expectField(holder, key, 'MappingNode');
  const fields = holder as JsonObject | undefined;
  return { ...fields, [key]: { ...(fields?.[key] as Pairs | undefined), ...pairs } };
}
