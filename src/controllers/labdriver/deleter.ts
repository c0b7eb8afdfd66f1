import {
  isLabProvisioner,
  type PersistentVolume,
  persistentVolumes,
  volumeAnnotations,
  volumeAttachments,
} from '../../api/index.ts';
import type { Disposable } from '../../base/index.ts';
import { attachmentsByVolume } from '../shared/claims.ts';
import type { ControllerContext } from '../shared/context.ts';
import { isDeletionCandidate, removeFinalizer } from '../shared/protection.ts';
import { unlessGone } from '../shared/retry.ts';
import { type DiskService, workOn } from './disk-service.ts';

/** Keeps a volume's object until its disk is deleted, in whichever order a user deletes claim and volume. */
export const deleterFinalizer = 'external-provisioner.volume.kubernetes.io/finalizer';

/** Deletes the released volumes whose policy is Delete, with their files. Kubernetes: kubernetes-csi/external-provisioner. */
export function startDeleter(context: ControllerContext, disks: DiskService): Disposable {
  const { client, informers } = context;
  const volumeClient = client.resource(persistentVolumes);
  const attachments = informers.informer(volumeAttachments);
  const attachmentsOf = attachmentsByVolume(informers);
  const { disposables, look } = workOn(context, informers.informer(persistentVolumes), isOver, remove);
  disposables.add(
    attachments.addEventHandler({ onDelete: ({ spec }) => look(spec.source.persistentVolumeName ?? '') }),
  );
  return disposables;

  async function remove(volume: PersistentVolume): Promise<unknown> {
    const { name, resourceVersion, deletionTimestamp } = volume.metadata;
    await attachments.waitForSync();
    if (attachmentsOf(name).length > 0) return undefined;
    // The precondition fails if somebody has just changed the policy to Retain.
    if (deletionTimestamp === undefined)
      return unlessGone(volumeClient.delete({ name }, { preconditions: { resourceVersion } }));
    if (isDisposable(volume)) await disks.remove(volume.spec.csi?.volumeHandle ?? '');
    return removeFinalizer(volumeClient, volume, deleterFinalizer);
  }
}

function isOver(volume: PersistentVolume): boolean {
  if (!isLabProvisioner(volume.metadata.annotations?.[volumeAnnotations.provisionedBy])) return false;
  if (volume.metadata.deletionTimestamp === undefined)
    return isDisposable(volume) && volume.status?.phase === 'Released';
  return isDeletionCandidate(volume, deleterFinalizer) && volume.status?.phase !== 'Bound';
}

const isDisposable = ({ spec }: PersistentVolume) => spec.persistentVolumeReclaimPolicy === 'Delete';
