import type { Disposable } from '../../base/index.ts';
import type { Node, Pod } from '../../kubernetes/api/index.ts';
import { objectKey, type PodName } from '../../kubernetes/client/index.ts';
import type { ContainerEvent } from '../containers/index.ts';
import { admitOnNode, admitSysctls } from './admission.ts';
import type { Allocation } from './allocation.ts';
import type { EvictionManager } from './eviction/eviction-manager.ts';
import { refuseUnderPressure } from './eviction/thresholds-and-ranking.ts';
import type { NodeContext } from './pod/node-context.ts';
import { type DriverContext, PodDriver } from './pod/pod-driver.ts';
import { rejectedPrefix } from './pod/pod-status.ts';
import type { StatusManager } from './pod/status-manager.ts';

/** A pod is refused only after this time. Its controller makes a new one at once, and the two would never rest. */
const secondLookMs = 1000;

/** What a pod manager needs from its kubelet. */
export interface PodManagerSources {
  readonly node: NodeContext;
  readonly allocation: Allocation;
  readonly eviction: EvictionManager;
  readonly statusManager: Pick<StatusManager, 'touch'>;
  /** True for the pods of manifests. They take the room of other pods if they must. */
  readonly isStatic?: boolean;
  /** The pod that has this name now. */
  readonly current: (namespace: string | undefined, name: string) => Pod | undefined;
  /** The Node object of this kubelet, once it is registered. */
  readonly ownNode: () => Node | undefined;
  readonly onRemoved?: ((driver: PodDriver) => void) | undefined;
  readonly onError: (error: unknown) => void;
}

/** Admits the pods that are bound to a node, and keeps a driver for each. Kubernetes: HandlePodAdditions. */
export function createPodManager(sources: PodManagerSources, inherited: readonly PodDriver[]) {
  const { allocation, eviction, statusManager, onError } = sources;
  const { clock, runtime, recorder } = sources.node;
  const drivers = new Map<string, PodDriver>();
  const driversByName = new Map<string, PodDriver>();
  const byContainer = new Map<string, PodDriver>();
  /** The previous kubelet's pods that the API server has not listed yet, by uid. */
  const unclaimed = new Map(inherited.map((driver) => [driver.pod.metadata.uid, driver]));
  /** Pods that are still ending after their object was deleted. */
  const leaving = new Set<PodDriver>();
  for (const driver of inherited) if (!driver.worker.isFinished) allocation.grant(driver);
  const context: DriverContext = {
    ...sources.node,
    onStatus: (driver) => statusManager.touch(driver),
    onNewSpec: (driver) => allocation.resizeWaiting(driver),
    onContainer(containerId, driver) {
      if (driver === undefined) byContainer.delete(containerId);
      else byContainer.set(containerId, driver);
    },
    onFinished(driver) {
      allocation.takeBack(driver);
      allocation.resizeWaiting();
      statusManager.touch(driver);
      if (drivers.get(driver.pod.metadata.uid) !== driver) void release(driver); // the pod's object was deleted first
    },
  };
  const secondLooks = new Set<Disposable>();
  const addAgainLater = ({ metadata }: Pod) => {
    const timer = clock.schedule(secondLookMs, () => {
      secondLooks.delete(timer);
      const pod = sources.current(metadata.namespace, metadata.name);
      if (pod?.metadata.uid === metadata.uid) add(pod, true);
    });
    secondLooks.add(timer);
  };
  const adopt = (driver: PodDriver) => {
    unclaimed.delete(driver.pod.metadata.uid);
    for (const id of driver.containerIds) byContainer.set(id, driver);
    driver.resume(context).catch(onError);
  };
  const register = (driver: PodDriver) => {
    drivers.set(driver.pod.metadata.uid, driver);
    driversByName.set(objectKey(driver.pod), driver);
  };
  const add = (pod: Pod, isSecondLook = false) => {
    const known = unclaimed.get(pod.metadata.uid);
    if (known !== undefined) {
      register(known);
      known.update(pod);
      eviction.watch(pod);
      return adopt(known);
    }
    const isNew = pod.status?.startTime === undefined;
    const rejection =
      isNew && pod.metadata.deletionTimestamp === undefined
        ? (refuseUnderPressure(pod, eviction.reported) ??
          admitSysctls(pod) ??
          admitOnNode(pod, sources.ownNode()) ??
          (sources.isStatic ? allocation.makeRoomFor(pod) : allocation.rejectionOf(pod)))
        : undefined;
    if (rejection !== undefined && !isSecondLook && !sources.isStatic) return addAgainLater(pod);
    const driver = new PodDriver(pod, context);
    register(driver);
    if (rejection !== undefined) {
      const { namespace = '', name, uid } = pod.metadata;
      const { reason, message } = rejection;
      recorder.event({ kind: 'Pod', namespace, name, uid, apiVersion: 'v1' }, 'Warning', reason, message);
      return driver.input({ type: 'evict', reason, message: rejectedPrefix + message });
    }
    allocation.grant(driver);
    eviction.watch(pod);
    driver.input({ type: 'updated', pod, byOthers: false });
  };
  const update = (pod: Pod) => {
    const driver = drivers.get(pod.metadata.uid);
    driver?.update(pod);
    if (driver?.worker.isFinished === true) statusManager.touch(driver);
  };
  const remove = (pod: Pod) => {
    const driver = drivers.get(pod.metadata.uid);
    if (driver === undefined) return;
    drivers.delete(pod.metadata.uid);
    if (driversByName.get(objectKey(pod)) === driver) driversByName.delete(objectKey(pod));
    end(driver);
  };
  const end = (driver: PodDriver) => {
    sources.onRemoved?.(driver);
    leaving.add(driver);
    if (driver.worker.isFinished) void release(driver);
    else driver.input({ type: 'removed' });
  };
  /** Deletes a pod's sandbox, containers and logs. */
  const release = async (driver: PodDriver) => {
    leaving.delete(driver);
    driver.dispose();
    for (const id of driver.containerIds) byContainer.delete(id);
    for (const id of [driver.sandboxId, driver.lostSandboxId])
      if (id !== undefined) await runtime.removePodSandbox(id).catch(onError);
  };
  return {
    /** By the uid of their pod. */
    drivers: drivers as ReadonlyMap<string, PodDriver>,
    add,
    update,
    remove,
    allDrivers: () => [...drivers.values(), ...leaving, ...unclaimed.values()],
    /** Ends the pods that were deleted while no kubelet ran. Call this after the first list of pods. */
    removeOrphans() {
      for (const driver of unclaimed.values()) {
        const { namespace, name, uid } = driver.pod.metadata;
        if (sources.current(namespace, name)?.metadata.uid === uid) continue;
        adopt(driver);
        end(driver);
      }
    },
    find: ({ namespace, name, uid }: PodName) =>
      uid === undefined ? driversByName.get(`${namespace}/${name}`) : drivers.get(uid),
    onContainerEvent(event: ContainerEvent) {
      const { containers } = byContainer.get(event.containerId) ?? {};
      if (event.type !== 'limited') containers?.changed(event.containerId, event.type);
      if (event.type === 'exited') containers?.exited(event.containerId);
      else if (event.type === 'ignoredStop') containers?.ignoredStop(event.containerId);
      else if (event.type === 'limited') containers?.limited(event.containerId, event.message ?? '', event.reason);
    },
    dispose() {
      for (const timer of secondLooks) timer.dispose();
      for (const driver of [...drivers.values(), ...leaving]) driver.dispose();
    },
  };
}
