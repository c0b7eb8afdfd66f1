import {
  claimNameOf,
  controllerOf,
  isPodTerminal,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  type Pod,
  pods,
} from '../../../kubernetes/api/index.ts';
import { objectKey } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { protectWhileUsed } from '../shared/finalizers.ts';
import { claimKeysOf, podsByClaim } from '../shared/volume-lookups.ts';

const finalizer = 'kubernetes.io/pvc-protection';

/** Lets a deleted claim go when no pod uses it any more. Kubernetes: pkg/controller/volume/pvcprotection. */
export const startClaimProtectionController: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const podInformer = informers.informer(pods);
  const podsOf = podsByClaim(informers);

  const enqueueClaims = (pod: Pod): void => {
    for (const key of claimKeysOf(pod)) loop.queue.add(key);
  };
  loop.onWrite(podInformer, (pod) => {
    // While a pod runs, its claims stay in use, so they needn't be checked.
    if (isPodTerminal(pod) || !pod.spec.nodeName) enqueueClaims(pod);
  });
  loop.on(podInformer, { onDelete: enqueueClaims });
  return protectWhileUsed(loop, persistentVolumeClaims, finalizer, isUsed);

  /** Asks the cache first. If it finds no pod, asks the API server, because a pod may have been created just now. */
  async function isUsed(claim: PersistentVolumeClaim): Promise<boolean> {
    await podInformer.waitForSync();
    const { namespace = '' } = claim.metadata;
    if (podsOf(objectKey(claim)).some((pod) => podUses(pod, claim))) return true;
    return (await client.resource(pods).list({ namespace })).items.some((pod) => podUses(pod, claim));
  }
};

/** Only pods on nodes count: kubelets start no pod if its claim is being deleted. Kubernetes: podUsesPVCForDeletion. */
function podUses(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (!pod.spec.nodeName) return false;
  const isShutDown = pod.metadata.deletionTimestamp !== undefined && pod.metadata.deletionGracePeriodSeconds === 0;
  return (pod.spec.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata.name) return false;
    return volume.ephemeral === undefined || (!isShutDown && controllerOf(claim)?.uid === pod.metadata.uid);
  });
}
