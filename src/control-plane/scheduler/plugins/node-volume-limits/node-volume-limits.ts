import { serverText } from '../../../../base/index.ts';
import type { Pod } from '../../../../kubernetes/api/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'NodeVolumeLimits';
const tooMany = rejection(pluginName, 'node(s) exceed max volume count', true);

/** Keeps the volumes of a node below the count that its CSINode gives for each driver. Kubernetes: plugins/nodevolumelimits. */
export function createNodeVolumeLimits(cache: VolumeCache): SchedulerPlugin {
  /** A claim without a volume will get one of its own. */
  const disksOf = (pod: Pod) =>
    cache.claimsOf(pod).flatMap((claim) => {
      const volume = cache.volumeOf(claim);
      const driver = volume === undefined ? cache.classOf(claim)?.provisioner : volume.spec.csi?.driver;
      return driver === undefined ? [] : [{ driver, id: volume?.spec.csi?.volumeHandle ?? claim.metadata.uid }];
    });
  return {
    name: pluginName,
    retryOn: ['NodeAdd', 'AssignedPodDelete', 'Storage'],
    remedy: () => serverText('These nodes can attach no more disks. Delete pods that have claims, or add a node.'),
    prepareFilter({ pod }, table) {
      const wanted = disksOf(pod);
      if (wanted.length === 0) return undefined;
      return eachRow((row) => {
        for (const { name, allocatable } of cache.csiNode(table.node(row).metadata.name)?.spec.drivers ?? []) {
          const countMax = allocatable?.count;
          const mine = wanted.filter(({ driver }) => driver === name);
          if (countMax === undefined || mine.length === 0) continue;
          const others = table.podsOn(row);
          // Counting all volumes of the node's pods is cheap, and mostly enough.
          let countAtMost = mine.length;
          for (const other of others) countAtMost += other.pod.spec.volumes?.length ?? 0;
          if (countAtMost <= countMax) continue;
          const there = others.flatMap((other) => disksOf(other.pod));
          const ids = new Set(there.filter(({ driver }) => driver === name).map(({ id }) => id));
          const added = new Set(mine.map(({ id }) => id).filter((id) => !ids.has(id)));
          if (added.size > 0 && ids.size + added.size > countMax) return tooMany;
        }
        return undefined;
      });
    },
  };
}
