import { differenceReason, podDifferences, type Disposable, messageOf } from '../../../base/index.ts';
import { quantityValue, type Volume, type VolumeMount } from '../../../kubernetes/api/index.ts';
import type { Mount } from '../../../linux/kernel/index.ts';
import { objectReferences } from '../volumes/object-references.ts';
import { fileMode, volumeFiles, type VolumeSources } from '../volumes/projected-volumes.ts';
import { storedMounts } from '../volumes/stored-mounts.ts';
import { isStored, mountStored, nodeDevice, type StoredVolume } from '../volumes/stored-volumes.ts';
import { MountFailure, VolumeError } from '../volumes/volume-errors.ts';
import { haveSameFiles, replaceFiles, type VolumeFiles } from '../volumes/volume-files.ts';
import { ContainerConfigError } from './config-error.ts';
import type { DrivenPod } from './node-context.ts';
import { containersOf } from './pod-facts.ts';
import type { AccessLog } from './access-log.ts';
import type { StartInputs } from './start-inputs.ts';
import { resolveSubPath } from './sub-path.ts';

/** Kubernetes: the volume manager's back-off. */
const mountBackoffMsInitial = 500;
const mountBackoffMsMax = 122_000;

/** The volumes of one pod. Kubernetes: kubelet/volumemanager. */
export class PodVolumes {
  /** By container name. Undefined if no container uses a ConfigMap or a Secret. */
  startInputs: Map<string, StartInputs> | undefined;
  /** By container name. A log outlives the restarts of its container. */
  accessLogs?: Map<string, AccessLog>;
  /** Why the last mount() failed. */
  failure: string | undefined;
  private readonly owner: DrivenPod;
  /** The files of volumes, by volume name. The runtime reads the same maps. Undefined: a shared empty folder. */
  private readonly volumes = new Map<string, VolumeFiles | undefined>();
  /** The volumes whose files outlive the pod, by name. Most pods have none. */
  private stored: Map<string, StoredVolume> | undefined;
  /** The stored volumes that an earlier kubelet mounted. */
  private needsRemount: Set<string> | undefined;
  private mountBackoffMs = mountBackoffMsInitial;
  private holds: readonly Disposable[] | undefined;
  private readonly onSourceChanged = () => this.refresh();

  constructor(owner: DrivenPod) {
    this.owner = owner;
  }

  /** Reads the ConfigMaps, Secrets and tokens, and follows their changes. Resolves with the reason if that fails. */
  private async loadSources(): Promise<string | undefined> {
    const { configMaps, secrets, tokens } = this.owner.context;
    const { namespace = '' } = this.owner.pod.metadata;
    const references = objectReferences(this.owner.pod);
    this.holds ??= [...references.configMaps]
      .map((name) => configMaps.hold(namespace, name, this.onSourceChanged))
      .concat([...references.secrets].map((name) => secrets.hold(namespace, name, this.onSourceChanged)));
    try {
      await Promise.all([
        ...[...references.configMaps].map((name) => configMaps.get(namespace, name)),
        ...[...references.secrets].map((name) => secrets.get(namespace, name)),
        ...references.tokens.map(({ audience, expirationSeconds }) =>
          tokens.request(this.owner.pod, audience, expirationSeconds, this.onSourceChanged),
        ),
      ]);
      return undefined;
    } catch (error) {
      return messageOf(error);
    }
  }

  /** Fills the caches of a new kubelet. The next mount() also registers the pod's disks with it. */
  async reload(): Promise<void> {
    this.needsRemount = new Set(this.stored?.keys());
    await this.loadSources();
  }

  /** Gets the files of all volumes, and tells the worker the result. */
  async mount(): Promise<void> {
    const problem = await this.loadSources();
    const failed: string[] = [];
    for (const volume of this.owner.pod.spec.volumes ?? []) {
      if (volume.image !== undefined) continue; // it is pulled with the container that mounts it
      try {
        if (isStored(volume)) {
          await this.mountStored(volume);
          continue;
        }
        if (problem !== undefined && volume.emptyDir === undefined) throw new VolumeError(problem);
        const files = volumeFiles(volume, this.volumeSources());
        const live = this.volumes.get(volume.name);
        if (live !== undefined && files !== undefined) replaceFiles(live, files);
        else this.volumes.set(volume.name, files);
      } catch (error) {
        failed.push(MountFailure.of(volume.name, error).message);
      }
    }
    this.failure = failed[0];
    if (failed.length === 0) return this.owner.input({ type: 'volumesMounted' });
    if (this.owner.worker.isFinished) return;
    for (const message of this.isEnding ? [] : failed) this.owner.tell('Warning', 'FailedMount', message);
    this.owner.input({ type: 'volumesFailed', retryMs: this.mountBackoffMs });
    this.mountBackoffMs = Math.min(this.mountBackoffMs * 2, mountBackoffMsMax);
  }

  private get isEnding(): boolean {
    return this.owner.worker.isFinished || this.owner.worker.isTerminating;
  }

  private async mountStored(volume: Volume): Promise<void> {
    if ((this.stored?.has(volume.name) && !this.needsRemount?.has(volume.name)) || this.owner.worker.isFinished) return;
    const { storage } = this.owner.context;
    const stored = await mountStored(this.owner.pod, volume, storage, () => this.isEnding);
    (this.stored ??= new Map()).set(volume.name, stored);
    this.needsRemount?.delete(volume.name);
  }

  private volumeSources(): VolumeSources {
    const { pod, context } = this.owner;
    const { namespace = '' } = pod.metadata;
    return {
      pod,
      configMap: (name) => context.configMaps.peek(namespace, name),
      secret: (name) => context.secrets.peek(namespace, name),
      token: (audience) => context.tokens.token(pod, audience),
      allocatable: context.allocatable,
    };
  }

  /**
   * Updates mounted files after a ConfigMap, Secret, token or label has changed. If a volume fails, its files stay as
   * they were.
   */
  refresh(): void {
    for (const volume of this.owner.pod.spec.volumes ?? []) {
      const live = this.volumes.get(volume.name);
      if (live === undefined) continue;
      try {
        const next = volumeFiles(volume, this.volumeSources()) ?? live;
        if ((volume.configMap ?? volume.secret) && this.showsUpdates(volume) && !haveSameFiles(live, next))
          this.owner.tell('Normal', differenceReason, podDifferences.quickVolumeUpdate(volume.name).text);
        replaceFiles(live, next);
      } catch (error) {
        if (!(error instanceof VolumeError)) throw error;
      }
    }
  }

  private showsUpdates(volume: Volume): boolean {
    const mounts = this.isEnding ? [] : containersOf(this.owner.pod).flatMap(({ spec }) => spec.volumeMounts ?? []);
    return mounts.some(({ name, subPath, subPathExpr }) => name === volume.name && !subPath && !subPathExpr);
  }

  /** The runtime's mounts for one volumeMount. Throws ContainerConfigError. */
  mountsOf(mount: VolumeMount, environment: ReadonlyMap<string, string>): Mount | readonly Mount[] {
    const stored = this.stored?.get(mount.name);
    if (stored !== undefined) {
      const readOnly = stored.readOnly || (mount.readOnly ?? false);
      return storedMounts(stored, mount.mountPath, resolveSubPath(mount, environment) ?? '', readOnly);
    }
    const volume = this.owner.pod.spec.volumes?.find(({ name }) => name === mount.name);
    const image = volume?.image?.reference;
    if (!this.volumes.has(mount.name) && image === undefined)
      throw new ContainerConfigError(`cannot find volume "${mount.name}" to mount into container`);
    const files = this.volumes.get(mount.name);
    const subPath = resolveSubPath(mount, environment);
    if (image !== undefined)
      return { containerPath: mount.mountPath, readOnly: true, image, ...(subPath === undefined ? {} : { subPath }) };
    const group = this.owner.pod.spec.securityContext?.fsGroup;
    const isInMemory = volume?.emptyDir?.medium === 'Memory';
    const size = isInMemory ? volume?.emptyDir?.sizeLimit : undefined;
    return {
      containerPath: mount.mountPath,
      readOnly: files !== undefined || (mount.readOnly ?? false),
      // As upstream, files below a subPath are never updated after the container has started.
      ...(files === undefined
        ? { sharedFolder: mount.name, source: isInMemory ? 'tmpfs' : nodeDevice }
        : { files: subPath === undefined ? files : new Map(files) }),
      ...(files === undefined || volume === undefined ? {} : { fileMode: (path: string) => fileMode(volume, path) }),
      ...(size === undefined ? {} : { sharedBytesMax: quantityValue(size) }),
      ...(group === undefined ? {} : { group }),
      ...(subPath === undefined ? {} : { subPath }),
    };
  }

  /** Resolves when the files of stored volumes are on disk. If that fails, the journal tries again. */
  async sync(): Promise<void> {
    for (const { disk } of this.stored?.values() ?? []) await disk.volume.sync?.().catch(() => undefined);
  }

  /** Stops following ConfigMaps and Secrets. */
  release(): void {
    for (const hold of this.holds ?? []) hold.dispose();
    this.holds = undefined;
  }
}
