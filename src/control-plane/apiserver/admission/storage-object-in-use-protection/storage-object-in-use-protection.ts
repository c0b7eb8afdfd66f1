import type { AdmissionPlugin } from '../chain.ts';

/** Finalizers by resource.group. The controllers of the same name remove them when nobody uses the object any more. */
const finalizerOf: ReadonlyMap<string, string> = new Map([
  ['persistentvolumes.', 'kubernetes.io/pv-protection'],
  ['persistentvolumeclaims.', 'kubernetes.io/pvc-protection'],
  ['volumeattributesclasses.storage.k8s.io', 'kubernetes.io/vac-protection'],
]);

/** These finalizers protect objects while they are used. Kubernetes: admission/storage/storageobjectinuseprotection. */
export function storageObjectInUseProtection(): AdmissionPlugin {
  return {
    name: 'StorageObjectInUseProtection',
    handles: (definition, operation, subresource) =>
      operation === 'CREATE' &&
      subresource === undefined &&
      finalizerOf.has(`${definition.resource}.${definition.group}`),
    admit({ definition }, object) {
      const finalizer = finalizerOf.get(`${definition.resource}.${definition.group}`);
      const { finalizers = [] } = object.metadata;
      if (finalizer === undefined || finalizers.includes(finalizer)) return object;
      return { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] } };
    },
  };
}
