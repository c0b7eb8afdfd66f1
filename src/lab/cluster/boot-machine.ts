import { drydockVersion, type Disposable, DisposableStore, joinDuplexes, toDisposable } from '../../base/index.ts';
import type { Client, Transport } from '../../kubernetes/client/index.ts';
import {
  createRuntime,
  type Disks,
  type ImageService,
  type ImageStore,
  type RuntimeAccess,
  type RuntimeOptions,
  type RuntimeSpec,
} from '../../nodes/containers/index.ts';
import type { ImageRegistry } from '../../images/index.ts';
import type { KubeletOptions, StaticPod } from '../../nodes/kubelet/index.ts';
import type { Network, NetworkNode, Troubles } from '../../nodes/network/index.ts';
import type { Clock, World } from '../../platform/index.ts';
import type { ComponentPorts, OpenPorts } from './component-ports.ts';
import { ControlWire, type Damage, type PodChanges } from '../controllers/index.ts';
import { KubeletService } from './kubelet-service.ts';
import type { NetworkPods } from './network-pods.ts';
import type { Holds } from './control-planes/holds.ts';
import { apiAddress, nodeSettings } from './node-settings.ts';
import { findPinnedName } from './pinned-digests.ts';
import type { PrivateFiles } from './private-files.ts';
import type { RunningPlane } from './system-pods.ts';
import type { UsedSecrets } from './used-secrets.ts';

/** The part of a cluster's spec that describes its nodes. */
export interface MachinesSpec {
  /** From 1 to 5,000. The nodes are called node-1, node-2, …, and the control plane runs on the first one. */
  readonly nodes: number;
  /** If true, the machines begin without a cluster, and the user builds it with kubeadm. */
  readonly emptyMachines?: boolean;
  readonly runtime?: RuntimeOptions;
  /** Shows the control plane, CoreDNS and kube-proxy as pods in kube-system. Default true. */
  readonly systemPods?: boolean;
  /** The port of the real machine on which the API is served. Pods reach it as kubernetes.default. */
  readonly apiPort?: () => number | undefined;
  readonly log?: (line: string) => void;
}

export interface MachinesOptions {
  /** Its clock is the cluster's. */
  readonly world: World;
  readonly machineClock: Clock;
  readonly spec: MachinesSpec;
  readonly network: Network;
  readonly disks: Disks;
  readonly networkPods: NetworkPods;
  readonly troubles: Troubles<Damage>;
  readonly planes: () => readonly RunningPlane[];
  readonly holds: Holds;
  /** Acts as the lab itself. */
  readonly labClient: Client;
  readonly openPorts: OpenPorts;
  readonly usedSecrets: UsedSecrets;
  readonly podChanges: PodChanges;
  /** Connects a node's kubelet to the API server. */
  readonly transportOf: (node: string) => Transport;
}

/** What runs on a machine that is on. */
export interface BootedMachine {
  readonly service: KubeletService;
  readonly runtimeAccess: RuntimeAccess;
  readonly images: ImageService;
  readonly ports: ComponentPorts;
  readonly network: NetworkNode;
  /** Makes a connection to the API server suffer the faults of this node's network. */
  overWire(transport: Transport): Transport;
  readonly parts: DisposableStore;
  readonly fillMemory: (podUid: string) => string | undefined;
}

/** Where a machine calls its configuration. */
export interface ConfigHooks {
  readonly clusterProgram: NonNullable<RuntimeSpec['clusterProgram']>;
  readonly addOnProgram: NonNullable<RuntimeSpec['addOnProgram']>;
  readonly hooks: Pick<KubeletOptions, 'beforeHostPath' | 'askNfsServer' | 'onFilePodsChanged'>;
}

interface Hardware extends ConfigHooks {
  readonly privateFiles: PrivateFiles;
  readonly index: number;
  readonly images: ImageStore;
  readonly registry: ImageRegistry;
  readonly staticPods: readonly StaticPod[];
  readonly onError: (error: unknown) => void;
}

/** Connects a machine to the network, and starts its container runtime and proxy. The caller starts the kubelet. */
export function bootMachine(options: MachinesOptions, machine: Hardware): BootedMachine {
  const { world, machineClock, spec, network, networkPods, troubles, transportOf } = options;
  const { registry, staticPods } = machine;
  const settings = nodeSettings(machine.index);
  const { name } = settings;
  const parts = new DisposableStore();
  const node = network.addNode(settings);
  if (machine.index === 0) parts.add(exposeApiAfterInit(node, options));
  const { runtime, images, access, fillMemory } = createRuntime({
    world,
    cni: node.cni,
    nodeName: name,
    machine: { cpus: settings.cpu, memoryBytes: settings.memoryBytes },
    registry,
    pinnedName: (reference) => findPinnedName(options.labClient, reference),
    images: machine.images,
    options: spec.runtime ?? {},
    clusterProgram: (program) => networkPods.program(name, program) ?? machine.clusterProgram(program),
    addOnProgram: machine.addOnProgram,
  });
  const overWire = (transport: Transport) =>
    new ControlWire(transport, name, `${apiAddress.ip}:${apiAddress.port}`, troubles);
  const service: KubeletService = new KubeletService(
    {
      ...machine.hooks,
      transport: overWire(transportOf(name)),
      world,
      machineClock,
      node: settings,
      runtime,
      images,
      disks: options.disks,
      dialer: node.dialer,
      onPodRemoved: (inputs) => machine.privateFiles.remember(inputs),
      onSecretRead: (secret) => options.usedSecrets.remember(secret),
      onContainerChange: (change) => options.podChanges.noteContainer(change),
      runtimeVersion: drydockVersion,
      staticPods,
      trustHold: spec.runtime?.trustHold,
      lenientPlaceholders: spec.runtime?.lenientPlaceholders,
      untilProgramsLoadable: options.world.processes.untilProgramsLoadable,
      onError: machine.onError,
      onRegistrationRefused: () => service.settled.resolve(), // the cure needs a running cluster
    },
    access.processes,
  );
  parts.add(
    toDisposable(() => {
      for (const shell of access.processes.shells) shell.main?.signal('KILL');
    }),
  );
  parts.add(networkPods.addNode(access));
  const ports = parts.add(options.openPorts(node, { metrics: (path) => service.kubelet?.connection.metrics(path) }));
  return { service, runtimeAccess: access, images, ports, network: node, overWire, parts, fillMemory };
}

/** The port is closed on an empty machine. In an outage it stays open, so that the answer can name the cause. */
function exposeApiAfterInit(node: NetworkNode, options: MachinesOptions): Disposable {
  const { holds } = options;
  let listener: Disposable | undefined;
  const close = (): void => {
    listener?.dispose();
    listener = undefined;
  };
  const update = (): void => {
    if (holds.awaitsInit && !holds.isOn('kube-apiserver')) close();
    else listener ??= exposeApi(node, options);
  };
  update();
  const changes = holds.onChange(update);
  return toDisposable(() => {
    changes.dispose();
    close();
  });
}

/** Connects the Service default/kubernetes to the real API server, through the API's port on the first node. */
function exposeApi(node: NetworkNode, { world, spec, network, troubles }: MachinesOptions): Disposable {
  if (spec.apiPort === undefined) return { dispose: () => undefined };
  /** Resolves when something that the owner of this address has sent arrives at the control plane. */
  const arrivalFrom = async (ip: string) => {
    const sender = network.ownerOf(ip)?.nodeName ?? '';
    if (troubles.current !== undefined) await troubles.arrival((current) => current.controlDelayMs(sender));
  };
  return node.host.listen(apiAddress.port, (connection) => {
    const port = spec.apiPort?.();
    if (port === undefined) return connection.writer.abort(new Error('the API server is not ready yet'));
    const connected = arrivalFrom(connection.remoteIp).then(() => world.sockets.connect(port));
    connected.then(
      (socket) => joinDuplexes(connection, socket),
      (error: unknown) => connection.writer.abort(error instanceof Error ? error : new Error(String(error))),
    );
  });
}
