import { persistentVolumeClaims, persistentVolumes } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { whenNeeded } from '../shared/when-needed.ts';
import { startAttacher } from './attacher.ts';
import { startDeleter } from './deleter.ts';
import type { DiskService } from './disk-service.ts';
import { startProvisioner } from './provisioner.ts';
import { startRegistrar } from './registrar.ts';
import { startResizer } from './resizer.ts';

export type { DiskService } from './disk-service.ts';

/** The controllers of the lab's CSI driver. In other clusters they run in the driver's own pods. */
export function labDriverControllers(disks: DiskService): readonly StartController[] {
  return [
    whenNeeded(persistentVolumeClaims, startRegistrar),
    whenNeeded(persistentVolumeClaims, startProvisioner),
    whenNeeded(persistentVolumes, startAttacher),
    whenNeeded(persistentVolumes, (context) => startResizer(context, disks)),
    whenNeeded(persistentVolumes, (context) => startDeleter(context, disks)),
  ];
}
