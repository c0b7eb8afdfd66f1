import {
  claimNameOf,
  foreignClaimText,
  persistentVolumeClaims,
  type Pod,
  pods,
  type Volume,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import {
  objectKey,
  objectReference,
  reconciled,
  type ReconcileResult,
  retryLater,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { newControllerReference } from '../shared/owners.ts';
import { podsByClaim } from '../shared/volume-lookups.ts';
import { count } from '../shared/metrics.ts';

/** True if the pod has a volume with a template for its claim. */
export const hasEphemeralVolume = ({ spec }: Pod): boolean => spec.volumes?.some(({ ephemeral }) => ephemeral) === true;

/** Makes the claims of ephemeral volumes. The pod owns them, so they go with it. Kubernetes: pkg/controller/volume/ephemeral. */
export const startEphemeralVolumeController: StartController = (context) => {
  const { client, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const podInformer = informers.informer(pods);
  const claims = informers.informer(persistentVolumeClaims);
  const podsOf = podsByClaim(informers);

  const onPod = (pod: Pod) => {
    if (hasEphemeralVolume(pod)) loop.enqueue(pod);
  };
  loop.on(podInformer, { onAdd: onPod });
  loop.on(claims, { onDelete: (claim) => podsOf(objectKey(claim)).forEach(onPod) });
  return loop.run(reconcile, { concurrency: 5 });

  async function reconcile(key: string): Promise<ReconcileResult> {
    await claims.waitForSync();
    const pod = podInformer.lister.getByKey(key);
    if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return reconciled;
    for (const volume of pod.spec.volumes ?? []) {
      const problem = await ensureClaim(pod, volume);
      if (problem === undefined) continue;
      const message = `ephemeral volume ${volume.name}: ${problem}`;
      recorder.event(objectReference(pods, pod), 'Warning', 'FailedBinding', message);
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
    count(context, 'ephemeral_volume_controller_create_total');
    return createUnlessThere(client.resource(persistentVolumeClaims).create(body)).then(
      () => undefined,
      (error: unknown) => {
        count(context, 'ephemeral_volume_controller_create_failures_total');
        return `create PVC ${name}: ${messageOf(error)}`;
      },
    );
  }
};
