import { type Disposable, DisposableStore, MetricsRegistry, toDisposable } from '../base/index.ts';
import { type ComponentHealth, hasReason, type StoppableComponent } from '../api/index.ts';
import {
  type ApiServer,
  type ApiServerOptions,
  type ComputedResource,
  createApiServer,
  type Outbound,
  type SignatureVerifier,
  type TokenSigner,
  type UserInfo,
} from '../apiserver/index.ts';
import { type ClusterDialer, createClient, type KubeletConnector, type Transport } from '../client/index.ts';
import { Disks } from '../containers/index.ts';
import { installStorage } from './storage-addon.ts';
import { type CertificateSigner, startControllers } from '../controllers/index.ts';
import type { Store } from '../etcd/index.ts';
import {
  createNetwork,
  createServiceCatalog,
  LoadBalancers,
  type Network,
  startPolicyAgent,
  Troubles,
} from '../network/index.ts';
import { type Scheduler, startScheduler } from '../scheduler/index.ts';
import { type AdjustableClock, createAdjustableClock, type Disk, type World } from '../world/index.ts';
import { createComponentLog } from './component-log.ts';
import { connectionMetrics } from './lab/connection-metrics.ts';
import { type Damage, noDamage } from './lab/damage.ts';
import { startLab } from './lab/index.ts';
import { keepTime } from './lab/kept-time.ts';
import { PacketTraces } from './lab/packet-traces.ts';
import { createDockerLists, type DockerLists } from './lab/shown-objects.ts';
import { TrafficFlows } from './lab/traffic-flows.ts';
import {
  apiAddress,
  podRangeFor,
  controlPlaneNode,
  createMachines,
  type MachinesSpec,
  nodeSourceAfter,
} from './machines.ts';
import { followNetworkSettings, installNetwork } from './network-addon.ts';
import { createSwitch, type Switch } from './switch.ts';

const serviceCidr = '10.96.0.0/12';
const authenticated = 'system:authenticated';
/** The answer of a component's /healthz. */
const healthy: ComponentHealth = { healthy: true, message: 'ok' };
const unreachable: ComponentHealth = { message: 'connection refused' };
/** Nobody waits to take over, and each renewal is a write to the disk. So it is five times rarer than upstream's. */
const candidate = { identity: controlPlaneNode, retryMs: 10_000 };
const controlPlaneLabel = 'node-role.kubernetes.io/control-plane';

export interface ClusterSpec extends MachinesSpec, Pick<ApiServerOptions, 'encryption'> {
  /** The health of the members of an etcd in other processes. */
  readonly etcdHealth?: ApiServerOptions['components'] | undefined;
  /** The certificate authority of the API server, as PEM, for pods. Default: none. */
  readonly authorityPem?: string;
  /** Whether the default scheduler prefers the fullest node. Default: the emptiest. */
  readonly binPacking?: boolean;
  /** What Docker has. Default: nothing. */
  readonly docker?: DockerLists;
  readonly tokenSigner?: TokenSigner;
  /** Users who may log in besides the administrator: with static tokens, or with tokens of other issuers. */
  readonly authentication?: Pick<ApiServerOptions, 'tokens' | 'authenticationConfiguration' | 'signatures'>;
  /** Signs the certificates of approved requests. Default: requests can be approved, but no certificate is issued. */
  readonly certificateSigner?: CertificateSigner;
  /** Checks that a certificate request is signed with its own key. Default: this is not checked. */
  readonly verifySignature?: SignatureVerifier;
  /** The folder where the moments of the cluster's past are kept. Default: they end with the cluster. */
  readonly momentsDisk?: Disk;
  /** The folder for the files of claims, nodes and NFS servers. Default: they end with the cluster. */
  readonly volumesDisk?: Disk;
  /**
   * The folder with the file that says how far the cluster's time is ahead. Default: each start begins with the
   * machine's time.
   */
  readonly clockDisk?: Disk;
  /**
   * The certificate authority, as PEM, of the certificate that the API server shows to aggregated servers. Default:
   * none.
   */
  readonly frontProxyCa?: string;
  /**
   * How the API server calls webhooks and aggregated servers. The dialer reaches their Services in the cluster's
   * network. Default: it can't call them.
   */
  readonly outbound?: (dialer: ClusterDialer) => Outbound;
  /**
   * Wraps the connection of every component to the API server, but not the administrator's: to slow it down, cut it or
   * trace it.
   */
  readonly overTransport?: (transport: Transport, user: UserInfo) => Transport;
}

export interface Cluster {
  /** The time in the cluster. A Clock object can make it run faster. */
  readonly clock: AdjustableClock;
  readonly apiServer: ApiServer;
  readonly network: Network;
  readonly kubelets: KubeletConnector;
  /** Connects to the API server as the administrator, in this process. */
  readonly adminTransport: Transport;
  /** Resolves when all nodes are Ready. */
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
  /** Stops every component and leaves no timer, listener or process. The caller still has to close the store. */
  stop(): Promise<void>;
}

const admin: UserInfo = { name: 'kubernetes-admin', groups: ['system:masters', authenticated] };
/** Carries out the lab's own objects, such as faults. */
const labUser: UserInfo = { name: 'system:lab', groups: ['system:masters', authenticated] };

/** Makes a cluster from a world and a store, and starts it. Resolves when the API answers. */
export async function startCluster({
  world: machineWorld,
  store,
  spec,
}: {
  readonly world: World;
  readonly store: Store;
  readonly spec: ClusterSpec;
}): Promise<Cluster> {
  const clock = createAdjustableClock(machineWorld.clock);
  const world = { ...machineWorld, clock };
  const components = new DisposableStore();
  const keptTime =
    spec.clockDisk &&
    components.add(
      await keepTime(spec.clockDisk, clock, machineWorld.clock, (error) =>
        spec.log?.(`the time that was gained can't be kept: ${String(error)}`),
      ),
    );
  const log = (component: string) => createComponentLog(component, world.clock, spec.log ?? (() => undefined));
  const logs = {
    apiServer: log('kube-apiserver'),
    etcd: log('etcd'),
    scheduler: log('kube-scheduler'),
    controllers: log('kube-controller-manager'),
    dns: createComponentLog(undefined, clock, () => undefined), // its own format, and maybe a line for each question
    proxy: log('kube-proxy'),
  };
  const clusterCidr = podRangeFor(spec.nodes).cidr;
  const network = components.add(createNetwork({ world, clusterCidr, serviceCidr }));
  const loadBalancers = components.add(new LoadBalancers(world.sockets, network));
  const outbound = spec.outbound?.(network);
  const health = new Map<string, ComponentHealth>(
    ['scheduler', 'controller-manager'].map((name) => [name, unreachable]),
  );
  let scheduler: Scheduler | undefined;
  const componentMetrics = new MetricsRegistry();
  const trafficFlows = components.add(new TrafficFlows(network, clock, machineWorld.clock));
  const apiServer: ApiServer = createApiServer({
    world,
    componentMetrics,
    machineClock: machineWorld.clock,
    labResources: new Map<string, ComputedResource>([
      ['trafficflows.lab.drydock.dev', trafficFlows],
      ['packettraces.lab.drydock.dev', new PacketTraces(network, clock, () => labClient)],
      ...Object.entries(spec.docker ?? createDockerLists()).map(
        ([name, list]) => [`${name}.lab.drydock.dev`, list] as const,
      ),
    ]),
    kubelets: { connect: (name) => machines.kubelets.connect(name) },
    metricsServers: connectionMetrics(network, clock, () => labClient),
    store,
    onProblem: (line) => logs.apiServer.error(line),
    encryption: spec.encryption,
    components: () => new Map([...(spec.etcdHealth?.() ?? []), ...health]),
    schedulingDecisions: () => scheduler?.decisions,
    ...(spec.momentsDisk === undefined ? {} : { momentsDisk: spec.momentsDisk }),
    ...(outbound === undefined ? {} : { outbound }),
    ...(spec.frontProxyCa === undefined ? {} : { frontProxyCa: spec.frontProxyCa }),
    address: apiAddress,
    serviceRange: serviceCidr,
    // Courses are written for kind and minikube, where pods get no zone label. `kubectl expose pod` would select by it.
    admission: { podTopologyLabels: false },
    ...spec.authentication,
    ...(spec.tokenSigner === undefined ? {} : { tokenSigner: spec.tokenSigner }),
    ...(spec.verifySignature === undefined ? {} : { verifySignature: spec.verifySignature }),
    ...(spec.authorityPem === undefined ? {} : { clientCa: spec.authorityPem }),
  });
  await apiServer.start();
  logs.etcd.info(`serving ${store.status().keyCount} keys at revision ${store.status().revision}`);
  logs.apiServer.info('serving the API');
  const labClient = createClient(apiServer.transportFor(labUser));

  const onDiskError = (error: unknown) => spec.log?.(`the files of a volume can't be saved: ${String(error)}`);
  const onDamage = (text: string) => spec.log?.(`in the folder volumes, ${text}`);
  const disks = new Disks(
    spec.volumesDisk && { disk: spec.volumesDisk, clock: machineWorld.clock, onError: onDiskError, onDamage },
  );
  await installStorage(labClient);

  const transportFor = (user: UserInfo) =>
    spec.overTransport?.(apiServer.transportFor(user), user) ?? apiServer.transportFor(user);
  const transportAs = (name: string, ...groups: string[]) => transportFor({ name, groups: [...groups, authenticated] });
  const troubles = new Troubles<Damage>(clock);
  components.add(toDisposable(() => troubles.set(undefined)));
  const proxyTransport = transportAs('system:kube-proxy');
  const catalog = components.add(
    createServiceCatalog({
      transport: proxyTransport,
      world,
      machineIp: network.machineIp,
      onError: (error) => logs.proxy.error(String(error)),
    }),
  );
  if (spec.systemPods !== false)
    components.add(
      followNetworkSettings({ client: labClient, clock, network, catalog, dnsLog: logs.dns, proxyLog: logs.proxy }),
    );
  components.add(
    startPolicyAgent({
      transport: transportAs('system:network-policy'),
      world,
      network,
      onChange: () => trafficFlows.judgeAgain(),
      onError: (error) => spec.log?.(`network-policy: ${String(error)}`),
    }),
  );
  /** Starts a component, and reports its health while it runs. */
  const supervised = (name: string, start: () => Disposable) => () => {
    const component = start();
    health.set(name, healthy);
    return toDisposable(() => {
      component.dispose();
      health.set(name, unreachable);
    });
  };
  const controlPlane: readonly (readonly [StoppableComponent, Switch])[] = [
    [
      'coredns',
      createSwitch(() => {
        network.serveDns(catalog, (line) => logs.dns.info(line));
        return toDisposable(() => network.serveDns(undefined));
      }),
    ],
    [
      'kube-controller-manager',
      createSwitch(
        supervised('controller-manager', () => {
          const controllers = startControllers({
            transportFor,
            world,
            rootCertificatePem: spec.authorityPem ?? '',
            resources: apiServer.resources,
            candidate,
            metrics: componentMetrics,
            loadBalancers,
            clusterCidr,
            disks: { remove: (handle) => disks.remove('claim', handle), grow: (handle) => disks.grown.fire(handle) },
            ...(spec.certificateSigner === undefined ? {} : { certificateSigner: spec.certificateSigner }),
            ...(spec.tokenSigner === undefined ? {} : { signToken: spec.tokenSigner.sign }),
            // Another writer was quicker. This is normal: the controller tries again.
            onError: (controller, key, error) =>
              logs.controllers[hasReason(error, 'Conflict') ? 'info' : 'error'](
                `${controller} ${key}: ${String(error)}`,
              ),
          });
          logs.controllers.info('controllers started');
          return controllers;
        }),
      ),
    ],
    [
      'kube-scheduler',
      createSwitch(
        supervised('scheduler', () => {
          const started = startScheduler({
            transport: transportAs('system:kube-scheduler'),
            candidate,
            metrics: componentMetrics,
            world,
            strategy: spec.binPacking === true ? 'MostAllocated' : 'LeastAllocated',
            onError: (error) => logs.scheduler.error(String(error)),
          });
          logs.scheduler.info('scheduler started');
          scheduler = started;
          return started;
        }),
      ),
    ],
  ];
  for (const [, component] of controlPlane) components.add(component);

  const machines = createMachines({
    world,
    machineClock: machineWorld.clock,
    spec,
    network,
    disks,
    catalog,
    troubles,
    logs,
    proxyTransport,
    transportOf: (name) => transportAs(`system:node:${name}`, 'system:nodes'),
  });
  const applyDamage = (next: Damage) => {
    troubles.set(next === noDamage ? undefined : next);
    network.setTrouble(next.network);
    for (const [name, component] of controlPlane) component.set(!next.components.has(name));
    machines.applyDamage(next);
  };
  let isStopping = false;
  const adminTransport = apiServer.transportFor(admin);
  components.add(markControlPlane(adminTransport, controlPlaneNode));
  if (spec.systemPods !== false) await installNetwork(createClient(adminTransport), network.dnsIp, clusterCidr);
  const ready = machines.ready();
  void ready.then(() => {
    if (isStopping) return;
    components.add(
      startLab({
        client: labClient,
        clock,
        machineClock: machineWorld.clock,
        onSpeed: () => keptTime?.save(),
        apply: applyDamage,
        fillMemory: machines.fillMemory,
        add: machines.add,
        remove: machines.remove,
        nodeSource: nodeSourceAfter(spec.nodes),
        onError: (error) => spec.log?.(`lab: ${String(error)}`),
      }),
    );
  });
  return {
    clock,
    apiServer,
    network,
    kubelets: machines.kubelets,
    adminTransport,
    ready,
    stopNode: machines.stop,
    startNode: machines.start,
    async stop() {
      isStopping = true;
      await machines.stopAll();
      components.dispose();
      await disks.close();
      apiServer.stop();
    },
  };
}

/**
 * Labels the node that runs the control plane. A kubelet may not set this label itself. Kubernetes: kubeadm's phase
 * mark-control-plane.
 */
function markControlPlane(transport: Transport, name: string): Disposable {
  const nodes = { group: '', version: 'v1', resource: 'nodes' } as const;
  const watch: Disposable = transport.watch(
    { ...nodes, query: { fieldSelector: `metadata.name=${name}`, resourceVersion: '0' } },
    {
      onEvents(events) {
        if (!events.some(({ type }) => type === 'ADDED')) return;
        queueMicrotask(() => watch.dispose());
        const body = { metadata: { labels: { [controlPlaneLabel]: '' } } };
        transport
          .request({ ...nodes, verb: 'patch', name, patchType: 'application/merge-patch+json', body })
          .catch(() => undefined); // the node was deleted
      },
      onClose: () => undefined,
    },
  );
  return watch;
}
