import { serverText } from '../../../../base/index.ts';
import type { Volume } from '../../../../kubernetes/api/index.ts';
import { objectKey } from '../../../../kubernetes/client/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'VolumeRestrictions';
const diskTaken = rejection(pluginName, 'node(s) had no available disk', true);
const claimTaken = rejection(
  pluginName,
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  true,
);

/** Keeps a second pod away from volumes that only one may use. Kubernetes: plugins/volumerestrictions. */
export function createVolumeRestrictions(cache: VolumeCache): SchedulerPlugin {
  return {
    name: pluginName,
    retryOn: ['NodeAdd', 'AssignedPodDelete', 'Storage'],
    remedy: () =>
      serverText(
        'Another pod has a volume that only one pod may use. Delete that pod, or give this one its own claim.',
      ),
    prepareFilter({ pod, key }, table) {
      const single = cache.claimsOf(pod).filter(({ spec }) => spec.accessModes?.includes('ReadWriteOncePod'));
      const hasDisks = pod.spec.volumes?.some((volume) => diskOf(volume) !== undefined) === true;
      if (single.length === 0 && !hasDisks) return undefined;
      const rivals = single.flatMap((claim) => cache.usersOf(claim).map(objectKey)).filter((user) => user !== key);
      const isTaken = (theirs: Volume) => pod.spec.volumes?.some((mine) => conflict(mine, theirs));
      return eachRow((row) => {
        if (hasDisks && table.podsOn(row).some((other) => other.pod.spec.volumes?.some(isTaken))) return diskTaken;
        return rivals.some((user) => table.placeOf(user) !== undefined) ? claimTaken : undefined;
      });
    },
  };
}

/** Two pods of one node may share a disk only if both just read it. Kubernetes: isVolumeConflict. */
function conflict(a: Volume, b: Volume): boolean {
  const [first, second] = [diskOf(a), diskOf(b)];
  return first !== undefined && first.id === second?.id && !(first.readOnly && second.readOnly);
}

function diskOf({ gcePersistentDisk: gce, awsElasticBlockStore: aws, iscsi, rbd }: Volume) {
  if (gce) return { id: `gce ${gce.pdName}`, readOnly: gce.readOnly };
  if (aws) return { id: `aws ${aws.volumeID}`, readOnly: false };
  if (iscsi) return { id: `iscsi ${iscsi.iqn}`, readOnly: iscsi.readOnly };
  return rbd && { id: `rbd ${rbd.pool}/${rbd.image}`, readOnly: rbd.readOnly };
}
