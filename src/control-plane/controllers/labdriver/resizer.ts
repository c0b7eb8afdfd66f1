import {
  capacityBytes,
  formatTime,
  labDriver,
  needsExpansion,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  requestedBytes,
} from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import { objectReference } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { type DiskService, driverWorkers } from './disk-service.ts';

const waitsForNodeText = 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

/**
 * Makes a volume as large as its claim now asks. The kubelet of a pod that uses it does the rest. Kubernetes:
 * kubernetes-csi/external-resizer.
 */
export function startResizer(context: ControllerContext, disks: DiskService): Disposable {
  const { client, clock, informers, recorder } = context;
  const volumes = informers.informer(persistentVolumes);
  return new ControlLoop(context).workOn(
    informers.informer(persistentVolumeClaims),
    needsExpansion,
    resize,
    driverWorkers,
  );

  async function resize(claim: PersistentVolumeClaim): Promise<void> {
    await volumes.waitForSync();
    const volume = volumes.lister.getByKey(claim.spec.volumeName ?? '');
    if (volume?.spec.csi?.driver !== labDriver) return;
    const storage = claim.spec.resources?.requests?.['storage'] ?? '0';
    const { allocatedResources, allocatedResourceStatuses } = claim.status ?? {};
    if (allocatedResources?.['storage'] === storage && allocatedResourceStatuses?.['storage'] === 'NodeResizePending')
      return disks.grow(volume.spec.csi.volumeHandle);

    const reference = objectReference(persistentVolumeClaims, claim);
    const condition = (type: string) => ({ type, status: 'True', lastTransitionTime: formatTime(clock.nowMs()) });
    const resizing = condition('Resizing');
    const setStatus = (step: string, ...conditions: readonly object[]) => {
      const status = { conditions, allocatedResources: { storage }, allocatedResourceStatuses: { storage: step } };
      return client.resource(persistentVolumeClaims).patch(claim.metadata, { status }, { subresource: 'status' });
    };
    await setStatus('ControllerResizeInProgress', resizing);
    recorder.event(reference, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`);
    if (capacityBytes(volume) < requestedBytes(claim))
      await client.resource(persistentVolumes).patch(volume.metadata, { spec: { capacity: { storage } } });
    await setStatus('NodeResizePending', resizing, {
      ...condition('FileSystemResizePending'),
      message: waitsForNodeText,
    });
    recorder.event(reference, 'Normal', 'FileSystemResizeRequired', 'Require file system resize of volume on node');
  }
}
