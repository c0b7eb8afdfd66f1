import {
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type VolumeAttributesClass,
  volumeAttributesClasses,
} from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { protectWhileUsed } from '../shared/finalizers.ts';

const finalizer = 'kubernetes.io/vac-protection';
const byClass = 'volumeAttributesClass';

/** Lets a deleted class go when no volume or claim uses it. Kubernetes: pkg/controller/volume/vacprotection. */
export const startAttributesClassProtectionController: StartController = (context) => {
  const { informers } = context;
  const loop = new ControlLoop(context);
  const volumeInformer = informers.informer(persistentVolumes);
  const claimInformer = informers.informer(persistentVolumeClaims);
  volumeInformer.addIndex(byClass, namesOfVolume);
  claimInformer.addIndex(byClass, namesOfClaim);

  const enqueue = (names: readonly string[]): void => {
    for (const name of names) loop.queue.add(name);
  };
  loop.on(volumeInformer, {
    onUpdate: (old) => enqueue(namesOfVolume(old)),
    onDelete: (volume) => enqueue(namesOfVolume(volume)),
  });
  loop.on(claimInformer, {
    onUpdate: (old) => enqueue(namesOfClaim(old)),
    onDelete: (claim) => enqueue(namesOfClaim(claim)),
  });
  return protectWhileUsed(loop, volumeAttributesClasses, finalizer, isUsed);

  async function isUsed({ metadata: { name } }: VolumeAttributesClass): Promise<boolean> {
    await Promise.all([volumeInformer.waitForSync(), claimInformer.waitForSync()]);
    return [volumeInformer, claimInformer].some(({ lister }) => lister.countByIndex(byClass, name) > 0);
  }
};

function namesOfVolume({ spec }: PersistentVolume): readonly string[] {
  return spec.volumeAttributesClassName ? [spec.volumeAttributesClassName] : [];
}

function namesOfClaim({ spec, status }: PersistentVolumeClaim): readonly string[] {
  const names = [
    spec.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ];
  return [...new Set(names.filter((name): name is string => name !== undefined && name !== ''))];
}
