import {
  isClaimBound,
  type Node,
  persistentVolumeClaims,
  persistentVolumes,
  type Pod,
  volumeAnnotations,
  volumeBoundTo,
} from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';
import { planVolumes, reaches, type VolumePlan } from './plan.ts';
import type { Reservation } from '../../framework/interface.ts';

/** Kubernetes: VolumeBindingArgs.bindTimeoutSeconds. */
const bindTimeoutMs = 600_000;

/**
 * Sets volumes aside for the waiting claims of a pod, or chooses the node for their provisioner. The cache shows this at
 * once, so the next pod can't take the same volume. Undefined: all claims are bound.
 */
export function reserveVolumes(pod: Pod, node: Node, cache: VolumeCache): Reservation | undefined {
  if (cache.claimsOf(pod).every(isClaimBound)) return undefined;
  const { bindings } = planVolumes(pod, cache)(node);
  const changes = bindings.flatMap(({ claim, volume }) => {
    if (volume !== undefined) {
      const next = volumeBoundTo(volume, claim);
      return next === volume ? [] : [cache.assume(persistentVolumes, volume, next)];
    }
    if (claim.metadata.annotations?.[volumeAnnotations.selectedNode] !== undefined) return [];
    const annotations = { ...claim.metadata.annotations, [volumeAnnotations.selectedNode]: node.metadata.name };
    return [cache.assume(persistentVolumeClaims, claim, { ...claim, metadata: { ...claim.metadata, annotations } })];
  });
  return {
    async preBind() {
      await Promise.all(changes.map(({ write }) => write()));
      await cache
        .until(
          bindings.map(({ claim }) => claim),
          () => areBound(pod, node, bindings, cache),
          bindTimeoutMs,
        )
        .catch((error: unknown) => {
          throw new Error(`binding volumes: ${messageOf(error)}`);
        });
    },
    unreserve() {
      for (const { takeBack } of changes) takeBack();
    },
  };
}

/** Throws if the plan can't come true any more. Kubernetes: checkBindings. */
function areBound(pod: Pod, node: Node, bindings: VolumePlan['bindings'], cache: VolumeCache): boolean {
  return bindings.every(({ claim: { metadata }, volume: chosen }) => {
    if (!cache.usersOf({ metadata }).some((user) => user.metadata.uid === pod.metadata.uid))
      throw new Error(`pod does not exist any more: pod "${pod.metadata.name}" not found`);
    const claim = cache.claim(pod, metadata.name);
    if (claim === undefined)
      throw new Error(
        `failed to check provisioning pvc: could not find v1.PersistentVolumeClaim "${metadata.namespace}/${metadata.name}"`,
      );
    if (!isClaimBound(claim)) {
      if (chosen === undefined && claim.metadata.annotations?.[volumeAnnotations.selectedNode] !== node.metadata.name)
        throw new Error(`provisioning failed for PVC "${metadata.name}"`);
      return false;
    }
    const volume = cache.volumeOf(claim);
    if (volume !== undefined && !reaches(node, volume))
      throw new Error(
        `pv "${volume.metadata.name}" node affinity doesn't match node "${node.metadata.name}": no matching NodeSelectorTerms`,
      );
    return volume !== undefined;
  });
}
