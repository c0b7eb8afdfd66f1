import { labDriver, volumeAttachments } from '../../api/index.ts';
import type { StartController } from '../shared/context.ts';
import { unlessGone } from '../shared/retry.ts';
import { workOn } from './disk-service.ts';

/** Confirms attachments. Every node reaches every disk of the lab at once. Kubernetes: kubernetes-csi/external-attacher. */
export const startAttacher: StartController = (context) =>
  workOn(
    context,
    context.informers.informer(volumeAttachments),
    ({ spec, status }) => spec.attacher === labDriver && !status?.attached,
    (one) =>
      unlessGone(context.client.resource(volumeAttachments).updateStatus({ ...one, status: { attached: true } })),
  ).disposables;
