import {
  isLabProvisioner,
  type PersistentVolume,
  persistentVolumes,
  volumeAnnotations,
  volumeAttachments,
} from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { isDeletionCandidate, removeFinalizer } from '../shared/finalizers.ts';
import { attachmentsByVolume } from '../shared/volume-lookups.ts';
import { type DiskService, driverWorkers } from './disk-service.ts';

/** Keeps a volume's object until its disk is deleted, in whichever order a user deletes claim and volume. */
export const deleterFinalizer = 'external-provisioner.volume.kubernetes.io/finalizer';

/** Deletes the released volumes whose policy is Delete, with their files. Kubernetes: kubernetes-csi/external-provisioner. */
export function startDeleter(context: ControllerContext, disks: DiskService): Disposable {
  const { client, informers } = context;
  const volumeClient = client.resource(persistentVolumes);
  const attachments = informers.informer(volumeAttachments);
  const attachmentsOf = attachmentsByVolume(informers);
  const loop = new ControlLoop(context);
  loop.on(attachments, { onDelete: ({ spec }) => loop.queue.add(spec.source.persistentVolumeName ?? '') });
  return loop.workOn(informers.informer(persistentVolumes), isOver, remove, driverWorkers);

  async function remove(volume: PersistentVolume): Promise<void> {
    const { name, resourceVersion, deletionTimestamp } = volume.metadata;
    await attachments.waitForSync();
    if (attachmentsOf(name).length > 0) return;
    if (deletionTimestamp === undefined) {
      // The precondition fails if somebody has just changed the policy to Retain.
      await unlessGone(volumeClient.delete({ name }, { preconditions: { resourceVersion } }));
      return;
    }
    if (isDisposable(volume)) await disks.remove(volume.spec.csi?.volumeHandle ?? '');
    await removeFinalizer(volumeClient, volume, deleterFinalizer);
  }
}

function isOver(volume: PersistentVolume): boolean {
  if (!isLabProvisioner(volume.metadata.annotations?.[volumeAnnotations.provisionedBy])) return false;
  if (volume.metadata.deletionTimestamp === undefined)
    return isDisposable(volume) && volume.status?.phase === 'Released';
  return isDeletionCandidate(volume, deleterFinalizer) && volume.status?.phase !== 'Bound';
}

const isDisposable = ({ spec }: PersistentVolume) => spec.persistentVolumeReclaimPolicy === 'Delete';
