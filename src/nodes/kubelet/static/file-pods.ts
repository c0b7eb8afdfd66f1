import type { Disposable } from '../../../base/index.ts';
import { formatMicroTime, type Pod, uidOnNode } from '../../../kubernetes/api/index.ts';
import { objectKey } from '../../../kubernetes/client/index.ts';
import { createPodManager, type PodManagerSources } from '../pod-manager.ts';
import type { NodeContext } from '../pod/node-context.ts';
import type { PodDriver } from '../pod/pod-driver.ts';
import { rejectedPrefix } from '../pod/pod-status.ts';
import { type Mirrored, seenAnnotation } from './mirror-pods.ts';

/** A static pod from a manifest. Its uid is the manifest's hash. */
export interface FilePod {
  /** A path on the node, or a URL. */
  readonly file: string;
  readonly pod: Pod;
}

/** What the pods of manifests need from their kubelet. */
export interface FilePodSources
  extends Pick<PodManagerSources, 'node' | 'allocation' | 'eviction' | 'ownNode' | 'onError'> {
  /** Called with the namespace/name of a pod that has come, changed or gone. */
  readonly onChange: (key: string) => void;
}

/** How long a container's start waits for the Services of an API server that may be down. */
const apiWaitMs = 500;

/**
 * Runs the static pods of manifests. They need no API server: this class keeps their objects and status in its place.
 * Pods with the same name run one after the other. Kubernetes: kubelet/pod_workers.go, allowStaticPodStart.
 */
export class FilePods implements Disposable {
  readonly manager: ReturnType<typeof createPodManager>;
  /** By namespace/name. */
  wanted: ReadonlyMap<string, FilePod> = new Map();
  /** By namespace/name, including pods that are ending. */
  readonly drivers = new Map<string, PodDriver>();
  private readonly sources: FilePodSources;
  private readonly dirty = new Set<PodDriver>();
  private readonly containerEvents: Disposable;
  private flushing: Disposable | undefined;
  private isDisposed = false;

  /** Adopts the pods of the previous kubelet. Call set() next. */
  constructor(sources: FilePodSources, previous: FilePods | undefined) {
    this.sources = sources;
    const inherited = previous?.manager.allDrivers() ?? [];
    const statusManager = { touch: (driver: PodDriver) => this.touch(driver) };
    this.manager = createPodManager(
      { ...sources, node: withoutApiServer(sources.node), statusManager, current: () => undefined, isStatic: true },
      inherited,
    );
    this.containerEvents = sources.node.runtime.onContainerEvent(this.manager.onContainerEvent);
    for (const driver of inherited) {
      const { pod } = driver;
      this.drivers.set(objectKey(pod), driver);
      const wasRejected = pod.status?.message?.startsWith(rejectedPrefix) === true; // it gets another chance
      if (previous?.manager.drivers.has(pod.metadata.uid) && !wasRejected) this.manager.add(pod);
    }
    this.manager.removeOrphans();
  }

  set(pods: Iterable<FilePod>): void {
    this.wanted = new Map([...pods].map((each) => [objectKey(each.pod), each]));
    for (const key of new Set([...this.drivers.keys(), ...this.wanted.keys()])) this.reconcile(key);
  }

  /** The static pod that a mirror pod shows. */
  behind(mirror: Pod | undefined): PodDriver | undefined {
    const driver = mirror && this.drivers.get(objectKey(mirror));
    return mirror && driver?.pod.metadata.uid === uidOnNode(mirror) ? driver : undefined;
  }

  mirrored(key: string): Mirrored | undefined {
    const pod = this.drivers.get(key)?.pod;
    if (pod === undefined) return undefined;
    const { uid, resourceVersion: _version, creationTimestamp: _time, ...metadata } = pod.metadata;
    return {
      hash: uid,
      manifest: () => ({ apiVersion: 'v1', kind: 'Pod', metadata, spec: pod.spec }),
      // Admission may have given the mirror pod other resources, and its class can't change.
      status: ({ status }) => ({ ...pod.status, ...(status?.qosClass && { qosClass: status.qosClass }) }),
      isOutdated: (mirror) => mirror.metadata.annotations?.[seenAnnotation] !== metadata.annotations?.[seenAnnotation],
    };
  }

  dispose(): void {
    this.isDisposed = true;
    this.flushing?.dispose();
    this.containerEvents.dispose();
    this.manager.dispose();
  }

  private reconcile(key: string): void {
    const { manager, drivers, sources } = this;
    const pod = this.wanted.get(key)?.pod;
    const old = drivers.get(key);
    if (old !== undefined) {
      const { uid } = old.pod.metadata;
      if (pod?.metadata.uid !== uid || !manager.drivers.has(uid)) {
        manager.remove(old.pod);
        if (old.worker.isFinished) drivers.delete(key);
      }
    }
    if (pod !== undefined && !drivers.has(key)) {
      const annotations = {
        ...pod.metadata.annotations,
        [seenAnnotation]: formatMicroTime(sources.node.clock.nowMs()),
      };
      manager.add({ ...pod, metadata: { ...pod.metadata, annotations } });
      const driver = manager.drivers.get(pod.metadata.uid);
      if (driver !== undefined) drivers.set(key, driver);
    }
    sources.onChange(key);
  }

  private touch(driver: PodDriver): void {
    if (this.isDisposed) return;
    this.dirty.add(driver);
    this.flushing ??= this.sources.node.clock.schedule(0, () => {
      this.flushing = undefined;
      const batch = [...this.dirty];
      this.dirty.clear();
      for (const each of batch) {
        const status = each.unwrittenStatus();
        if (status !== undefined) update(each, { ...each.pod, status });
        this.reconcile(objectKey(each.pod));
      }
    });
  }
}

function update(driver: PodDriver, pod: Pod): void {
  const resourceVersion = String(Number(pod.metadata.resourceVersion) + 1);
  driver.update({ ...pod, metadata: { ...pod.metadata, resourceVersion } });
}

/** Without an answer from the API server, a pod gets no variables for Services. */
function withoutApiServer(node: NodeContext): NodeContext {
  const briefly = async <T>(answer: Promise<T> | undefined): Promise<T | undefined> => {
    const over = new AbortController();
    const result = await Promise.race([answer, node.clock.sleep(apiWaitMs, over.signal).then(() => undefined)]);
    over.abort();
    return result;
  };
  return {
    ...node,
    serviceVariables: async (pod) => (await briefly(node.serviceVariables(pod))) ?? new Map(),
  };
}
