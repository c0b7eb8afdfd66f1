import {
  defaultStorageClassOf,
  isClaimBound,
  isPodTerminal,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  storageClasses,
  storageClassOf,
  volumeAnnotations,
  volumeBoundTo,
  volumeOfferKey,
  volumeOfferKeysFor,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { objectReference, reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { claimKeyOf, podsByClaim } from '../shared/volume-lookups.ts';
import { annotated } from '../shared/patch-options.ts';
import { countByBinding } from './metrics.ts';
import { planClaim } from './plan-claim.ts';
import { count } from '../shared/metrics.ts';

/** A claim that waits says why this often. Kubernetes: --pvclaimbinder-sync-period. */
const resyncMs = 15_000;
const byOffer = 'offer';
const byWish = 'wish';

/** Finds a volume for each claim. Kubernetes: pkg/controller/volume/persistentvolume, the claim worker. */
export const startClaimBinder: StartController = (context) => {
  const { client, informers, metrics, recorder } = context;
  const loop = new ControlLoop(context);
  const [claimClient, volumeClient] = [client.resource(persistentVolumeClaims), client.resource(persistentVolumes)];
  const claims = informers.informer(persistentVolumeClaims);
  const volumes = informers.informer(persistentVolumes);
  const classes = informers.informer(storageClasses);
  const podsOf = podsByClaim(informers);
  volumes.addIndex(byOffer, volumeOfferKey);
  claims.addIndex(byWish, ({ spec, metadata }) =>
    spec.volumeName ? `volume ${spec.volumeName}` : `class ${storageClassOf({ spec, metadata })}`,
  );

  const addWishing = (wish: string) => {
    for (const claim of claims.lister.byIndex(byWish, wish)) loop.enqueue(claim);
  };
  const onVolume = (volume: PersistentVolume) => {
    addWishing(`volume ${volume.metadata.name}`);
    const claimKey = claimKeyOf(volume);
    if (claimKey !== undefined) loop.queue.add(claimKey);
    else if (volume.status?.phase === 'Available') addWishing(volumeOfferKey(volume));
  };
  loop.onChange(claims, loop.enqueue);
  loop.onChange(volumes, onVolume);
  loop.add(countByBinding(metrics, 'pvc', claims.lister));
  loop.onChange(classes, ({ metadata }) => [metadata.name, ''].forEach((name) => addWishing(`class ${name}`)));
  // One at a time, as upstream: two claims must not choose the same volume.
  return loop.run(reconcile, { concurrency: 1 });

  async function reconcile(key: string): Promise<ReconcileResult> {
    await Promise.all([volumes.waitForSync(), classes.waitForSync()]);
    const claim = claims.lister.getByKey(key);
    if (claim === undefined) return reconciled;
    const plan = planClaim({
      claim,
      named: volumes.lister.getByKey(claim.spec.volumeName ?? ''),
      offers: isClaimBound(claim)
        ? []
        : volumeOfferKeysFor(claim).flatMap((offer) => volumes.lister.byIndex(byOffer, offer)),
      storageClass: classes.lister.getByKey(storageClassOf(claim)),
      defaultClass: defaultStorageClassOf(classes.lister.list())?.metadata.name,
      waitingPods: podsOf(key).flatMap((pod) => (pod.spec.nodeName || isPodTerminal(pod) ? [] : [pod.metadata.name])),
    });
    if ('bind' in plan) return bind(plan.bind, claim);
    if ('setClass' in plan) {
      count(context, 'retroactive_storageclass_total');
      await claimClient
        .update({ ...claim, spec: { ...claim.spec, storageClassName: plan.setClass } })
        .catch((error: unknown) => {
          count(context, 'retroactive_storageclass_errors_total');
          throw error;
        });
      return reconciled;
    }
    if ('askProvisioner' in plan) {
      const { provisioner, betaProvisioner } = volumeAnnotations;
      if (claim.metadata.annotations?.[provisioner] !== plan.askProvisioner) {
        await claimClient.update(
          annotated(claim, { [provisioner]: plan.askProvisioner, [betaProvisioner]: plan.askProvisioner }),
        );
      }
    } else if (claim.status?.phase !== plan.phase)
      await claimClient.updateStatus({ ...claim, status: { phase: plan.phase } });
    else if (plan.phase === 'Lost') return reconciled;
    if (plan.notice !== undefined) recorder.event(objectReference(persistentVolumeClaims, claim), ...plan.notice);
    return { requeueAfterMs: resyncMs };
  }

  /** Writes the volume first: whoever writes it first has it. After a crash between two writes, the next pass goes on. */
  async function bind(found: PersistentVolume, given: PersistentVolumeClaim): Promise<ReconcileResult> {
    let [volume, claim] = [volumeBoundTo(found, given), given];
    if (volume !== found) volume = await volumeClient.update(volume);
    if (volume.status?.phase !== 'Bound')
      volume = await volumeClient.updateStatus({ ...volume, status: { phase: 'Bound' } });
    if (!isClaimBound(claim)) {
      const { bindCompleted, boundByController } = volumeAnnotations;
      const marked = annotated(claim, {
        [bindCompleted]: 'yes',
        ...(claim.spec.volumeName ? {} : { [boundByController]: 'yes' }),
      });
      claim = await claimClient.update({ ...marked, spec: { ...claim.spec, volumeName: volume.metadata.name } });
    }
    const { accessModes = [], capacity = {}, volumeAttributesClassName: attributes } = volume.spec;
    // Later the capacities may differ, while the volume grows.
    const atFirst = { capacity, ...(attributes === undefined ? {} : { currentVolumeAttributesClassName: attributes }) };
    const status = {
      ...claim.status,
      phase: 'Bound',
      accessModes,
      ...(claim.status?.phase === 'Bound' ? {} : atFirst),
    };
    if (!jsonEqual(status, claim.status)) await claimClient.updateStatus({ ...claim, status });
    return reconciled;
  }
};
