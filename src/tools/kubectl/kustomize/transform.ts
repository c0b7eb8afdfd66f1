import type { JsonObject, KubernetesObject } from '../../../kubernetes/api/index.ts';
import { patchSchemaOf } from '../resources/patch-schema.ts';
import { expectField } from './check-form.ts';
import type { Image, Kustomization } from './kustomization.ts';
import { addAnnotations, addLabels } from './labels.ts';
import { isNamed, mapObjects, renamed, type Resource, withMetadata } from './resource.ts';

const clusterKinds =
  /^(Namespace|Node|PersistentVolume|ClusterRole|ClusterRoleBinding|CustomResourceDefinition|StorageClass|PriorityClass|IngressClass|RuntimeClass|CSIDriver|CSINode|VolumeAttachment|APIService|\w+WebhookConfiguration|\w+AdmissionPolicy(Binding)?|FlowSchema|PriorityLevelConfiguration|CertificateSigningRequest|DeviceClass|IPAddress|ServiceCIDR)$/;

/** Kinds whose names stay as they are. */
const fixedNames = /^(CustomResourceDefinition|APIService|Namespace)$/;

/** What the simple fields of a kustomization do to one resource, in kustomize's order. */
export function transform(resource: Resource, kustomization: Kustomization): Resource {
  const { namespace = '', namePrefix = '', nameSuffix = '', labels = [], images = [], replicas = [] } = kustomization;
  let result = namespace === '' ? resource : withNamespace(resource, namespace);
  if (!fixedNames.test(result.object.kind ?? ''))
    result = renamed(result, `${namePrefix}${result.object.metadata.name}${nameSuffix}`);
  for (const { pairs, includeSelectors = false, includeTemplates = false } of labels)
    result = addLabels(result, pairs, includeTemplates || includeSelectors, includeSelectors);
  if (kustomization.commonLabels !== undefined) result = addLabels(result, kustomization.commonLabels, true, true);
  if (kustomization.commonAnnotations !== undefined) result = addAnnotations(result, kustomization.commonAnnotations);
  for (const { name, count = 0 } of replicas) {
    if (!isScaled(result, name)) continue;
    expectField(result.object, 'spec/replicas', 'ScalarNode');
    result = { ...result, object: withSpec(result.object, { replicas: count }) };
  }
  if (images.length === 0) return result;
  // Custom kinds may have other things under these names.
  const isBuiltIn = patchSchemaOf(result.object.apiVersion ?? '', result.object.kind ?? '') !== undefined;
  for (const spec of isBuiltIn ? ['spec', 'spec/template/spec'] : [])
    for (const list of ['containers', 'initContainers'])
      expectField(result.object, `${spec}/${list}[]/image`, 'ScalarNode');
  const object = mapObjects(result.object, (inner, path) => withImage(inner, path, images)) as KubernetesObject;
  return { ...result, object };
}

/** True if an entry of `replicas` with this name means the resource. */
export const isScaled = (resource: Resource, name: string): boolean =>
  isNamed(resource, name) &&
  /^(Deployment|ReplicationController|ReplicaSet|StatefulSet)$/.test(resource.object.kind ?? '');

const withSpec = (object: KubernetesObject, fields: JsonObject): KubernetesObject =>
  ({ ...object, spec: { ...(object as { readonly spec?: object }).spec, ...fields } }) as KubernetesObject;

function withNamespace(resource: Resource, namespace: string): Resource {
  const { kind = '' } = resource.object;
  if (kind === 'Namespace') return renamed(resource, namespace);
  const placed = clusterKinds.test(kind) ? resource : withMetadata(resource, { namespace });
  if (!/^(Cluster)?RoleBinding$/.test(kind)) return placed;
  const visit = (object: JsonObject, path: readonly string[]): JsonObject =>
    path.at(-1) === 'subjects' && object['kind'] === 'ServiceAccount' && object['name'] === 'default'
      ? { ...object, namespace }
      : object;
  return { ...placed, object: mapObjects(placed.object, visit) as KubernetesObject };
}

function withImage(object: JsonObject, path: readonly string[], images: readonly Image[]): JsonObject {
  const { image } = object;
  if (typeof image !== 'string' || !/^(initC|c)ontainers$/.test(path.at(-1) ?? '')) return object;
  const [, name = '', rest = ''] = /^(.+?)((?::[^:/@]+)?(?:@.+)?)$/.exec(image) ?? [];
  const change = images.find((item) => item.name === name);
  if (change === undefined) return object;
  const { newName = name, newTag, digest } = change;
  const tag = newTag === undefined || newTag === '' ? '' : `:${newTag}`;
  return { ...object, image: newName + (digest ? `${tag}@${digest}` : tag || rest) };
}
