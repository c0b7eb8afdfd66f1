import {
  compareQuantities,
  parseQuantity,
  type PersistentVolumeClaim,
  type StorageClass,
  storageClassOf,
} from '../../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

/** Only bound claims may grow, if their class allows it. Kubernetes: admission/storage/persistentvolume/resize. */
export function persistentVolumeClaimResize(classes: ResourceCache): AdmissionPlugin {
  return {
    name: 'PersistentVolumeClaimResize',
    handles: ['UPDATE persistentvolumeclaims'],
    validate(call, object, oldObject) {
      const claim = object as PersistentVolumeClaim;
      const old = oldObject as PersistentVolumeClaim;
      if (compareQuantities(sizeOf(claim), sizeOf(old)) <= 0) return;
      if (old.status?.phase !== 'Bound') throw forbid(call, 'Only bound persistent volume claims can be expanded');
      const className = storageClassOf(claim);
      const storageClass = classes.objects.get('', className)?.object as StorageClass | undefined;
      if (className !== '' && storageClassOf(old) === className && storageClass?.allowVolumeExpansion === true) return;
      throw forbid(
        call,
        'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
      );
    },
  };
}

function sizeOf({ spec }: PersistentVolumeClaim) {
  return parseQuantity(spec.resources?.requests?.['storage'] ?? '0');
}
