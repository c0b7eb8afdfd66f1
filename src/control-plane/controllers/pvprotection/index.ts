import { persistentVolumes } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { protectWhileUsed } from '../shared/finalizers.ts';

const finalizer = 'kubernetes.io/pv-protection';

/** Lets a deleted volume go when no claim is bound to it any more. Kubernetes: pkg/controller/volume/pvprotection. */
export const startVolumeProtectionController: StartController = (context) =>
  protectWhileUsed(new ControlLoop(context), persistentVolumes, finalizer, ({ status }) => status?.phase === 'Bound');
