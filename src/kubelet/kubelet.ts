import { type Disposable, DisposableStore } from '../base/index.ts';
import {
  configMaps,
  nodes,
  type Pod,
  pods,
  quantityMilliValue,
  quantityValue,
  secrets,
  services,
} from '../api/index.ts';
import {
  type ClusterDialer,
  createClient,
  createEventRecorder,
  createInformerFactory,
  type KubeletConnection,
  objectKey,
  type PodName,
  type Transport,
  createFolderTrust,
} from '../client/index.ts';
import { Disks, type ImageService, type RuntimeService } from '../containers/index.ts';
import type { Clock, World } from '../world/index.ts';
import { admitHostPorts, admitPod, admitSysctls } from './admission.ts';
import { EvictionManager } from './eviction/eviction-manager.ts';
import { createImageCollector } from './eviction/image-collector.ts';
import { type Pressure, refuseUnderPressure } from './eviction/pressures.ts';
import { createImageManager } from './images.ts';
import { kubeletMetrics } from './metrics.ts';
import { startNodeManager } from './node/node-manager.ts';
import { nodeAllocatable, type NodeSettings } from './node/node-status.ts';
import { isMirrorPod, startStaticPods, type StaticPod, type StaticPods } from './node/static-pods.ts';
import { createObjectCache } from './object-cache.ts';
import { type DriverContext, PodDriver } from './pod/pod-driver.ts';
import { rejectedPrefix } from './pod/pod-status.ts';
import type { DnsSettings } from './pod/sandbox-config.ts';
import { podRequests } from './pod/qos.ts';
import { resizedContainers } from './pod/resize.ts';
import { createStatusManager } from './pod/status-manager.ts';
import { createServiceEnvironment } from './service-environment.ts';
import { createKubeletConnection } from './streams/kubelet-connection.ts';
import { AttachedDisks } from './volumes/attached-disks.ts';
import { createTokenManager } from './volumes/token-manager.ts';

/** A pod is refused only after this time. Its controller makes a new one at once, and the two would never rest. */
const secondLookMs = 1000;

export interface KubeletOptions {
  /** Must connect with the identity system:node:<name>. */
  readonly transport: Transport;
  readonly world: Pick<World, 'clock' | 'random' | 'tls'>;
  /** The clock of the real machine, if the world's can run faster. Default: the world's. */
  readonly machineClock?: Clock;
  readonly node: NodeSettings;
  readonly runtime: RuntimeService;
  readonly images: ImageService;
  /** Where the files of claims, of the node and of NFS servers are. Default: in memory, for this kubelet alone. */
  readonly disks?: Disks;
  /** Connects from the node to the pod network, for probes and hooks. */
  readonly dialer: ClusterDialer;
  /** The node's status shows it as drydock://<version>. */
  readonly runtimeVersion: string;
  /** Default: DNS at 10.96.0.10 for cluster.local. */
  readonly dns?: Partial<DnsSettings>;
  /** Components that are shown as pods of this node. */
  readonly staticPods?: readonly StaticPod[];
  /** Called for failed requests. The kubelet tries them again by itself. */
  readonly onError?: (error: unknown) => void;
}

export interface Kubelet extends Disposable {
  readonly nodeName: string;
  readonly connection: KubeletConnection;
  /** Resolves when the Node object is Ready. */
  readonly ready: Promise<void>;
  /** The number of pods that this kubelet manages, including finished ones. */
  readonly podCount: number;
  /** Says of which resources the node has nothing left, whatever its pods use. Then the kubelet evicts pods. */
  forcePressures(pressures: readonly Pressure[]): void;
  /** Replaces the static pods, as if manifests had been added or moved away. */
  setStaticPods(pods: readonly StaticPod[]): void;
  /** Stops at once, like a node that loses its power: writes nothing more and ends every sandbox. */
  powerOff(): Promise<void>;
}

/** Starts the kubelet of one node. Kubernetes: pkg/kubelet. */
export function startKubelet(options: KubeletOptions): Kubelet {
  const { transport, world, node: settings, runtime } = options;
  const { clock } = world;
  const onError = options.onError ?? (() => undefined);
  const store = new DisposableStore();
  const client = createClient(transport);
  const factory = store.add(createInformerFactory({ client, clock, onError: (_ref, error) => onError(error) }));
  const podInformer = factory.informer(pods, { fieldSelector: `spec.nodeName=${settings.name}` });
  const recorder = store.add(createEventRecorder({ client, clock, component: 'kubelet', host: settings.name }));
  const podClient = client.resource(pods);
  const statusManager = store.add(createStatusManager({ pods: podClient, clock, onError }));
  const allocatable = nodeAllocatable(settings);
  const [machineId, bootId] = [world.random.uuid(), world.random.uuid()];
  const drivers = new Map<string, PodDriver>();
  const driversByName = new Map<string, PodDriver>();
  const byContainer = new Map<string, PodDriver>();
  const admitted = new Set<PodDriver>();
  /** Pods that wait for room to grow. */
  const deferred = new Set<PodDriver>();
  let usage = { pods: 0, milliCpu: 0, memoryBytes: 0 };
  const capacity = {
    pods: Number(allocatable['pods']),
    milliCpu: quantityMilliValue(allocatable['cpu'] ?? '0'),
    memoryBytes: quantityValue(allocatable['memory'] ?? '0'),
  };
  let staticPods: StaticPods | undefined;
  let wantedStaticPods = options.staticPods ?? [];
  const imageCollector = store.add(createImageCollector(options.images, clock, admitted));
  const eviction = store.add(
    new EvictionManager({
      clock,
      recorder,
      runtime,
      nodeName: settings.name,
      memoryBytes: settings.memoryBytes,
      pods: admitted,
      removeUnusedImages: imageCollector.removeUnused,
      onChange: () => nodeManager.reportSoon(),
    }),
  );

  const storage = { client, clock, recorder, nodeName: settings.name, disks: options.disks ?? new Disks() };
  const attached = store.add(
    new AttachedDisks({ ...storage, informers: factory, onUseChanged: () => nodeManager.reportSoon(), onError }),
  );

  const context: DriverContext = {
    storage: { ...storage, attached, machineId },
    clock,
    machineClock: options.machineClock ?? clock,
    runtime,
    recorder,
    allocatable,
    images: createImageManager({ images: options.images, clock, onUse: imageCollector.noteUse }),
    dialer: options.dialer,
    tls: world.tls,
    configMaps: store.add(createObjectCache({ client, clock, ref: configMaps })),
    secrets: store.add(createObjectCache({ client, clock, ref: secrets })),
    tokens: store.add(createTokenManager({ transport, clock })),
    folderTrust: createFolderTrust(factory, () => {
      for (const driver of drivers.values()) driver.input({ type: 'trustChanged' });
    }),
    nodeName: settings.name,
    hostIp: settings.internalIp,
    dns: {
      clusterDns: '10.96.0.10',
      clusterDomain: 'cluster.local',
      nodeResolvConf: ['nameserver 172.18.0.1'],
      ...options.dns,
    },
    serviceVariables: createServiceEnvironment(factory.informer(services)),
    onStatus: (driver) => statusManager.touch(driver),
    onNewSpec: (driver) => resizeWaiting(driver),
    onContainer(containerId, driver) {
      if (driver === undefined) byContainer.delete(containerId);
      else byContainer.set(containerId, driver);
    },
    onFinished(driver) {
      account(driver, -1);
      resizeWaiting();
      statusManager.touch(driver);
      if (drivers.get(driver.pod.metadata.uid) !== driver) void release(driver); // the pod's object was deleted first
    },
  };

  const account = (driver: PodDriver, sign: 1 | -1) => {
    if (sign === 1 ? admitted.has(driver) : !admitted.delete(driver)) return;
    if (sign === 1) admitted.add(driver);
    const requests = podRequests(driver.worker.allocated);
    usage = {
      pods: usage.pods + sign,
      milliCpu: usage.milliCpu + sign * requests.milliCpu,
      memoryBytes: usage.memoryBytes + sign * requests.memoryBytes,
    };
  };
  /** Gives pods the new sizes that fit. Kubernetes: kubelet/allocation, RetryPendingResizes. */
  const resizeWaiting = (...changed: readonly PodDriver[]) => {
    for (const driver of new Set([...changed, ...deferred])) {
      const wasDeferred = deferred.delete(driver);
      const { worker, pod } = driver;
      if (worker.isTerminating || (!wasDeferred && resizedContainers(worker.allocated, pod.spec).length === 0))
        continue;
      account(driver, -1);
      const deferral = admitPod(pod, usage, capacity)?.message;
      if (deferral !== undefined) deferred.add(driver);
      driver.input({ type: 'resize', deferral });
      if (!worker.isFinished) account(driver, 1);
    }
  };
  const secondLooks = new Set<Disposable>();
  const addAgainLater = ({ metadata }: Pod) => {
    const timer = clock.schedule(secondLookMs, () => {
      secondLooks.delete(timer);
      const pod = podInformer.lister.get(metadata.namespace, metadata.name);
      if (pod?.metadata.uid === metadata.uid) add(pod, true);
    });
    secondLooks.add(timer);
  };
  const add = (pod: Pod, isSecondLook = false) => {
    if (isMirrorPod(pod)) return staticPods?.changed(pod.metadata.name, pod);
    const isNew = pod.status?.startTime === undefined;
    const rejection =
      isNew && pod.metadata.deletionTimestamp === undefined
        ? (refuseUnderPressure(pod, eviction.reported) ??
          admitSysctls(pod) ??
          admitPod(pod, usage, capacity) ??
          admitHostPorts(pod, admitted))
        : undefined;
    if (rejection !== undefined && !isSecondLook) return addAgainLater(pod);
    const driver = new PodDriver(pod, context);
    drivers.set(pod.metadata.uid, driver);
    driversByName.set(objectKey(pod), driver);
    if (rejection !== undefined) {
      recorder.event(
        {
          kind: 'Pod',
          namespace: pod.metadata.namespace ?? '',
          name: pod.metadata.name,
          uid: pod.metadata.uid,
          apiVersion: 'v1',
        },
        'Warning',
        rejection.reason,
        rejection.message,
      );
      return driver.input({
        type: 'evict',
        reason: rejection.reason,
        message: rejectedPrefix + rejection.message,
      });
    }
    account(driver, 1);
    eviction.watch(pod);
    driver.input({ type: 'updated', pod, byOthers: false });
  };
  const update = (pod: Pod) => {
    if (isMirrorPod(pod)) return staticPods?.changed(pod.metadata.name, pod);
    const driver = drivers.get(pod.metadata.uid);
    driver?.update(pod);
    if (driver?.worker.isFinished === true) statusManager.touch(driver);
  };
  const remove = (pod: Pod) => {
    if (isMirrorPod(pod)) return staticPods?.changed(pod.metadata.name, undefined);
    const driver = drivers.get(pod.metadata.uid);
    if (driver === undefined) return;
    drivers.delete(pod.metadata.uid);
    if (driversByName.get(objectKey(pod)) === driver) driversByName.delete(objectKey(pod));
    if (driver.worker.isFinished) void release(driver);
    else driver.input({ type: 'removed' });
  };
  /** Deletes a pod's sandbox, containers and logs. */
  const release = async (driver: PodDriver) => {
    driver.dispose();
    for (const id of driver.containerIds) byContainer.delete(id);
    if (driver.sandboxId !== undefined) await runtime.removePodSandbox(driver.sandboxId).catch(onError);
  };

  store.add(
    podInformer.addEventHandler({ onAdd: (pod) => add(pod), onUpdate: (_old, pod) => update(pod), onDelete: remove }),
  );
  store.add(
    runtime.onContainerEvent((event) => {
      const { containers } = byContainer.get(event.containerId) ?? {};
      if (event.type === 'exited') containers?.exited(event.containerId);
      else if (event.type === 'limited') containers?.limited(event.containerId, event.message ?? '');
    }),
  );
  const nodeManager = store.add(
    startNodeManager({
      client,
      clock,
      recorder,
      onError,
      facts: () => ({
        settings,
        machineId,
        bootId,
        runtimeVersion: options.runtimeVersion,
        images: options.images.listImages(),
        pressures: eviction.reported,
        volumesInUse: attached.inUse,
      }),
    }),
  );
  factory.start();
  void Promise.all([nodeManager.ready, podInformer.waitForSync()]).then(() => {
    if (store.isDisposed || nodeManager.node === undefined) return;
    staticPods = store.add(
      startStaticPods({
        pods: podClient,
        nodes: client.resource(nodes),
        clock,
        nodeName: settings.name,
        hostIp: settings.internalIp,
        onError,
      }),
    );
    compareStaticPods();
  });
  const compareStaticPods = () =>
    staticPods?.reconcile(
      new Map([...podInformer.lister.list(isMirrorPod)].map((pod) => [pod.metadata.name, pod] as const)),
      wantedStaticPods,
    );

  const findPod = ({ namespace, name, uid }: PodName) =>
    uid === undefined ? driversByName.get(`${namespace}/${name}`) : drivers.get(uid);
  const dispose = () => {
    store.dispose();
    for (const timer of secondLooks) timer.dispose();
    for (const driver of drivers.values()) driver.dispose();
  };
  return {
    nodeName: settings.name,
    connection: createKubeletConnection({
      runtime,
      clock,
      folderTrust: context.folderTrust,
      findPod,
      findStaticPod: ({ namespace, name }) => (namespace === 'kube-system' ? staticPods?.find(name) : undefined),
      metrics: (path) =>
        kubeletMetrics(path, { node: settings, runtime, pods: admitted, staticPodCount: wantedStaticPods.length }),
    }),
    ready: nodeManager.ready,
    get podCount() {
      return drivers.size;
    },
    dispose,
    forcePressures(pressures) {
      if (!store.isDisposed) eviction.force(pressures);
    },
    setStaticPods(wanted) {
      wantedStaticPods = wanted;
      compareStaticPods();
    },
    async powerOff() {
      dispose();
      const sandboxes = [...drivers.values()].flatMap((driver) => driver.sandboxId ?? []);
      await Promise.all(sandboxes.map((id) => runtime.removePodSandbox(id).catch(onError)));
    },
  };
}
