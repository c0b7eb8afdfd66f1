import {
  claimNameOf,
  controllerOf,
  isPodTerminal,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  type Pod,
  pods,
} from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { objectKey, RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import { claimKeysOf, podsByClaim } from '../shared/claims.ts';
import type { StartController } from '../shared/context.ts';
import { addFinalizer, isDeletionCandidate, needsFinalizer, removeFinalizer } from '../shared/protection.ts';

const finalizer = 'kubernetes.io/pvc-protection';

/** Lets a deleted claim go when no pod uses it any more. Kubernetes: pkg/controller/volume/pvcprotection. */
export const startClaimProtectionController: StartController = ({ client, clock, informers, runWorkers }) => {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const claims = client.resource(persistentVolumeClaims);
  const claimInformer = informers.informer(persistentVolumeClaims);
  const podInformer = informers.informer(pods);
  const podsOf = podsByClaim(informers);

  const onClaim = (claim: PersistentVolumeClaim): void => {
    if (needsFinalizer(claim, finalizer) || isDeletionCandidate(claim, finalizer)) queue.add(objectKey(claim));
  };
  const onPod = (pod: Pod, isGone: boolean): void => {
    // While a pod runs, its claims stay in use, so they needn't be checked.
    if (isGone || isPodTerminal(pod) || !pod.spec.nodeName) for (const key of claimKeysOf(pod)) queue.add(key);
  };
  disposables.add(claimInformer.addEventHandler({ onAdd: onClaim, onUpdate: (_old, claim) => onClaim(claim) }));
  disposables.add(
    podInformer.addEventHandler({
      onAdd: (pod) => onPod(pod, false),
      onUpdate: (_old, pod) => onPod(pod, false),
      onDelete: (pod) => onPod(pod, true),
    }),
  );
  disposables.add(runWorkers({ queue, concurrency: 1, reconcile }));
  return disposables;

  async function reconcile(key: string): Promise<ReconcileResult> {
    const claim = claimInformer.lister.getByKey(key);
    if (claim === undefined) return reconciled;
    if (isDeletionCandidate(claim, finalizer)) {
      if (!(await isUsed(claim))) await removeFinalizer(claims, claim, finalizer);
    } else if (needsFinalizer(claim, finalizer)) await addFinalizer(claims, claim, finalizer);
    return reconciled;
  }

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
