import { type Disposable, DisposableStore } from '../../base/index.ts';
import {
  configMaps,
  isMirrorPod,
  type Node,
  nodes,
  type Pod,
  pods,
  type Secret,
  secrets,
  services,
} from '../../kubernetes/api/index.ts';
import {
  type Client,
  type ClusterDialer,
  createClient,
  createEventRecorder,
  createInformerFactory,
  type EventHandler,
  type EventRecorder,
  keyOf,
  type KubeletConnection,
  type Transport,
} from '../../kubernetes/client/index.ts';
import { Disks, type ImageService, type RuntimeService } from '../containers/index.ts';
import type { Clock, World } from '../../platform/index.ts';
import { Allocation } from './allocation.ts';
import { EvictionManager } from './eviction/eviction-manager.ts';
import { createImageCollector } from './eviction/image-garbage-collector.ts';
import type { Pressure } from './eviction/thresholds-and-ranking.ts';
import { createImageManager } from './image-manager.ts';
import { kubeletMetrics } from './metrics.ts';
import { NodeManager } from './node/node-manager.ts';
import { nodeAllocatable, type NodeSettings } from './node/node-status.ts';
import type { StaticPod } from './node/static-pods.ts';
import { createObjectCache } from './object-cache.ts';
import { createPodManager } from './pod-manager.ts';
import type { NodeContext } from './pod/node-context.ts';
import type { PodDriver } from './pod/pod-driver.ts';
import type { PodVolumes } from './pod/pod-volumes.ts';
import { defaultDns, type DnsSettings } from './pod/sandbox-config.ts';
import { createStatusManager } from './pod/status-manager.ts';
import { RetryClock } from './retry-clock.ts';
import { createServiceEnvironment } from './service-environment.ts';
import type { FilePodState } from './static/file-pod-state.ts';
import type { FilePod, FilePods } from './static/file-pods.ts';
import { StaticPodManager } from './static/static-pod-manager.ts';
import { createKubeletConnection } from './streams/kubelet-connection.ts';
import { AttachedDisks } from './volumes/attached-disks.ts';
import type { NodeStorage } from './volumes/stored-volumes.ts';
import { createTokenManager } from './volumes/token-manager.ts';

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
  /** The pods of the node's manifests. Default: those of the checkpoint go on. */
  readonly filePods?: readonly FilePod[] | undefined;
  /** Called when filePodStates() may have changed, even before startKubelet() returns. */
  readonly onFilePodsChanged?: () => void;
  /** A volume with this path of the node is mounted only after the promise. */
  readonly beforeHostPath?: (path: string) => Promise<void> | undefined;
  readonly trustHold?: NodeContext['trustHold'];
  readonly lenientPlaceholders?: NodeContext['lenientPlaceholders'];
  readonly untilProgramsLoadable?: NodeContext['untilProgramsLoadable'];
  readonly askNfsServer?: NodeStorage['askNfsServer'];
  /** Why the runtime has no pod network. The Node is not Ready then. Call reportStatus() after a change. */
  readonly networkProblem?: () => string | undefined;
  /** Called for failed requests. The kubelet tries them again by itself. */
  readonly onError?: (error: unknown) => void;
  /** Called when the API server refuses the Node. `ready` then waits until somebody removes the cause. */
  readonly onRegistrationRefused?: () => void;
  /** Called for each event that it records, even if the API server can't be reached. */
  readonly onEvent?: EventRecorder['event'];
  readonly onContainerChange?: NodeContext['onContainerChange'];
  /** Called when the object of one of its pods is gone. */
  readonly onPodRemoved?: (inputs: PodInputs) => void;
  /** Called for each version of a Secret that its pods refer to, before they get it. */
  readonly onSecretRead?: (secret: Secret) => void;
  /** From the kubelet that ran on this runtime before. Its containers are adopted. */
  readonly checkpoint?: KubeletCheckpoint | undefined;
}

/** What a stopped kubelet leaves for the next one, as long as the node stays on. */
export interface KubeletCheckpoint {
  readonly machineId: string;
  readonly bootId: string;
  readonly bootedAtMs: number;
  readonly drivers: readonly PodDriver[];
  readonly filePods?: FilePods | undefined;
}

/** A pod, with what its containers got from ConfigMaps and Secrets. */
export interface PodInputs {
  readonly pod: Pod;
  readonly volumes: Pick<PodVolumes, 'startInputs' | 'accessLogs'>;
}

export interface Kubelet extends Disposable {
  readonly nodeName: string;
  readonly machineId: string;
  readonly connection: KubeletConnection;
  /** Resolves when the Node object is Ready. */
  readonly ready: Promise<void>;
  /** The number of pods that this kubelet manages, including finished ones. */
  readonly podCount: number;
  podInputs(): Iterable<PodInputs>;
  /** Says of which resources the node has nothing left, whatever its pods use. Then the kubelet evicts pods. */
  forcePressures(pressures: readonly Pressure[]): void;
  /** Writes the Node's status now, if it has changed. */
  reportStatus(): void;
  /** Says that an image was loaded into the node, so that no container waits for the end of its back-off. */
  retryImages(): void;
  /** Replaces the components that are shown as pods. */
  setStaticPods(pods: readonly StaticPod[]): void;
  /** Replaces the pods of the node's manifests. */
  setFilePods(pods: readonly FilePod[]): void;
  filePodStates(): Promise<readonly FilePodState[]>;
  /** Says that the API server is back, so that no request waits for the end of its back-off. */
  reconnect(): void;
  /** Call this after dispose(). */
  checkpoint(): KubeletCheckpoint;
  /** Stops at once, like a node that loses its power: writes nothing more and ends every sandbox. */
  powerOff(): Promise<void>;
}

/** Starts the kubelet of one node. Kubernetes: pkg/kubelet. */
export function startKubelet(options: KubeletOptions): Kubelet {
  const { transport, world, node: settings, runtime } = options;
  const { clock } = world;
  const { onError = () => undefined, beforeHostPath, askNfsServer } = options;
  const store = new DisposableStore();
  const client = createClient(transport);
  const retryClock = new RetryClock(clock);
  const factory = store.add(
    createInformerFactory({ client, clock: retryClock, onError: (_ref, error) => onError(error) }),
  );
  const podInformer = factory.informer(pods, { fieldSelector: `spec.nodeName=${settings.name}` });
  const recorder = store.add(createRecorder(client, options));
  const podClient = client.resource(pods);
  const statusManager = store.add(createStatusManager({ pods: podClient, clock: retryClock, onError }));
  const allocatable = nodeAllocatable(settings);
  const { machineId, bootId, bootedAtMs, drivers: inherited } = options.checkpoint ?? firstCheckpoint(world);
  const allocation = new Allocation(allocatable);
  const { admitted } = allocation;
  const imageCollector = store.add(
    createImageCollector(options.images, clock, admitted, () => nodeManager.noteChange()),
  );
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

  const context: NodeContext = {
    storage: { ...storage, attached, machineId, beforeHostPath, askNfsServer },
    clock,
    machineClock: options.machineClock ?? clock,
    runtime,
    recorder,
    allocatable,
    images: createImageManager(options.images, clock, imageCollector.noteUse, () => nodeManager.reportSoon()),
    untilProgramsLoadable: options.untilProgramsLoadable,
    dialer: options.dialer,
    tls: world.tls,
    configMaps: store.add(createObjectCache(client, retryClock, configMaps)),
    secrets: store.add(createObjectCache(client, retryClock, secrets, options.onSecretRead)),
    tokens: store.add(createTokenManager(transport, clock)),
    trustHold: options.trustHold,
    lenientPlaceholders: options.lenientPlaceholders,
    onContainerChange: options.onContainerChange,
    nodeName: settings.name,
    hostIp: settings.internalIp,
    dns: { ...defaultDns, ...options.dns },
    serviceVariables: createServiceEnvironment(factory.informer(services)),
  };
  const current = (namespace: string | undefined, name: string) => podInformer.lister.get(namespace, name);
  const ownNode = (): Node | undefined => nodeManager.node;
  const sources = { node: context, allocation, eviction, ownNode, onError };
  const manager = createPodManager({ ...sources, statusManager, current, onRemoved: options.onPodRemoved }, inherited);
  const statics = new StaticPodManager(options, sources);
  const allDrivers = (): PodDriver[] => [...manager.allDrivers(), ...(statics.files?.drivers.values() ?? [])];
  const { drivers } = manager;
  store.add(podInformer.addEventHandler(routePods(manager, statics)));
  store.add(runtime.onContainerEvent(manager.onContainerEvent));
  const nodeManager = store.add(
    new NodeManager({
      client,
      clock,
      retryClock,
      recorder,
      onError,
      onRegistrationRefused: options.onRegistrationRefused,
      facts: () => ({
        settings,
        machineId,
        bootId,
        runtimeVersion: options.runtimeVersion,
        images: options.images.listImages(),
        pressures: eviction.reported,
        volumesInUse: attached.inUse,
        networkProblem: options.networkProblem?.(),
      }),
    }),
  );
  factory.start();
  if (inherited.length > 0) void podInformer.waitForSync().then(() => store.isDisposed || manager.removeOrphans());
  void Promise.all([nodeManager.ready, podInformer.waitForSync()]).then(() => {
    if (store.isDisposed || nodeManager.node === undefined) return;
    const api = { pods: podClient, nodes: client.resource(nodes), lister: podInformer.lister };
    statics.startMirrors({ ...api, clock: retryClock, onError }, bootedAtMs);
  });
  const filePods = options.filePods ?? options.checkpoint?.filePods?.wanted.values();
  if (filePods !== undefined) statics.setFilePods(filePods, options.checkpoint?.filePods);

  const dispose = () => {
    manager.dispose();
    statics.dispose();
    store.dispose();
  };
  return {
    nodeName: settings.name,
    machineId,
    checkpoint: () => ({ machineId, bootId, bootedAtMs, drivers: manager.allDrivers(), filePods: statics.files }),
    connection: createKubeletConnection({
      runtime,
      clock,
      findPod: (pod) => manager.find(pod) ?? statics.files?.behind(current(pod.namespace, pod.name)),
      findStaticPod: ({ namespace, name }) => statics.findComponent(keyOf(namespace, name)),
      metrics: (path) =>
        kubeletMetrics(path, { node: settings, runtime, pods: admitted, staticPodCount: statics.components.length }),
    }),
    ready: nodeManager.ready,
    get podCount() {
      return drivers.size;
    },
    podInputs: () => drivers.values(),
    dispose,
    forcePressures(pressures) {
      if (!store.isDisposed) eviction.force(pressures);
    },
    reportStatus: () => nodeManager.reportSoon(),
    retryImages() {
      for (const driver of allDrivers()) driver.input({ type: 'imageLoaded' });
    },
    setStaticPods: (wanted) => statics.setComponents(wanted),
    setFilePods(wanted) {
      if (!store.isDisposed) statics.setFilePods(wanted);
    },
    filePodStates: () => statics.filePodStates(),
    reconnect() {
      if (store.isDisposed) return;
      retryClock.retryNow();
      nodeManager.beatEarly();
    },
    async powerOff() {
      dispose();
      const sandboxes = allDrivers().flatMap((driver) => driver.sandboxId ?? []);
      await Promise.all(sandboxes.map((id) => runtime.removePodSandbox(id).catch(onError)));
    },
  };
}

/** Loads the code that reads manifests, which most nodes never need. */
export const loadManifestReader = (): Promise<typeof import('./static/read-manifests.ts')> =>
  import('./static/read-manifests.ts');

/** Gives mirror pods to the manager of static pods, and all others to the pod manager. */
function routePods(manager: ReturnType<typeof createPodManager>, statics: StaticPodManager): EventHandler<Pod> {
  return {
    onAdd: (pod) => (isMirrorPod(pod) ? statics.mirrorChanged(pod) : manager.add(pod)),
    onUpdate: (_old, pod) => (isMirrorPod(pod) ? statics.mirrorChanged(pod) : manager.update(pod)),
    onDelete: (pod) => (isMirrorPod(pod) ? statics.mirrorChanged(pod) : manager.remove(pod)),
  };
}

function firstCheckpoint({ random, clock }: KubeletOptions['world']): KubeletCheckpoint {
  return { machineId: random.uuid(), bootId: random.uuid(), bootedAtMs: clock.nowMs(), drivers: [] };
}

function createRecorder(client: Client, { world, node, onEvent }: KubeletOptions): EventRecorder {
  const recorder = createEventRecorder({ client, clock: world.clock, component: 'kubelet', host: node.name });
  return {
    event(...event) {
      onEvent?.(...event);
      recorder.event(...event);
    },
    flush: () => recorder.flush(),
    dispose: () => recorder.dispose(),
  };
}
