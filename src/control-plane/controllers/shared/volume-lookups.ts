import {
  claimNamesOf,
  type PersistentVolume,
  type Pod,
  pods,
  type VolumeAttachment,
  volumeAttachments,
} from '../../../kubernetes/api/index.ts';
import { type InformerFactory, keyOf } from '../../../kubernetes/client/index.ts';

const byClaim = 'claim';

/** The keys of the claims that a pod uses. */
export function claimKeysOf(pod: Pod): readonly string[] {
  const names = claimNamesOf(pod);
  return names.length === 0 ? names : names.map((name) => keyOf(pod.metadata.namespace, name));
}

/** The key of the claim that a volume names. */
export function claimKeyOf({ spec: { claimRef } }: PersistentVolume): string | undefined {
  return claimRef && keyOf(claimRef.namespace, claimRef.name ?? '');
}

/** Returns a function that finds the pods that use a claim, by its key. */
export function podsByClaim(informers: InformerFactory): (claimKey: string) => readonly Pod[] {
  const informer = informers.informer(pods);
  informer.addIndex(byClaim, claimKeysOf);
  return (claimKey) => informer.lister.byIndex(byClaim, claimKey);
}

/** Returns a function that finds the attachments of a volume, by its name. */
export function attachmentsByVolume(informers: InformerFactory): (volume: string) => readonly VolumeAttachment[] {
  const informer = informers.informer(volumeAttachments);
  informer.addIndex('volume', ({ spec }) => spec.source.persistentVolumeName);
  return (volume) => informer.lister.byIndex('volume', volume);
}
