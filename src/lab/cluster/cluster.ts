import { DisposableStore, toDisposable } from '../../base/index.ts';
import type { ApiServer, ApiServerOptions, ComputedResource, UserInfo } from '../../control-plane/apiserver/index.ts';
import { type Client, createClient, type KubeletConnector, type Transport } from '../../kubernetes/client/index.ts';
import { ClusterSetup } from './cluster-setup.ts';
import { createClusterLogs } from './cluster-logs.ts';
import { startNetworkServices } from './network-services.ts';
import {
  dockerResourcesOf,
  fullFoldersOf,
  leadingComponentsOf,
  openDisks,
  serverSettingsOf,
} from './component-settings.ts';
import { podInputResources } from './pod-input-resources.ts';
import { UsedSecrets } from './used-secrets.ts';
import type { Store } from '../../control-plane/etcd/index.ts';
import { createNetwork, LoadBalancers, type Network, Troubles } from '../../nodes/network/index.ts';
import { Decisions } from '../../control-plane/scheduler/index.ts';
import {
  type AdjustableClock,
  type Clock,
  ComputerPorts,
  createAdjustableClock,
  createSteadyClock,
  type World,
} from '../../platform/index.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { componentPorts } from './component-ports.ts';
import {
  type ControlPlanes,
  type EtcdHome,
  Holds,
  onApiBack,
  waitingForApi,
  startControlPlanes,
} from './control-planes/index.ts';
import {
  connectionMetrics,
  type Damage,
  findLastingFaults,
  keepTime,
  noDamage,
  PacketTraces,
  PodChanges,
  type PodSources,
  FailedCalls,
  TrafficFlows,
  TrafficGenerators,
  writeClockStatus,
} from '../controllers/index.ts';
import { startLab } from '../controllers/index.ts';
import { openKeyring } from './keyring.ts';
import { createMachines, type Machines } from './machines.ts';
import { createNodeAuthority, type NodeAuthority } from './node-authority.ts';
import type { ClusterAccess } from './node-config/types.ts';
import { controlPlaneNode, nodeSourceAfter, podRangeFor, serviceCidr } from './node-settings.ts';
import { restoreObjects, labFactsOf } from './restore/restore-objects.ts';
import { runningPlanes } from './system-pods.ts';
import { waitForSystemPods } from './wait-for-system-pods.ts';

const authenticated = 'system:authenticated';

export interface Cluster {
  /** The time in the cluster. A Clock object can make it run faster. */
  readonly clock: AdjustableClock;
  /** The load balancer in front of all API servers. */
  readonly apiServer: ApiServer;
  readonly controlPlanes: ControlPlanes;
  readonly nodeAuthority: NodeAuthority;
  readonly network: Network;
  readonly loadBalancers: LoadBalancers;
  readonly kubelets: KubeletConnector;
  /** Connects to the API server as the administrator, in this process. */
  readonly adminTransport: Transport;
  /** The same for the lab's own parts. It works while the user has broken the API servers. */
  readonly labTransport: Transport;
  /** Resolves when all nodes are Ready and the system's pods run, or when the user's changes may keep them from it. */
  readonly ready: Promise<void>;
  /**
   * Cuts a node's power: its kubelet, proxy and pods end at once, without telling the API server. Does nothing if the
   * node is off.
   */
  stopNode(name: string): Promise<void>;
  /**
   * Switches a node on again. It still has its images, and runs the pods that are bound to it. Does nothing if the node
   * is on.
   */
  startNode(name: string): void;
  /** Removes the image with this long name from all nodes. */
  removeImage(name: string): void;
  /** Lets the pods that wait for an image look for it now. */
  retryImages(): void;
  /** Stops every component and leaves no timer, listener or process. The caller closes a store that it has given. */
  stop(): Promise<void>;
}

interface ClusterOptions {
  readonly world: World;
  /** With a store of the lab's own, more control planes keep their data in memory. */
  readonly store: Store | EtcdHome;
  readonly spec: ClusterSpec;
}

const admin: UserInfo = { name: 'kubernetes-admin', groups: ['system:masters', authenticated] };
/** Carries out the lab's own objects, such as faults. */
const labUser: UserInfo = { name: 'system:lab', groups: ['system:masters', authenticated] };

/** Makes a cluster from a world and a store, and starts it. Resolves when the API answers. */
export async function startCluster({ world: machineWorld, store, spec }: ClusterOptions): Promise<Cluster> {
  const machineClock = machineWorld.clock;
  const steadyClock = createSteadyClock(machineClock);
  const clock = createAdjustableClock(steadyClock);
  const world = { ...machineWorld, clock };
  const holds = new Holds();
  const keyring = await openKeyring(spec, holds);
  const components = new DisposableStore();
  const { keptTime, catchUp } = await continueTime(components, spec, clock, steadyClock);
  const logs = createClusterLogs(clock, spec.log ?? (() => undefined));
  const clusterCidr = podRangeFor(spec.nodes).cidr;
  const { computerPorts = new ComputerPorts(machineWorld), arpTimeoutMs } = spec;
  const network = components.add(createNetwork({ world, clusterCidr, serviceCidr, computerPorts, arpTimeoutMs }));
  const loadBalancers = components.add(new LoadBalancers(world, network, spec.savePools, spec.runtime?.trustHold));
  const decisions = new Decisions();
  const trafficFlows = components.add(new TrafficFlows(network, clock, machineClock));
  const records = { usedSecrets: new UsedSecrets(), podChanges: components.add(new PodChanges(() => podSources)) };
  const setup = components.add(new ClusterSetup(clock, spec));
  const reinstall = (): Promise<void> => setup.reinstall(labTransport, network.dnsIp);
  const restores = restoreObjects(world, {
    lab: labFactsOf({ ...spec, encryption: keyring }),
    labFolder: spec.folder,
    undoDisk: spec.undoDisk,
    checkTrust: spec.checkTrust,
    log: spec.log,
    clock,
    machineClock,
    catchUp,
    planes: () => planes,
    withoutPods: (work) => machines.withoutPods(work),
    async onRestored(revision, undoRevision) {
      moments.noteRestore(revision, undoRevision);
      await reinstall(); // the restored state may be older than the add-ons
      await setup.unlessWebhook(showTime()); // the time may have jumped
    },
  });
  const parts = { world, machineClock, spec, network, loadBalancers, decisions, holds, keyring, restores, ...records };
  const later = { machines: () => machines, labClient: () => labClient };
  const overTransport = spec.overTransport ?? ((transport: Transport) => transport);
  const started = await startControlPlanes({
    world: { clock, machineClock, random: world.random },
    store,
    count: spec.controlPlanes,
    checkStore: async (opened) => spec.checkStore?.(opened, catchUp, keyring),
    fullFolders: () => fullFoldersOf(spec, machineWorld),
    apiServer: serverOptionsOf(components, { ...parts, ...later, machineWorld, trafficFlows, setup }),
    node: controlPlaneNode,
    holds,
    logsOf: logs.ofPlane,
    overTransport,
  }).catch((error: unknown) => {
    components.dispose();
    throw error;
  });
  const { planes, moments } = started;
  const { apiServer, labServer } = planes;
  const labTransport: Transport = labServer.transportFor(labUser);
  const labClient: Client = createClient(labTransport);
  const showTime = () => writeClockStatus({ client: labClient, clock, machineClock, writes: setup.writes });
  components.add(steadyClock.onDateChange(() => void showTime().catch(() => undefined)));
  const disks = openDisks(spec, machineWorld);
  const nodeAuthority = createNodeAuthority({ world, spec, disks });
  await setup.installStorage(labTransport);
  const lastingFaults = await findLastingFaults(labClient);
  const transportFor = (user: UserInfo) => overTransport(apiServer.transportFor(user), user);
  const transportAs = (name: string, ...groups: string[]) => transportFor({ name, groups: [...groups, authenticated] });
  const troubles = new Troubles<Damage>(clock);
  components.add(toDisposable(() => troubles.set(undefined)));
  const proxyTransport = waitingForApi(transportAs('system:kube-proxy'), holds);
  const networkPods = startNetworkServices(components, {
    ...parts,
    logs,
    labClient,
    proxyTransport,
    policyTransport: waitingForApi(transportAs('system:network-policy'), holds),
    onPolicyChange: () => trafficFlows.judgeAgain(),
  });
  const podSources: PodSources = { client: labClient, clock, network, catalog: networkPods.catalog };
  const leading = leadingComponentsOf(spec, { ...parts, clusterCidr, disks, nodeAuthority });
  const handles = { ...parts, disks, planes, labClient, transportFor };
  components.add(toDisposable(() => planes.run({})));
  const machines = await createMachines(
    {
      ...handles,
      networkPods,
      troubles,
      holds,
      planes: () => runningPlanes(planes, spec.nodes),
      openPorts: componentPorts(world, planes),
      transportOf: (name) => transportAs(`system:node:${name}`, 'system:nodes'),
    },
    await withEmptyMachines(handles, reinstall),
  );
  planes.run(withoutStopped(leading, new Set(lastingFaults.map((fault) => fault.spec.component))));
  components.add(planes.onChange(machines.showPlanes));
  components.add(onApiBack(holds, machines.reconnect));
  const applyDamage = (next: Damage) => {
    troubles.set(next === noDamage ? undefined : next);
    network.setTrouble(next.network);
    networkPods.applyDamage(next);
    planes.run(withoutStopped(leading, next.components));
    machines.applyDamage(next);
  };
  let isStopping = false;
  await setup.installSystemObjects(labTransport, network.dnsIp);
  const ready = setup.unlessWebhook(machines.ready()).then(async () => {
    if (isStopping) return;
    setup.installWorkloads(labTransport).catch(() => undefined); // the store reports its own failure
    const controllers = startLab({
      client: labClient,
      clock,
      machineClock,
      writes: setup.writes,
      onSpeed: () => keptTime?.save(),
      apply: applyDamage,
      lastingFaults,
      fillMemory: machines.fillMemory,
      add: machines.add,
      remove: machines.remove,
      nodeSource: nodeSourceAfter(spec.nodes),
      onError: (error) => spec.log?.(`lab: ${String(error)}`),
    });
    components.add(controllers);
    await waitForSystemPods(components, handles, machines);
  });
  return {
    clock,
    apiServer,
    controlPlanes: planes,
    nodeAuthority,
    loadBalancers,
    network,
    kubelets: machines.kubelets,
    adminTransport: apiServer.transportFor(admin),
    labTransport,
    ready,
    stopNode: machines.stop,
    startNode: machines.start,
    removeImage: machines.removeImage,
    retryImages() {
      for (const { service } of machines.running().values()) service.kubelet?.retryImages();
    },
    async stop() {
      isStopping = true;
      await machines.stopAll();
      components.dispose();
      await started.stop().finally(() => disks.close());
    },
  };
}

interface ServerSources
  extends Pick<ClusterAccess, 'world' | 'machineClock' | 'spec' | 'network' | 'keyring' | 'restores'> {
  readonly machineWorld: World;
  readonly loadBalancers: LoadBalancers;
  readonly decisions: Decisions;
  readonly holds: Holds;
  readonly trafficFlows: TrafficFlows;
  readonly usedSecrets: UsedSecrets;
  readonly podChanges: PodChanges;
  readonly setup: ClusterSetup;
  /** These two exist only after the API servers have started. */
  readonly machines: () => Machines;
  readonly labClient: () => Client;
}

/** Connects the API servers to the rest of the lab. */
function serverOptionsOf(
  components: DisposableStore,
  sources: ServerSources,
): Omit<ApiServerOptions, 'world' | 'store'> {
  const { machineWorld, machineClock, spec, network, loadBalancers, machines, labClient } = sources;
  const { decisions, holds, keyring, restores, trafficFlows } = sources;
  const { clock } = sources.world;
  const failedCalls = components.add(new FailedCalls(network, clock, machineClock));
  const trafficTools = { network, clock, machineClock, tls: machineWorld.tls, client: labClient };
  return {
    labResources: new Map<string, ComputedResource>([
      ['restores.lab.drydock.dev', restores],
      ['trafficflows.lab.drydock.dev', trafficFlows],
      ['trafficgenerators.lab.drydock.dev', components.add(new TrafficGenerators(trafficTools))],
      ['failedcalls.lab.drydock.dev', failedCalls],
      ['usedsecrets.lab.drydock.dev', sources.usedSecrets],
      ['podchanges.lab.drydock.dev', sources.podChanges],
      [
        'packettraces.lab.drydock.dev',
        new PacketTraces(network, clock, labClient, machineWorld, { loadBalancers, localPort: spec.localPort }),
      ],
      ...podInputResources(components, machineClock, machines, network, spec.userImages),
      ...dockerResourcesOf(spec),
    ]),
    kubelets: { connect: (name) => machines().kubelets.connect(name) },
    metricsServers: connectionMetrics(network, clock, labClient),
    onForbidden: (...refusal) => failedCalls.noteRefusal(...refusal),
    schedulingDecisions: () => decisions,
    outbound: spec.outbound?.({
      dial: (host, port) => network.dial(host, port, 'system'),
      isInPool: (ip) => loadBalancers.isInPool(ip),
    }),
    onWebhookCall: sources.setup.onWebhookCall,
    encryption: keyring,
    flags: () => holds.settingsOf('kube-apiserver'),
    ...serverSettingsOf(spec),
  };
}

/** Loads the state of a lab whose cluster the user builds. */
async function withEmptyMachines(cluster: ClusterAccess, installAddOns: () => Promise<void>): Promise<ClusterAccess> {
  if (!cluster.spec.emptyMachines) return cluster;
  const loading = import('./node-config/empty-machines/empty-machines.ts');
  cluster.machineClock.holdFor?.(loading);
  return { ...cluster, emptyMachines: await (await loading).openEmptyMachines(cluster, installAddOns) };
}

const withoutStopped = <T>(components: Readonly<Record<string, T>>, stopped: ReadonlySet<string | undefined>) =>
  Object.fromEntries(Object.entries(components).filter(([name]) => !stopped.has(name)));

/** Goes on with the time that the lab has gained before. catchUp puts the time forward, also for the next start. */
async function continueTime(
  components: DisposableStore,
  spec: ClusterSpec,
  clock: AdjustableClock,
  machineClock: Clock,
) {
  const keptTime =
    spec.clockDisk &&
    components.add(
      await keepTime(spec.clockDisk, clock, machineClock, (error) =>
        spec.log?.(`the time that was gained can't be kept: ${String(error)}`),
      ),
    );
  const catchUp = (timeMs: number) => {
    clock.putForwardTo(timeMs);
    keptTime?.save();
  };
  return { keptTime, catchUp };
}
