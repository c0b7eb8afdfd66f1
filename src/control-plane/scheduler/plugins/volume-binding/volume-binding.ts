import { serverText } from '../../../../base/index.ts';
import {
  claimNameOf,
  claimNamesOf,
  foreignClaimText,
  isClaimBound,
  type PersistentVolumeClaim,
  type Pod,
  waitsForConsumer,
} from '../../../../kubernetes/api/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';
import { nodeConflict, planVolumes } from './plan.ts';
import { reserveVolumes } from './reserve.ts';

const pluginName = 'VolumeBinding';

/** Lets a pod run only where it can have all its volumes. Kubernetes: plugins/volumebinding. */
export function createVolumeBinding(cache: VolumeCache): SchedulerPlugin {
  return {
    name: pluginName,
    retryOn: ['NodeAdd', 'NodeLabel', 'Storage'],
    reserve: ({ pod }, table, row) => reserveVolumes(pod, table.node(row), cache),
    remedy({ pod }, table, [row]) {
      const missing = claimNamesOf(pod).find((name) => cache.claim(pod, name) === undefined);
      if (missing !== undefined)
        return serverText("Create the PersistentVolumeClaim {0} in the pod's namespace.", missing);
      if (row !== undefined && planVolumes(pod, cache)(table.node(row)).reasons.includes(nodeConflict))
        return serverText('A volume of the pod is on another node. Let the pod run there, or give it a new claim.');
      const claims = cache.claimsOf(pod);
      const name = (claims.find((claim) => !isClaimBound(claim)) ?? claims[0])?.metadata.name;
      return serverText('The claim {0} has no volume that the pod can use. "kubectl describe pvc {0}" says why.', name);
    },
    prepareFilter({ pod }, table) {
      if (claimNamesOf(pod).length === 0) return undefined;
      const problem = claimProblem(pod, cache);
      if (problem !== undefined) return rejection(pluginName, problem, false);
      const planOn = planVolumes(pod, cache);
      return eachRow((row) => {
        const { reasons } = planOn(table.node(row));
        return reasons.length === 0 ? undefined : { plugin: pluginName, reasons, resolvable: false };
      });
    },
  };
}

/** Why no node can help. Kubernetes: podHasPVCs, and PreFilter. */
function claimProblem(pod: Pod, cache: VolumeCache): string | undefined {
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    const claim = cache.claim(pod, name);
    const named = `persistentvolumeclaim "${name}"`;
    if (claim === undefined)
      return volume.ephemeral ? `waiting for ephemeral volume controller to create the ${named}` : `${named} not found`;
    if (claim.status?.phase === 'Lost')
      return `${named} bound to non-existent persistentvolume "${claim.spec.volumeName}"`;
    if (claim.metadata.deletionTimestamp !== undefined) return `${named} is being deleted`;
    const foreign = volume.ephemeral && foreignClaimText(pod, claim);
    if (foreign !== undefined) return foreign;
  }
  const waitsForBinder = (claim: PersistentVolumeClaim) =>
    !isClaimBound(claim) && (Boolean(claim.spec.volumeName) || !waitsForConsumer(cache.classOf(claim)));
  return cache.claimsOf(pod).some(waitsForBinder) ? 'pod has unbound immediate PersistentVolumeClaims' : undefined;
}
