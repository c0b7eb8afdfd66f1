import {
  isPodTerminal,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  pods,
  volumeAnnotations,
} from '../../../kubernetes/api/index.ts';
import {
  objectKey,
  objectReference,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { claimKeyOf, podsByClaim } from '../shared/volume-lookups.ts';
import { countByBinding } from './metrics.ts';
import { recycledClaim, recyclerPod } from './recycler-pod.ts';

/** How often the controller looks at a recycler pod, and how long it waits after one has failed. */
const recyclerPeriodMs = 1_000;
const recyclerRetryMs = 15_000;
const byClaim = 'claim';

/**
 * Keeps the phase of each volume, and follows its reclaim policy when its claim is gone. Kubernetes:
 * pkg/controller/volume/persistentvolume, the volume worker.
 */
export const startVolumeReclaimer: StartController = (context) => {
  const { client, informers, metrics, recorder } = context;
  const loop = new ControlLoop(context);
  const volumeClient = client.resource(persistentVolumes);
  const claims = informers.informer(persistentVolumeClaims);
  const volumes = informers.informer(persistentVolumes);
  const podsOf = podsByClaim(informers);
  volumes.addIndex(byClaim, claimKeyOf);

  loop.add(countByBinding(metrics, 'pv', volumes.lister));
  loop.onChange(volumes, loop.enqueue);
  loop.onChange(claims, (claim) => {
    for (const { metadata } of volumes.lister.byIndex(byClaim, objectKey(claim))) loop.queue.add(metadata.name);
  });
  return loop.run(reconcile, { concurrency: 4 });

  async function reconcile(name: string): Promise<ReconcileResult> {
    const volume = volumes.lister.getByKey(name);
    if (volume === undefined) return reconciled;
    if (!volume.spec.claimRef?.uid) return setPhase(volume, 'Available');
    const claim = await claimOf(volume);
    if (claim !== undefined && (!claim.spec.volumeName || claim.spec.volumeName === name)) return reconciled; // the claim's pass binds them
    const { annotations = {} } = volume.metadata;
    const isDisposable =
      annotations[volumeAnnotations.provisionedBy] && volume.spec.persistentVolumeReclaimPolicy === 'Delete';
    if (claim !== undefined && !isDisposable) return unbind(volume); // the claim has got another volume
    return isReleased(volume) ? reclaim(volume) : setPhase(volume, 'Released');
  }

  /** Data may be deleted next, so the API server has to confirm that the claim is gone. */
  async function claimOf(volume: PersistentVolume): Promise<PersistentVolumeClaim | undefined> {
    const { namespace = '', name = '', uid } = volume.spec.claimRef ?? {};
    let claim = claims.lister.get(namespace, name);
    if (claim?.metadata.uid !== uid && !isReleased(volume))
      claim = await unlessGone(client.resource(persistentVolumeClaims).get({ namespace, name }));
    return claim?.metadata.uid === uid ? claim : undefined;
  }

  async function reclaim(volume: PersistentVolume): Promise<ReconcileResult> {
    const { persistentVolumeReclaimPolicy: policy, hostPath } = volume.spec;
    const { name, annotations, deletionTimestamp } = volume.metadata;
    if (policy === 'Retain' || deletionTimestamp !== undefined) return reconciled;
    if (policy === 'Recycle') return recycle(volume);
    if (annotations?.[volumeAnnotations.provisionedBy] !== undefined) return reconciled; // its provisioner deletes it
    const refuse = (message: string) => fail(volume, 'VolumeFailedDelete', message);
    if (hostPath === undefined)
      return refuse(`error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`);
    if (!/\/tmp\/./.test(hostPath.path))
      return refuse(`host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`);
    await unlessGone(volumeClient.delete({ name }));
    return reconciled;
  }

  /** Empties the volume with a pod, and offers it again. Kubernetes: recycleVolumeOperation. */
  async function recycle(volume: PersistentVolume): Promise<ReconcileResult> {
    const wanted = recyclerPod(volume);
    if (wanted === undefined) return fail(volume, 'VolumeFailedRecycle', 'No recycler plugin found for the volume!');
    const claimKey = claimKeyOf(volume) ?? '';
    const isUsed =
      claims.lister.getByKey(claimKey) === undefined &&
      podsOf(claimKey).some((pod) => pod.spec.nodeName && !isPodTerminal(pod));
    if (isUsed) return { requeueAfterMs: recyclerRetryMs };
    const podClient = client.resource(pods);
    const pod = (await unlessGone(podClient.get(wanted.metadata))) ?? (await podClient.create(wanted));
    // A pod from an earlier time has not seen the data of this claim.
    const isOld = pod.metadata.annotations?.[recycledClaim] !== volume.spec.claimRef?.uid;
    if (isOld || isPodTerminal(pod)) await unlessGone(podClient.delete(pod.metadata));
    if (isOld || !isPodTerminal(pod)) return { requeueAfterMs: recyclerPeriodMs };
    if (pod.status?.phase === 'Failed') {
      const why = pod.status.message ?? 'pod failed, pod.Status.Message unknown';
      await fail(volume, 'VolumeFailedRecycle', `Recycle failed: failed to recycle volume: ${why}`);
      return { requeueAfterMs: recyclerRetryMs };
    }
    recorder.event(objectReference(persistentVolumes, volume), 'Normal', 'VolumeRecycled', 'Volume recycled');
    return unbind(volume);
  }

  /** A volume that a user has reserved for a claim stays reserved for that name. Kubernetes: unbindVolume. */
  async function unbind(volume: PersistentVolume): Promise<ReconcileResult> {
    const { [volumeAnnotations.boundByController]: byController, ...annotations } = volume.metadata.annotations ?? {};
    const { claimRef: { uid: _uid, ...reserved } = {}, ...spec } = volume.spec;
    const metadata = { ...volume.metadata, annotations };
    await volumeClient.update({ ...volume, metadata, spec: byController ? spec : { ...spec, claimRef: reserved } });
    return reconciled;
  }

  async function setPhase(volume: PersistentVolume, phase: string): Promise<ReconcileResult> {
    if (volume.status?.phase !== phase) await unlessGone(volumeClient.updateStatus({ ...volume, status: { phase } }));
    return reconciled;
  }

  async function fail(volume: PersistentVolume, reason: string, message: string): Promise<ReconcileResult> {
    if (volume.status?.phase === 'Failed') return reconciled;
    await volumeClient.updateStatus({ ...volume, status: { phase: 'Failed', message } });
    recorder.event(objectReference(persistentVolumes, volume), 'Warning', reason, message);
    return reconciled;
  }
};

const isReleased = ({ status }: PersistentVolume) => status?.phase === 'Released' || status?.phase === 'Failed';
