import { type Disposable, jsonEqual, messageOf } from '../../../base/index.ts';
import {
  hasReason,
  isMirrorPod,
  mirrorAnnotation,
  type NewObject,
  type Node,
  type Pod,
  type PodStatus,
} from '../../../kubernetes/api/index.ts';
import { type Lister, objectKey, type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { removalDelayMs } from '../pod/removal-delay.ts';

/** When the kubelet first saw a static pod. */
export const seenAnnotation = 'kubernetes.io/config.seen';
/** Where a static pod comes from: file or http. */
export const sourceAnnotation = 'kubernetes.io/config.source';
/** The hash of a static pod's configuration. */
export const hashAnnotation = 'kubernetes.io/config.hash';
const retryMs = 10_000;
/** Within retryMs. A controller may delete each new mirror pod at once, and the two would never rest. */
const creationsMax = 5;

/** A static pod as the API server should show it. */
export interface Mirrored {
  readonly hash: string;
  manifest(): NewObject<Pod>;
  status(mirror: Pod): PodStatus;
  /** True if a mirror pod must be replaced although it has the right hash. */
  isOutdated(mirror: Pod): boolean;
}

export interface MirrorOptions {
  readonly pods: ResourceClient<Pod>;
  readonly nodes: ResourceClient<Node>;
  /** The pods of the node. */
  readonly lister: Lister<Pod>;
  readonly clock: Clock;
  readonly nodeName: string;
  /** Finds a static pod by namespace/name. */
  readonly find: (key: string) => Mirrored | undefined;
  readonly onRefusalChanged: (() => void) | undefined;
  readonly onError: (error: unknown) => void;
}

/** True for the pod of a manifest. Anybody can copy its annotations, but the API server adds a time to its pods. */
export function isStaticPod({ metadata }: Pod): boolean {
  return metadata.creationTimestamp === '' && metadata.annotations?.[sourceAnnotation] !== undefined;
}

/** Keeps a mirror pod in the API server for each static pod. Kubernetes: kubelet/pod, MirrorClient. */
export class MirrorPods implements Disposable {
  private readonly options: MirrorOptions;
  private readonly retries = new Map<string, Disposable>();
  private readonly creations = new Map<string, { timesMs: readonly number[]; refusal?: string | undefined }>();
  private readonly disposal = new AbortController();

  constructor(options: MirrorOptions) {
    this.options = options;
  }

  /** Call this when the static pod or the mirror pod with this namespace/name has changed. */
  sync(key: string): void {
    if (this.isDisposed) return;
    this.write(key).catch((error: unknown) => {
      // In these cases the watch brings news, and with it the next sync.
      if (this.isDisposed || hasReason(error, 'NotFound', 'Conflict')) return;
      this.options.onError(error);
      this.retryLater(key);
    });
  }

  /** Syncs these static pods, and all mirror pods of the node. */
  syncAll(keys: readonly string[]): void {
    for (const key of new Set([...keys, ...this.options.lister.list(isMirrorPod).map(objectKey)])) this.sync(key);
  }

  /** Why the API server did not take the mirror pod. */
  refusalOf(key: string): string | undefined {
    return this.creations.get(key)?.refusal;
  }

  dispose(): void {
    this.disposal.abort();
    for (const timer of this.retries.values()) timer.dispose();
  }

  private get isDisposed(): boolean {
    return this.disposal.signal.aborted;
  }

  private async write(key: string): Promise<void> {
    const { pods, lister, find, clock } = this.options;
    const [namespace, name = ''] = key.split('/');
    const mirror = lister.get(namespace, name);
    const wanted = find(key);
    if (wanted === undefined) this.creations.delete(key);
    if (mirror === undefined || !isMirrorPod(mirror)) return wanted && this.create(key, wanted);
    const { annotations, deletionTimestamp, uid } = mirror.metadata;
    if (wanted && deletionTimestamp) await clock.sleep(removalDelayMs(clock), this.disposal.signal);
    if (this.isDisposed) return;
    if (!wanted || deletionTimestamp || annotations?.[mirrorAnnotation] !== wanted.hash || wanted.isOutdated(mirror))
      return void (await pods.delete(mirror.metadata, { gracePeriodSeconds: 0, preconditions: { uid } }));
    const status = wanted.status(mirror);
    if (!jsonEqual(status, mirror.status)) await pods.updateStatus({ ...mirror, status });
  }

  /** Reads the Node each time: without its owner, a mirror pod is collected at once. Kubernetes: getNodeUID. */
  private async create(key: string, wanted: Mirrored): Promise<void> {
    const { pods, nodes, nodeName, clock, onError, onRefusalChanged } = this.options;
    const history = this.creations.get(key) ?? { timesMs: [] };
    this.creations.set(key, history);
    history.timesMs = history.timesMs.filter((atMs) => clock.elapsedMs() - atMs < retryMs);
    if (history.timesMs.length >= creationsMax) return this.retryLater(key);
    const node = await unlessGone(nodes.get({ name: nodeName }));
    if (node === undefined) return this.retryLater(key);
    const pod = wanted.manifest();
    const metadata = {
      ...pod.metadata,
      annotations: { ...pod.metadata.annotations, [hashAnnotation]: wanted.hash, [mirrorAnnotation]: wanted.hash },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid: node.metadata.uid, controller: true }],
    };
    let refusal: string | undefined;
    try {
      await pods.create({ ...pod, metadata }); // it gets its status when the watch brings it
      history.timesMs = history.timesMs.concat(clock.elapsedMs());
    } catch (error) {
      if (!hasReason(error, 'AlreadyExists')) refusal = messageOf(error);
      this.retryLater(key);
    }
    if (this.isDisposed || refusal === history.refusal) return;
    history.refusal = refusal;
    if (refusal) onError(new Error(`"Failed creating a mirror pod" err=${JSON.stringify(refusal)} pod="${key}"`));
    onRefusalChanged?.();
  }

  private retryLater(key: string): void {
    if (this.isDisposed || this.retries.has(key)) return;
    const retry = (): void => {
      this.retries.delete(key);
      this.sync(key);
    };
    this.retries.set(key, this.options.clock.schedule(retryMs, retry));
  }
}
