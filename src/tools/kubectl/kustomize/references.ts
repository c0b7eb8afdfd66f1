import type { JsonObject, KubernetesObject } from '../../../kubernetes/api/index.ts';
import { mapObjects, type Resource } from './resource.ts';

/**
 * For each kind, the fields that refer to objects of this kind by name, as `object.field`. Kubernetes: kustomize's
 * namereference config.
 */
const references: Readonly<Record<string, string>> = {
  'configMap.name': 'ConfigMap',
  'configMapRef.name': 'ConfigMap',
  'configMapKeyRef.name': 'ConfigMap',
  'secret.name': 'Secret',
  'secret.secretName': 'Secret',
  'secretRef.name': 'Secret',
  'secretKeyRef.name': 'Secret',
  'imagePullSecrets.name': 'Secret',
  'tls.secretName': 'Secret',
  'persistentVolumeClaim.claimName': 'PersistentVolumeClaim',
  'spec.serviceAccountName': 'ServiceAccount',
  'spec.serviceAccount': 'ServiceAccount',
  'service.name': 'Service',
  'spec.serviceName': 'Service',
};

/** Updates references to renamed objects. before: the same resources before they were renamed. */
export function fixReferences(before: readonly Resource[], after: readonly Resource[]): readonly Resource[] {
  const isRenamed = after.some(
    (resource, index) => resource.object.metadata.name !== before[index]?.object.metadata.name,
  );
  if (!isRenamed && after.every(({ names }) => names.length === 0)) return after;
  const newName = (kind: string, name: unknown): unknown => {
    const sameKind = after
      .map((resource, index) => ({ resource, index }))
      .filter(({ resource }) => resource.object.kind === kind);
    const found =
      sameKind.find(({ index }) => before[index]?.object.metadata.name === name) ??
      sameKind.find(({ resource }) => resource.names.includes(String(name)));
    return found?.resource.object.metadata.name ?? name;
  };
  const visit = (object: JsonObject, path: readonly string[]): JsonObject => {
    const parent = path.at(-1) ?? '';
    if (path[0] === 'metadata' || path[0] === 'data') return object;
    if (parent === 'subjects' && object['kind'] === 'ServiceAccount') {
      const name = newName('ServiceAccount', object['name']);
      const account = after.find((item) => item.object.kind === 'ServiceAccount' && item.object.metadata.name === name);
      const namespace = account?.object.metadata.namespace;
      return { ...object, name, ...(namespace === undefined ? {} : { namespace }) };
    }
    if (/^(roleRef|scaleTargetRef)$/.test(parent))
      return { ...object, name: newName(String(object['kind']), object['name']) };
    return Object.fromEntries(
      Object.entries(object).map(([key, value]) => {
        const kind = typeof value === 'string' ? references[`${parent}.${key}`] : undefined;
        return [key, kind === undefined ? value : newName(kind, value)];
      }),
    );
  };
  return after.map((resource) => ({ ...resource, object: mapObjects(resource.object, visit) as KubernetesObject }));
}
