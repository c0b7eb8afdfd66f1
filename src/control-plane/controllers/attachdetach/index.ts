import {
  csiDrivers,
  isPodTerminal,
  nodes,
  type PersistentVolume,
  persistentVolumeClaims,
  persistentVolumes,
  type Pod,
  pods,
  type VolumeAttachment,
  volumeAttachments,
} from '../../../kubernetes/api/index.ts';
import { encodeText } from '../../../base/index.ts';
import { objectReference, reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { attachmentsByVolume, claimKeyOf, claimKeysOf, podsByClaim } from '../shared/volume-lookups.ts';
import { byNode, startNodeStatusUpdater } from './node-status.ts';
import { isShareable, mayDetach, multiAttachText, unmountWaitMsMax } from './detach-rules.ts';

/**
 * Asks CSI drivers to attach each volume to the nodes whose pods need it, and to detach it from others. Kubernetes:
 * pkg/controller/volume/attachdetach.
 */
export const startAttachDetachController: StartController = (context) => {
  const { client, clock, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const attachments = informers.informer(volumeAttachments);
  const volumes = informers.informer(persistentVolumes);
  const claims = informers.informer(persistentVolumeClaims);
  const drivers = informers.informer(csiDrivers);
  const [nodeInformer, podInformer] = [informers.informer(nodes), informers.informer(pods)];
  const [podsOf, attachmentsOf] = [podsByClaim(informers), attachmentsByVolume(informers)];
  /** The volumes with a new attachment that the cache does not show yet. */
  const expected = new Set<string>();
  /** When an attachment was first found to be unneeded, by its uid. */
  const unneededSinceMs = new Map<string, number>();
  /** The pods that know that another node has their volume: by uid, the names of these volumes. */
  const told = new Map<string, Set<string>>();

  const volumeName = ({ spec }: VolumeAttachment) => spec.source.persistentVolumeName ?? '';
  const onPod = (pod: Pod) => {
    for (const key of claimKeysOf(pod)) loop.queue.add(claims.lister.getByKey(key)?.spec.volumeName ?? '');
  };
  loop.add(startNodeStatusUpdater(context));
  loop.onChange(volumes, loop.enqueue);
  loop.onChange(claims, ({ spec }) => loop.queue.add(spec.volumeName ?? ''));
  loop.onChange(podInformer, onPod);
  loop.on(podInformer, { onDelete: ({ metadata }) => told.delete(metadata.uid) });
  loop.onChange(nodeInformer, ({ metadata }) => {
    for (const one of attachments.lister.byIndex(byNode, metadata.name))
      if (unneededSinceMs.has(one.metadata.uid)) loop.queue.add(volumeName(one));
  });
  loop.onChange(attachments, (one) => loop.queue.add(volumeName(one)));
  loop.on(attachments, {
    onAdd: (one) => expected.delete(volumeName(one)),
    onUpdate: (old, one) => one.status?.attached && !old.status?.attached && tellAttached(one),
    onDelete: ({ metadata }) => unneededSinceMs.delete(metadata.uid),
  });
  return loop.run(reconcile, { concurrency: 8 });

  async function reconcile(name: string): Promise<ReconcileResult> {
    await Promise.all([attachments, claims, drivers, nodeInformer, podInformer].map((one) => one.waitForSync()));
    if (name === '' || expected.has(name)) return reconciled;
    const volume = volumes.lister.getByKey(name);
    const users = usersOf(volume);
    // As upstream, attachments that somebody made by hand are left alone.
    const existing = attachmentsOf(name).filter(({ metadata }) => /^csi-[0-9a-f]{64}$/.test(metadata.name));
    const holders = new Set(existing.map(({ spec }) => spec.nodeName));
    const waiting = users.filter(({ spec }) => !holders.has(spec.nodeName ?? ''));
    if (volume !== undefined && waiting[0] !== undefined) {
      if (holders.size === 0 || isShareable(volume)) await attach(volume, waiting[0].spec.nodeName ?? '');
      else tellTaken(name, waiting, users);
    }
    let result = reconciled;
    for (const { metadata, spec } of existing) {
      if (users.some((pod) => pod.spec.nodeName === spec.nodeName) || metadata.deletionTimestamp !== undefined) {
        unneededSinceMs.delete(metadata.uid);
        continue;
      }
      const sinceMs = unneededSinceMs.get(metadata.uid) ?? clock.elapsedMs();
      const waitedMs = clock.elapsedMs() - sinceMs;
      unneededSinceMs.set(metadata.uid, sinceMs);
      if (mayDetach(volume, nodeInformer.lister.getByKey(spec.nodeName), waitedMs))
        await unlessGone(client.resource(volumeAttachments).delete(metadata));
      else if (waitedMs < unmountWaitMsMax) result = { requeueAfterMs: unmountWaitMsMax - waitedMs };
    }
    return result;
  }

  /** The pods for which the volume must be attached. */
  function usersOf(volume: PersistentVolume | undefined): readonly Pod[] {
    const driver = volume?.spec.csi?.driver;
    if (volume === undefined || driver === undefined || drivers.lister.getByKey(driver)?.spec.attachRequired === false)
      return [];
    const key = claimKeyOf(volume) ?? '';
    if (claims.lister.getByKey(key)?.spec.volumeName !== volume.metadata.name) return [];
    return podsOf(key).filter((pod) => pod.spec.nodeName && !isPodTerminal(pod));
  }

  async function attach({ metadata: { name }, spec: { csi } }: PersistentVolume, nodeName: string): Promise<void> {
    expected.add(name);
    try {
      await client.resource(volumeAttachments).create({
        apiVersion: 'storage.k8s.io/v1',
        kind: 'VolumeAttachment',
        metadata: { name: `csi-${sha256(encodeText(`${csi?.volumeHandle}${csi?.driver}${nodeName}`))}` },
        spec: { attacher: csi?.driver ?? '', nodeName, source: { persistentVolumeName: name } },
      });
    } catch (error) {
      expected.delete(name);
      throw error;
    }
  }

  function tellAttached(attachment: VolumeAttachment): void {
    const message = `AttachVolume.Attach succeeded for volume "${volumeName(attachment)}" `;
    for (const pod of usersOf(volumes.lister.getByKey(volumeName(attachment))))
      if (pod.spec.nodeName === attachment.spec.nodeName)
        recorder.event(objectReference(pods, pod), 'Normal', 'SuccessfulAttachVolume', message);
  }

  function tellTaken(name: string, waiting: readonly Pod[], users: readonly Pod[]): void {
    const holding = users.filter((pod) => !waiting.includes(pod));
    for (const pod of waiting) {
      const known = told.get(pod.metadata.uid) ?? new Set();
      if (known.has(name)) continue;
      told.set(pod.metadata.uid, known.add(name));
      recorder.event(objectReference(pods, pod), 'Warning', 'FailedAttachVolume', multiAttachText(name, holding));
    }
  }
};
