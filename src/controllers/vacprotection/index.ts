import {
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type VolumeAttributesClass,
  volumeAttributesClasses,
} from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import { addFinalizer, isDeletionCandidate, needsFinalizer, removeFinalizer } from '../shared/protection.ts';

const finalizer = 'kubernetes.io/vac-protection';
const byClass = 'volumeAttributesClass';

/** Lets a deleted class go when no volume or claim uses it. Kubernetes: pkg/controller/volume/vacprotection. */
export const startAttributesClassProtectionController: StartController = ({ client, clock, informers, runWorkers }) => {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const classes = client.resource(volumeAttributesClasses);
  const classInformer = informers.informer(volumeAttributesClasses);
  const volumeInformer = informers.informer(persistentVolumes);
  const claimInformer = informers.informer(persistentVolumeClaims);
  volumeInformer.addIndex(byClass, namesOfVolume);
  claimInformer.addIndex(byClass, namesOfClaim);

  const onClass = (object: VolumeAttributesClass): void => {
    if (needsFinalizer(object, finalizer) || isDeletionCandidate(object, finalizer)) queue.add(object.metadata.name);
  };
  const enqueue = (names: readonly string[]): void => {
    for (const name of names) queue.add(name);
  };
  disposables.add(classInformer.addEventHandler({ onAdd: onClass, onUpdate: (_old, object) => onClass(object) }));
  disposables.add(
    volumeInformer.addEventHandler({
      onUpdate: (old) => enqueue(namesOfVolume(old)),
      onDelete: (volume) => enqueue(namesOfVolume(volume)),
    }),
  );
  disposables.add(
    claimInformer.addEventHandler({
      onUpdate: (old) => enqueue(namesOfClaim(old)),
      onDelete: (claim) => enqueue(namesOfClaim(claim)),
    }),
  );
  disposables.add(runWorkers({ queue, concurrency: 1, reconcile }));
  return disposables;

  async function reconcile(name: string): Promise<ReconcileResult> {
    await Promise.all([volumeInformer.waitForSync(), claimInformer.waitForSync()]);
    const object = classInformer.lister.getByKey(name);
    if (object === undefined) return reconciled;
    const isUsed =
      volumeInformer.lister.countByIndex(byClass, name) > 0 || claimInformer.lister.countByIndex(byClass, name) > 0;
    if (isDeletionCandidate(object, finalizer)) {
      if (!isUsed) await removeFinalizer(classes, object, finalizer);
    } else if (needsFinalizer(object, finalizer)) await addFinalizer(classes, object, finalizer);
    return reconciled;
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
