import {
  attachedName,
  capacityBytes,
  type Node,
  nodes,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type Pod,
  pods,
} from '../../../kubernetes/api/index.ts';
import { createDeferred, type Deferred, type Disposable } from '../../../base/index.ts';
import {
  type Client,
  type EventRecorder,
  type Informer,
  type InformerFactory,
  objectReference,
} from '../../../kubernetes/client/index.ts';
import { diskBytesMax, type Disks, type LabDisk } from '../../containers/index.ts';

export interface AttachedDisksOptions {
  readonly client: Client;
  readonly informers: InformerFactory;
  readonly recorder: EventRecorder;
  readonly disks: Disks;
  readonly nodeName: string;
  /** Called when `inUse` has changed. */
  readonly onUseChanged: () => void;
  readonly onError: (error: unknown) => void;
}

const noVolumes: readonly string[] = [];

/** One disk that pods of this node use, or wait for. */
interface Use {
  readonly volume: PersistentVolume;
  readonly claim: PersistentVolumeClaim;
  /** By uid. */
  readonly pods: Map<string, Pod>;
  /** False: no pod needs it any more. */
  readonly attached: Deferred<boolean>;
  disk?: LabDisk;
}

/**
 * The disks of the lab's CSI driver on this node. It reports them as in use, waits until they are attached, and makes
 * their file systems as large as their volumes. Kubernetes: kubelet/volumemanager.
 */
export class AttachedDisks implements Disposable {
  private readonly options: AttachedDisksOptions;
  /** By the name in the node's status. */
  private readonly uses = new Map<string, Use>();
  /** The pods that wait for a disk, by uid. */
  private readonly waits = new Map<string, Deferred<boolean>>();
  private node: Informer<Node> | undefined;
  private growth: Disposable | undefined;

  constructor(options: AttachedDisksOptions) {
    this.options = options;
  }

  /** For the node's status. The controller does not take these volumes away. */
  get inUse(): readonly string[] {
    return this.uses.size === 0 ? noVolumes : [...this.uses.keys()].sort();
  }

  /** Resolves when the volume is attached. Undefined: the pod has stopped waiting before that. */
  async acquire(pod: Pod, volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<LabDisk | undefined> {
    const name = attachedName(volume) ?? '';
    let use = this.uses.get(name);
    if (use === undefined) {
      this.uses.set(name, (use = { volume, claim, pods: new Map(), attached: createDeferred() }));
      this.options.onUseChanged();
    }
    use.pods.set(pod.metadata.uid, pod);
    this.lookAtNode();
    const wait = createDeferred<boolean>();
    this.waits.set(pod.metadata.uid, wait);
    const isAttached = await Promise.race([use.attached.promise, wait.promise]);
    this.waits.delete(pod.metadata.uid);
    if (!isAttached) return undefined;
    use.disk = await this.options.disks.open('claim', volume.spec.csi?.volumeHandle ?? '');
    await this.resize(use);
    return use.disk;
  }

  /** Call this when a pod begins to end. Its disk may never come, because another node has it. */
  stopWaiting(podUid: string): void {
    this.waits.get(podUid)?.resolve(false);
  }

  /** Says that a pod needs its disks no more. */
  release(podUid: string): void {
    for (const [name, use] of this.uses) {
      if (!use.pods.delete(podUid) || use.pods.size > 0) continue;
      use.attached.resolve(false);
      this.uses.delete(name);
      this.options.onUseChanged();
    }
  }

  dispose(): void {
    this.growth?.dispose();
  }

  /** Only a node with such disks watches itself. */
  private lookAtNode(): void {
    const { informers, disks, nodeName, onError } = this.options;
    if (this.node === undefined) {
      this.node = informers.informer(nodes, { fieldSelector: `metadata.name=${nodeName}` });
      this.node.addEventHandler({ onBatchEnd: () => this.lookAtNode() });
      this.growth = disks.grown.event((handle) => {
        for (const use of this.uses.values())
          if (use.volume.spec.csi?.volumeHandle === handle) this.resize(use).catch(onError);
      });
    }
    for (const { name } of this.node.lister.getByKey(nodeName)?.status?.volumesAttached ?? [])
      this.uses.get(name)?.attached.resolve(true);
  }

  /** Kubernetes: operationexecutor, NodeExpander. */
  private async resize(use: Use): Promise<void> {
    const { client, recorder, nodeName } = this.options;
    if (use.disk === undefined) return;
    const claims = client.resource(persistentVolumeClaims);
    // In this order: if the claim waits for the node, its volume has grown already.
    const claim = await claims.get(use.claim.metadata);
    const volume = await client.resource(persistentVolumes).get(use.volume.metadata);
    use.disk.volume.bytesMax = Math.min(capacityBytes(volume), diskBytesMax);
    if (claim.status?.allocatedResourceStatuses?.['storage'] !== 'NodeResizePending') return;
    const status = { capacity: volume.spec.capacity, conditions: null, allocatedResourceStatuses: null };
    const { resourceVersion } = claim.metadata;
    await claims.patch(claim.metadata, { metadata: { resourceVersion }, status }, { subresource: 'status' });
    const message = `MountVolume.NodeExpandVolume succeeded for volume "${volume.metadata.name}" ${nodeName}`;
    const references = [...use.pods.values()].map((pod) => objectReference(pods, pod));
    for (const reference of [...references, objectReference(persistentVolumeClaims, claim)])
      recorder.event(reference, 'Normal', 'FileSystemResizeSuccessful', message);
  }
}
