import {
  claimNamesOf,
  type CSINode,
  csiNodes,
  type KubernetesObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type Pod,
  pods,
  type ResourceRef,
  type StorageClass,
  storageClasses,
  storageClassOf,
  volumeOfferKey,
  volumeOfferKeysFor,
} from '../../api/index.ts';
import { DisposableStore, Emitter } from '../../base/index.ts';
import { type Client, type InformerFactory, keyOf } from '../../client/index.ts';
import type { Clock } from '../../world/index.ts';

const byOffer = 'offer';
const byClaim = 'claim';
const noClaims: readonly PersistentVolumeClaim[] = [];

/**
 * Claims, volumes and their classes, with the changes that the scheduler is about to write. It watches nothing until a
 * pod has a claim. Kubernetes: the assume caches of plugins/volumebinding.
 */
export class VolumeCache {
  /** Fires when a claim, a volume, a class or a CSINode has changed, or a pod with claims is gone. */
  readonly changes = new Emitter<void>();
  private readonly client: Client;
  private readonly clock: Clock;
  private readonly waits = new Set<DisposableStore>();
  private readonly informers: InformerFactory;
  /** By the cached version. So an assumption ends when the next version arrives. */
  private readonly assumed = new WeakMap<KubernetesObject, KubernetesObject>();
  private loading: Promise<void> | undefined;
  private isLoaded = false;
  private isDisposed = false;

  constructor(informers: InformerFactory, client: Client, clock: Clock) {
    this.client = client;
    this.clock = clock;
    this.informers = informers;
  }

  /** Resolves when the cache can answer for this pod. Undefined: it can already. */
  loadFor(pod: Pod): Promise<void> | undefined {
    if (this.isLoaded || claimNamesOf(pod).length === 0) return undefined;
    return (this.loading ??= this.load());
  }

  claim(pod: Pod, name: string): PersistentVolumeClaim | undefined {
    const claim = this.informers.informer(persistentVolumeClaims).lister.get(pod.metadata.namespace, name);
    return claim && this.newest(claim);
  }

  /** The claims of a pod that exist. */
  claimsOf(pod: Pod): readonly PersistentVolumeClaim[] {
    const names = claimNamesOf(pod);
    return names.length === 0 ? noClaims : names.flatMap((name) => this.claim(pod, name) ?? []);
  }

  /** The volume that a claim names. */
  volumeOf({ spec }: PersistentVolumeClaim): PersistentVolume | undefined {
    return this.informers.informer(persistentVolumes).lister.getByKey(spec.volumeName ?? '');
  }

  /** The volumes that name the claim, and the free ones of its class. */
  offersFor(claim: PersistentVolumeClaim): readonly PersistentVolume[] {
    const { lister } = this.informers.informer(persistentVolumes);
    return volumeOfferKeysFor(claim).flatMap((key) => [...lister.byIndex(byOffer, key)].map((one) => this.newest(one)));
  }

  classOf(claim: PersistentVolumeClaim): StorageClass | undefined {
    return this.informers.informer(storageClasses).lister.getByKey(storageClassOf(claim));
  }

  csiNode(name: string): CSINode | undefined {
    return this.informers.informer(csiNodes).lister.getByKey(name);
  }

  /** The pods that name a claim, with a node or without. */
  usersOf({ metadata }: Pick<PersistentVolumeClaim, 'metadata'>): Iterable<Pod> {
    return this.informers.informer(pods).lister.byIndex(byClaim, keyOf(metadata.namespace, metadata.name));
  }

  /** Shows `next` instead of `object`, until it is written or taken back. */
  assume<T extends KubernetesObject>(ref: ResourceRef<T>, object: T, next: T) {
    this.assumed.set(object, next);
    return {
      write: (): Promise<unknown> => this.client.resource(ref).update(next),
      takeBack: (): unknown => this.assumed.delete(object),
    };
  }

  /** Resolves when `isDone` is true, which it asks after each change. Rejects if that throws, or takes too long. */
  until(isDone: () => boolean, timeoutMs: number): Promise<void> {
    if (this.isDisposed) return Promise.reject(new Error('context canceled'));
    const waiting = new DisposableStore();
    this.waits.add(waiting);
    return new Promise<void>((resolve, reject) => {
      const check = () => {
        try {
          if (isDone()) resolve();
        } catch (error) {
          reject(error);
        }
      };
      waiting.add(this.clock.schedule(timeoutMs, () => reject(new Error('context deadline exceeded'))));
      waiting.add(this.changes.event(check));
      check();
    }).finally(() => {
      waiting.dispose();
      this.waits.delete(waiting);
    });
  }

  dispose(): void {
    this.isDisposed = true;
    for (const waiting of this.waits) waiting.dispose();
  }

  private newest<T extends KubernetesObject>(object: T): T {
    return (this.assumed.get(object) as T | undefined) ?? object;
  }

  private async load(): Promise<void> {
    const { informers } = this;
    informers.informer(persistentVolumes).addIndex(byOffer, volumeOfferKey);
    informers
      .informer(pods)
      .addIndex(byClaim, (pod) => claimNamesOf(pod).map((name) => keyOf(pod.metadata.namespace, name)));
    informers
      .informer(pods)
      .addEventHandler({ onDelete: (pod) => claimNamesOf(pod).length > 0 && this.changes.fire() });
    for (const kind of [persistentVolumeClaims, persistentVolumes, storageClasses, csiNodes])
      informers.informer<KubernetesObject>(kind).addEventHandler({ onBatchEnd: () => this.changes.fire() });
    await informers.waitForSync();
    this.isLoaded = true;
  }
}
