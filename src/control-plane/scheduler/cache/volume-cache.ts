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
} from '../../../kubernetes/api/index.ts';
import { createDeferred, type Disposable, Emitter } from '../../../base/index.ts';
import { type Client, type InformerFactory, keyOf, type Lister, objectKey } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';

const byOffer = 'offer';
const byClaim = 'claim';
const noClaims: readonly PersistentVolumeClaim[] = [];

interface Listers {
  readonly claims: Lister<PersistentVolumeClaim>;
  readonly volumes: Lister<PersistentVolume>;
  readonly classes: Lister<StorageClass>;
  readonly csiNodes: Lister<CSINode>;
  readonly pods: Lister<Pod>;
}

/** A pod that waits until its claims are bound. */
interface Wait {
  readonly timer: Disposable;
  check(): void;
}

/**
 * Claims, volumes and their classes, with the changes that the scheduler is about to write. It watches nothing until a
 * pod has a claim. Kubernetes: the assume caches of plugins/volumebinding.
 */
export class VolumeCache {
  /** Fires when a claim, a volume, a class or a CSINode has changed. */
  readonly changes = new Emitter<void>();
  private readonly client: Client;
  private readonly clock: Clock;
  /** Who waits for a claim, by its key. */
  private readonly waits = new Map<string, Set<Wait>>();
  private readonly informers: InformerFactory;
  /** By the cached version. So an assumption ends when the next version arrives. */
  private readonly assumed = new WeakMap<KubernetesObject, KubernetesObject>();
  private loading: Promise<void> | undefined;
  private listers: Listers | undefined;
  private isDisposed = false;

  constructor(informers: InformerFactory, client: Client, clock: Clock) {
    this.client = client;
    this.clock = clock;
    this.informers = informers;
  }

  /** Resolves when the cache can answer for this pod. Undefined: it can already. */
  loadFor(pod: Pod): Promise<void> | undefined {
    if (this.listers !== undefined || claimNamesOf(pod).length === 0) return undefined;
    return (this.loading ??= this.load());
  }

  claim(pod: Pod, name: string): PersistentVolumeClaim | undefined {
    const claim = this.listers?.claims.get(pod.metadata.namespace, name);
    return claim && this.newest(claim);
  }

  /** The claims of a pod that exist. */
  claimsOf(pod: Pod): readonly PersistentVolumeClaim[] {
    const names = claimNamesOf(pod);
    return names.length === 0 ? noClaims : names.flatMap((name) => this.claim(pod, name) ?? []);
  }

  /** The volume that a claim names. */
  volumeOf({ spec }: PersistentVolumeClaim): PersistentVolume | undefined {
    return this.listers?.volumes.getByKey(spec.volumeName ?? '');
  }

  /** The volumes that name the claim, and the free ones of its class. */
  offersFor(claim: PersistentVolumeClaim): readonly PersistentVolume[] {
    const offers = volumeOfferKeysFor(claim).flatMap((key) => this.listers?.volumes.byIndex(byOffer, key) ?? []);
    return offers.map((one) => this.newest(one));
  }

  classOf(claim: PersistentVolumeClaim): StorageClass | undefined {
    return this.listers?.classes.getByKey(storageClassOf(claim));
  }

  csiNode(name: string): CSINode | undefined {
    return this.listers?.csiNodes.getByKey(name);
  }

  /** The pods that name a claim, with a node or without. */
  usersOf({ metadata }: Pick<PersistentVolumeClaim, 'metadata'>): readonly Pod[] {
    return this.listers?.pods.byIndex(byClaim, keyOf(metadata.namespace, metadata.name)) ?? [];
  }

  /** Shows `next` instead of `object`, until it is written or taken back. */
  assume<T extends KubernetesObject>(ref: ResourceRef<T>, object: T, next: T) {
    this.assumed.set(object, next);
    return {
      write: (): Promise<unknown> => this.client.resource(ref).update(next),
      takeBack: (): unknown => this.assumed.delete(object),
    };
  }

  /**
   * Resolves when `isDone` is true, which it asks after each change of these claims, their volumes or their pods.
   * Rejects if that throws, or takes too long.
   */
  until(claims: readonly PersistentVolumeClaim[], isDone: () => boolean, timeoutMs: number): Promise<void> {
    if (this.isDisposed) return Promise.reject(new Error('context canceled'));
    const keys = claims.map(objectKey);
    const { promise, resolve, reject } = createDeferred<void>();
    const timer = this.clock.schedule(timeoutMs, () => reject(new Error('context deadline exceeded')));
    const wait: Wait = {
      timer,
      check() {
        try {
          if (isDone()) resolve();
        } catch (error) {
          reject(error);
        }
      },
    };
    for (const key of keys) this.waits.set(key, (this.waits.get(key) ?? new Set<Wait>()).add(wait));
    wait.check();
    return promise.finally(() => {
      timer.dispose();
      for (const key of keys)
        if (this.waits.get(key)?.delete(wait) && this.waits.get(key)?.size === 0) this.waits.delete(key);
    });
  }

  dispose(): void {
    this.isDisposed = true;
    for (const waits of this.waits.values()) for (const { timer } of waits) timer.dispose();
  }

  private newest<T extends KubernetesObject>(object: T): T {
    return (this.assumed.get(object) as T | undefined) ?? object;
  }

  private async load(): Promise<void> {
    const { informers } = this;
    const [claims, volumes] = [informers.informer(persistentVolumeClaims), informers.informer(persistentVolumes)];
    const [classes, nodes, users] = [
      informers.informer(storageClasses),
      informers.informer(csiNodes),
      informers.informer(pods),
    ];
    const claimKeysOf = (pod: Pod) => claimNamesOf(pod).map((name) => keyOf(pod.metadata.namespace, name));
    const check = (key: string) => {
      for (const wait of this.waits.get(key) ?? []) wait.check();
    };
    volumes.addIndex(byOffer, volumeOfferKey);
    users.addIndex(byClaim, claimKeysOf);
    users.addEventHandler({ onDelete: (pod) => claimKeysOf(pod).forEach(check) });
    claims.addEventHandler({ onUpdate: (old) => check(objectKey(old)), onDelete: (claim) => check(objectKey(claim)) });
    volumes.addEventHandler({ onAdd: (volume) => check(volumeOfferKey(volume)) });
    for (const informer of [claims, volumes, classes, nodes])
      informer.addEventHandler({ onBatchEnd: () => this.changes.fire() });
    await informers.waitForSync();
    this.listers = {
      claims: claims.lister,
      volumes: volumes.lister,
      classes: classes.lister,
      csiNodes: nodes.lister,
      pods: users.lister,
    };
  }
}
