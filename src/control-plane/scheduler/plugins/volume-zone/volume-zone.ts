import { serverText } from '../../../../base/index.ts';
import { labelRegion, labelZone } from '../../../../kubernetes/api/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'VolumeZone';
const otherZone = rejection(pluginName, 'node(s) had no available volume zone', false);

/** The labels that say where a volume is, each with its newer name. */
const placeLabels = new Map([
  ['failure-domain.beta.kubernetes.io/zone', labelZone],
  ['failure-domain.beta.kubernetes.io/region', labelRegion],
  [labelZone, labelZone],
  [labelRegion, labelRegion],
]);

/** Keeps a pod in the zone and region that the labels of its volumes name. Kubernetes: plugins/volumezone. */
export function createVolumeZone(cache: VolumeCache): SchedulerPlugin {
  return {
    name: pluginName,
    retryOn: ['NodeAdd', 'NodeLabel', 'Storage'],
    remedy: () => serverText('A volume of the pod is in another zone. Let the pod run on a node of that zone.'),
    prepareFilter({ pod }, table) {
      const places = cache
        .claimsOf(pod)
        .flatMap((claim) => Object.entries(cache.volumeOf(claim)?.metadata.labels ?? {}))
        .filter(([key]) => placeLabels.has(key))
        .map(([key, value]) => ({ key, values: value.split('__') }));
      if (places.length === 0) return undefined;
      return eachRow((row) => {
        const labels = table.node(row).metadata.labels ?? {};
        if ([...placeLabels.keys()].every((key) => labels[key] === undefined)) return undefined; // a cluster without zones
        const fits = places.every(({ key, values }) =>
          values.includes(labels[key] ?? labels[placeLabels.get(key) ?? key] ?? ''),
        );
        return fits ? undefined : otherZone;
      });
    },
  };
}
