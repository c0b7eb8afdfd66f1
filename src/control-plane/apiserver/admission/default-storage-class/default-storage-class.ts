import {
  type KubernetesObject,
  type PersistentVolumeClaim,
  saysDefaultClass,
} from '../../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { defaultClassOf } from '../default-class.ts';

const classBeta = 'volume.beta.kubernetes.io/storage-class';

/** Gives a claim without a class the default class. Kubernetes: admission/storage/storageclass/setdefault. */
export function defaultStorageClass(classes: ResourceCache): AdmissionPlugin {
  const defaultClass = defaultClassOf(classes, ({ metadata }) => saysDefaultClass(metadata.annotations ?? {}));
  return {
    name: 'DefaultStorageClass',
    handles: ['CREATE persistentvolumeclaims'],
    admit(_call, object) {
      const claim = object as PersistentVolumeClaim;
      if (claim.metadata.annotations?.[classBeta] !== undefined || claim.spec.storageClassName !== undefined)
        return claim;
      const name = defaultClass()?.metadata.name;
      return name === undefined
        ? claim
        : ({ ...claim, spec: { ...claim.spec, storageClassName: name } } as KubernetesObject);
    },
  };
}
