import {
  claimNameOf,
  foreignClaimText,
  labDriver,
  nodes,
  nodeSelectorTermMatcher,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type Pod,
  pods,
  type Volume,
} from '../../../kubernetes/api/index.ts';
import { messageOf, serverText } from '../../../base/index.ts';
import { type Client, type EventRecorder, objectReference } from '../../../kubernetes/client/index.ts';
import type { Disks, LabDisk } from '../../containers/index.ts';
import { FileSystem, resolvePath } from '../../../linux/kernel/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { AttachedDisks } from './attached-disks.ts';
import { giveToGroup, nodeFiles, resolveHostPath } from './node-files.ts';
import { MountFailure, unavailableError, VolumeError } from './volume-errors.ts';

/** A volume whose files outlive the pod: a place on one of the lab's disks. */
export interface StoredVolume {
  readonly disk: LabDisk;
  /** Absolute, without links. */
  readonly path: string;
  readonly readOnly: boolean;
  /** What `df` shows. */
  readonly source: string;
}

/** A node's folder with a note for an event, or what mount.nfs says if the node refuses. */
export type NfsAnswer =
  (Pick<StoredVolume, 'disk' | 'path' | 'readOnly'> & { readonly note?: string }) | { readonly refusal: string };

type NfsSource = NonNullable<Volume['nfs']>;

/** What mounting needs from the kubelet. */
export interface NodeStorage {
  readonly client: Client;
  readonly clock: Clock;
  readonly recorder: EventRecorder;
  readonly nodeName: string;
  /** A UUID. */
  readonly machineId: string;
  readonly disks: Disks;
  readonly attached: AttachedDisks;
  readonly beforeHostPath?: ((path: string) => Promise<void> | undefined) | undefined;
  /** Resolves with undefined if no node serves this volume. */
  readonly askNfsServer?: ((source: NfsSource) => Promise<NfsAnswer | undefined>) | undefined;
}

/** The node's disk, as `mount` and `df` name it. */
export const nodeDevice = '/dev/sda1';

/** True for the kinds of volumes that mountStored handles. */
export const isStored = (volume: Volume): boolean =>
  Boolean(volume.persistentVolumeClaim ?? volume.ephemeral ?? volume.hostPath ?? volume.nfs);

/** Finds the files of a volume. It waits as long as the volume is not attached. Rejects with the reason for an event. */
export async function mountStored(
  pod: Pod,
  volume: Volume,
  storage: NodeStorage,
  hasEnded: () => boolean,
): Promise<StoredVolume> {
  const claimName = claimNameOf(pod, volume);
  if (claimName === undefined) return reportDamage(await openPlace(pod, volume, storage), pod, storage);
  const { claim, bound } = await readClaim(pod, volume, claimName, storage.client).catch((error: unknown) => {
    const lists = `unmounted volumes=[${volume.name}], unattached volumes=[], failed to process volumes=[${volume.name}]`;
    const what = `error processing PVC ${pod.metadata.namespace}/${claimName}: ${messageOf(error)}`;
    throw new MountFailure(`Unable to attach or mount volumes: ${lists}: ${what}`);
  });
  const stored = await openBound(pod, bound, claim, storage, hasEnded).catch((error: unknown) => {
    throw MountFailure.of(bound.metadata.name, error);
  });
  reportDamage(stored, pod, storage, claim);
  const readOnly = stored.readOnly || volume.persistentVolumeClaim?.readOnly === true;
  const { fsGroup, fsGroupChangePolicy } = pod.spec.securityContext ?? {};
  // As upstream, fsGroup changes nothing on a hostPath or on NFS.
  if (fsGroup !== undefined && !readOnly && (bound.spec.csi ?? bound.spec.local)) {
    const { node } = filesOf(stored.disk, storage).get(stored.path);
    giveToGroup(stored.disk.volume, node, fsGroup, fsGroupChangePolicy === 'OnRootMismatch');
  }
  return { ...stored, readOnly };
}

/** The first pod that mounts a damaged disk gets a warning, and so does its claim. Returns `stored`. */
function reportDamage(
  stored: StoredVolume,
  pod: Pod,
  { recorder }: NodeStorage,
  claim?: PersistentVolumeClaim,
): StoredVolume {
  const damage = stored.disk.journal?.takeDamage();
  if (damage === undefined) return stored;
  recorder.event(objectReference(pods, pod), 'Warning', 'VolumeDamaged', damage);
  if (claim !== undefined)
    recorder.event(objectReference(persistentVolumeClaims, claim), 'Warning', 'VolumeDamaged', damage);
  return stored;
}

/** Kubernetes: volumemanager/populator, createVolumeSpec. */
async function readClaim(pod: Pod, volume: Volume, name: string, client: Client) {
  const claim = await client
    .resource(persistentVolumeClaims)
    .get({ namespace: pod.metadata.namespace ?? '', name })
    .catch((error: unknown) => {
      throw new Error(`failed to fetch PVC from API server: ${messageOf(error)}`);
    });
  if (claim.metadata.deletionTimestamp !== undefined) throw new Error('PVC is being deleted');
  if (claim.status?.phase !== 'Bound' || !claim.spec.volumeName) throw new Error('PVC is not bound');
  const foreign = volume.ephemeral && foreignClaimText(pod, claim);
  if (foreign !== undefined) throw new Error(foreign);
  return { claim, bound: await client.resource(persistentVolumes).get({ name: claim.spec.volumeName }) };
}

async function openBound(
  pod: Pod,
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  storage: NodeStorage,
  hasEnded: () => boolean,
): Promise<StoredVolume> {
  const { csi, local, nodeAffinity, volumeMode } = volume.spec;
  const failure = (step: string, why: string) =>
    new MountFailure(`MountVolume.${step} failed for volume "${volume.metadata.name}" : ${why}`);
  if (volumeMode === 'Block') throw unavailableError('Block');
  if (nodeAffinity?.required !== undefined) {
    const node = await storage.client.resource(nodes).get({ name: storage.nodeName });
    if (!nodeAffinity.required.nodeSelectorTerms.some((term) => nodeSelectorTermMatcher(term)(node)))
      throw failure('NodeAffinity check', 'no matching NodeSelectorTerms');
  }
  if (local !== undefined) {
    const { disk, files } = await openNodeDisk(storage, local.path);
    const path = files.find(resolvePath('/', local.path))?.path;
    if (path === undefined) throw failure('NewMounter initialization', `path "${local.path}" does not exist`);
    return { disk, path, readOnly: false, source: nodeDevice };
  }
  if (csi === undefined) return openPlace(pod, volume.spec, storage);
  if (csi.driver !== labDriver) {
    const why = `driver name ${csi.driver} not found in the list of registered CSI drivers`;
    throw failure('MountDevice', `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${why}`);
  }
  const disk = hasEnded() ? undefined : await storage.attached.acquire(pod, volume, claim);
  if (disk === undefined) throw new VolumeError('the pod has ended');
  return { disk, path: '/', readOnly: csi.readOnly === true, source: '/dev/sdb' };
}

/** A hostPath or a folder of an NFS server, of a pod or of a PersistentVolume. */
async function openPlace(
  pod: Pod,
  source: Pick<Volume, 'hostPath' | 'nfs'>,
  storage: NodeStorage,
): Promise<StoredVolume> {
  const { hostPath, nfs } = source;
  if (hostPath !== undefined) {
    const { disk, files } = await openNodeDisk(storage, hostPath.path);
    return { disk, path: resolveHostPath(files, hostPath), readOnly: false, source: nodeDevice };
  }
  if (nfs === undefined) throw unavailableError(Object.keys(source).find((key) => !otherFields.has(key)));
  return openNfs(pod, nfs, storage);
}

/** Data on the lab's simulated server stays in use, even if a node would serve that path now. */
async function openNfs(pod: Pod, nfs: NfsSource, storage: NodeStorage): Promise<StoredVolume> {
  const source = `${nfs.server}:${nfs.path}`;
  const readOnly = nfs.readOnly === true;
  const report = (note: string) => storage.recorder.event(objectReference(pods, pod), 'Normal', 'StandIn', note);
  const disk = await storage.disks.open('nfs', nfs.server);
  const files = filesOf(disk, storage);
  const found = files.find(nfs.path)?.node;
  const hasData = found !== undefined && (found.kind !== 'folder' || found.entries.size > 0);

  const answer = hasData ? undefined : await storage.askNfsServer?.(nfs);
  if (answer !== undefined) {
    if ('refusal' in answer)
      throw new VolumeError(`mount failed: exit status 32\nOutput: mount.nfs: ${answer.refusal}`);
    if (answer.note !== undefined) report(answer.note);
    return { disk: answer.disk, path: answer.path, readOnly: readOnly || answer.readOnly, source };
  }

  if (found === undefined) {
    files.makeFolders(nfs.path);
    files.changeMode(nfs.path, 0o777);
  }
  report(serverText("{0} is a folder of the lab's simulated NFS server. Nothing connects to {1}", source, nfs.server));
  return { disk, path: files.get(nfs.path).path, readOnly, source };
}

/** The fields of a PersistentVolume that don't say its kind. */
const otherFields = new Set(
  'accessModes capacity claimRef mountOptions nodeAffinity persistentVolumeReclaimPolicy storageClassName volumeAttributesClassName volumeMode'.split(
    ' ',
  ),
);

async function openNodeDisk({ disks, nodeName, machineId, clock, beforeHostPath }: NodeStorage, path: string) {
  await beforeHostPath?.(resolvePath('/', path));
  const disk = await disks.open('node', nodeName);
  return { disk, files: nodeFiles(disk.volume, nodeName, machineId, clock.nowMs()) };
}

const filesOf = ({ volume }: LabDisk, { clock }: NodeStorage) => new FileSystem(volume, new Map(), () => clock.nowMs());
