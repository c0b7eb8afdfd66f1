import { labDriver, type VolumeAttachment, volumeAttachments } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { driverWorkers } from './disk-service.ts';

/** Confirms attachments. Every node reaches every disk of the lab at once. Kubernetes: kubernetes-csi/external-attacher. */
export const startAttacher: StartController = (context) => {
  const isWaiting = ({ spec, status }: VolumeAttachment) => spec.attacher === labDriver && !status?.attached;
  const confirm = async (attachment: VolumeAttachment) => {
    await unlessGone(
      context.client.resource(volumeAttachments).updateStatus({ ...attachment, status: { attached: true } }),
    );
  };
  return new ControlLoop(context).workOn(
    context.informers.informer(volumeAttachments),
    isWaiting,
    confirm,
    driverWorkers,
  );
};
