import { claimNameOf, foreignClaimText, persistentVolumeClaims, type Pod, pods, type Volume } from '../../api/index.ts';
import { DisposableStore, messageOf } from '../../base/index.ts';
import {
  objectKey,
  objectReference,
  RateLimitedQueue,
  reconciled,
  type ReconcileResult,
  retryLater,
} from '../../client/index.ts';
import { podsByClaim } from '../shared/claims.ts';
import type { StartController } from '../shared/context.ts';
import { newControllerReference } from '../shared/owners.ts';
import { createUnlessThere } from '../shared/retry.ts';

/** True if the pod has a volume with a template for its claim. */
export const hasEphemeralVolume = ({ spec }: Pod): boolean => spec.volumes?.some(({ ephemeral }) => ephemeral) === true;

/** Makes the claims of ephemeral volumes. The pod owns them, so they go with it. Kubernetes: pkg/controller/volume/ephemeral. */
export const startEphemeralVolumeController: StartController = ({ client, clock, informers, recorder, runWorkers }) => {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const podInformer = informers.informer(pods);
  const claims = informers.informer(persistentVolumeClaims);
  const podsOf = podsByClaim(informers);

  const onPod = (pod: Pod) => {
    if (hasEphemeralVolume(pod)) queue.add(objectKey(pod));
  };
  disposables.add(podInformer.addEventHandler({ onAdd: onPod }));
  disposables.add(claims.addEventHandler({ onDelete: (claim) => podsOf(objectKey(claim)).forEach(onPod) }));
  disposables.add(runWorkers({ queue, concurrency: 5, reconcile }));
  return disposables;

  async function reconcile(key: string): Promise<ReconcileResult> {
    await claims.waitForSync();
    const pod = podInformer.lister.getByKey(key);
    if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return reconciled;
    for (const volume of pod.spec.volumes ?? []) {
      const problem = await ensureClaim(pod, volume);
      if (problem === undefined) continue;
      recorder.event(
        objectReference(pods, pod),
        'Warning',
        'FailedBinding',
        `ephemeral volume ${volume.name}: ${problem}`,
      );
      return retryLater(new Error(problem));
    }
    return reconciled;
  }

  /** Returns what went wrong. */
  async function ensureClaim(pod: Pod, volume: Volume): Promise<string | undefined> {
    const template = volume.ephemeral?.volumeClaimTemplate;
    if (template === undefined) return undefined;
    const [{ namespace = '' }, name = ''] = [pod.metadata, claimNameOf(pod, volume)];
    const claim = claims.lister.get(namespace, name);
    if (claim !== undefined) return foreignClaimText(pod, claim);
    const metadata = { ...template.metadata, namespace, name, ownerReferences: [newControllerReference(pods, pod)] };
    const body = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: template.spec };
    return createUnlessThere(client.resource(persistentVolumeClaims).create(body)).then(
      () => undefined,
      (error: unknown) => `create PVC ${name}: ${messageOf(error)}`,
    );
  }
};
