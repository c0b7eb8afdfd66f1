import {
  isLabProvisioner,
  labDriver,
  labStorageClass,
  type PersistentVolumeClaim,
} from '../../../../kubernetes/api/index.ts';
import { objectKey } from '../../../../kubernetes/client/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { maxNodeScore, type SchedulerPlugin } from '../../framework/interface.ts';

/**
 * Prefers the node on which another pod has a ReadWriteOnce volume of this pod, because elsewhere the pod would wait until
 * that one ends. Only the lab has this plugin: courses are written for clusters whose default class shares a node's folder.
 */
export function createVolumeLocality(cache: VolumeCache): SchedulerPlugin {
  /** Other classes of the lab's driver stay like the disks of a cloud. */
  const isLikeFolder = (claim: PersistentVolumeClaim) => {
    const { metadata, provisioner } = cache.classOf(claim) ?? {};
    return isLabProvisioner(provisioner) && (provisioner !== labDriver || metadata?.name === labStorageClass);
  };
  return {
    name: 'VolumeLocality',
    retryOn: [],
    score({ pod }, table, rows) {
      for (const claim of cache.claimsOf(pod)) {
        if (claim.spec.accessModes?.some((mode) => mode.endsWith('Many')) || !isLikeFolder(claim)) continue;
        for (const user of cache.usersOf(claim)) {
          const taken = table.placeOf(objectKey(user))?.row;
          if (taken !== undefined) return rows.map((row) => (row === taken ? maxNodeScore : 0));
        }
      }
      return undefined;
    },
  };
}
