import { type PersistentVolume, persistentVolumes } from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import { addFinalizer, isDeletionCandidate, needsFinalizer, removeFinalizer } from '../shared/protection.ts';

const finalizer = 'kubernetes.io/pv-protection';

/** Lets a deleted volume go when no claim is bound to it any more. Kubernetes: pkg/controller/volume/pvprotection. */
export const startVolumeProtectionController: StartController = ({ client, clock, informers, runWorkers }) => {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const volumes = client.resource(persistentVolumes);
  const informer = informers.informer(persistentVolumes);
  const onChange = (volume: PersistentVolume): void => {
    if (needsFinalizer(volume, finalizer) || isDeletionCandidate(volume, finalizer)) queue.add(volume.metadata.name);
  };
  disposables.add(informer.addEventHandler({ onAdd: onChange, onUpdate: (_old, volume) => onChange(volume) }));
  disposables.add(runWorkers({ queue, concurrency: 1, reconcile }));
  return disposables;

  async function reconcile(name: string): Promise<ReconcileResult> {
    const volume = informer.lister.getByKey(name);
    if (volume === undefined) return reconciled;
    if (isDeletionCandidate(volume, finalizer) && volume.status?.phase !== 'Bound')
      await removeFinalizer(volumes, volume, finalizer);
    else if (needsFinalizer(volume, finalizer)) await addFinalizer(volumes, volume, finalizer);
    return reconciled;
  }
};
