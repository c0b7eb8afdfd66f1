import { catalogWithAddOns } from '../../add-ons/index.ts';
import { type Disposable, serverText } from '../../base/index.ts';
import { newStatusError, nodeNumber, type Pod, uidOnNode } from '../../kubernetes/api/index.ts';
import type { KubeletConnector } from '../../kubernetes/client/index.ts';
import type { ImageStore } from '../../nodes/containers/index.ts';
import { createRegistry } from '../../images/index.ts';
import type { PodInputs, StaticPod } from '../../nodes/kubelet/index.ts';
import { type BootedMachine, bootMachine, type MachinesOptions } from './boot-machine.ts';
import { type Damage, lost, noDamage } from '../controllers/index.ts';
import { controlPlaneNode, nodeSettings, podRangeFor, smallNodesMax } from './node-settings.ts';
import { LazyNodeConfigs } from './lazy-node-configs.ts';
import type { ClusterAccess } from './node-config/types.ts';
import { runNodeShell, type ShellTarget } from './node-shell.ts';
import { PrivateFiles } from './private-files.ts';
import { systemPods } from './system-pods.ts';

const secondLookMs = 2000;

/** A node as a machine that may be on or off. Its disk keeps its content. */
interface Machine {
  readonly index: number;
  readonly images: ImageStore;
  running: BootedMachine | undefined;
}

/** The machines behind the nodes. */
export interface Machines {
  readonly kubelets: KubeletConnector;
  /** Resolves when the nodes that are on now are Ready, except those whose Node is refused, or whose files are broken. */
  ready(): Promise<void>;
  /** The machines that are on and run a kubelet, by name. */
  running(): ReadonlyMap<string, BootedMachine>;
  /** The pods of all machines that are on. */
  podInputs(): Iterable<PodInputs>;
  readonly privateFiles: PrivateFiles;
  readonly configs: LazyNodeConfigs;
  /** Lets all kubelets try again at once, because the API server is back. */
  reconnect(): void;
  start(name: string): void;
  stop(name: string): Promise<void>;
  /** Stops all machines. None starts again. */
  stopAll(): Promise<void>;
  /** Stops all kubelets and pods, does some work, and starts them again, also if it fails. The machines stay on. */
  withoutPods(work: () => Promise<void>): Promise<void>;
  /**
   * Adds a machine and switches it on, or returns why it can't. isNew: if it exists, restarts it, because its Node may
   * have been deleted.
   */
  add(name: string, isNew: boolean): string | undefined;
  /** Removes a machine. Returns false if the cluster started with it. */
  remove(name: string): Promise<boolean>;
  /** Makes all machines as broken as the faults say. */
  applyDamage(next: Damage): void;
  /** Shows the pods of the control planes that run now. A write may fail during an election, so it looks again later. */
  showPlanes(): void;
  /** Removes the image with this long name from all nodes, also from those that are off. */
  removeImage(name: string): void;
  /** Kills a container of the pod as if its memory were full. Returns the container's name, if one was running. */
  fillMemory(pod: Pod): string | undefined;
}

/** Creates as many machines as the spec says, and switches them on. */
export async function createMachines(options: MachinesOptions, cluster: ClusterAccess): Promise<Machines> {
  const { machineClock, spec, network, networkPods } = options;
  const registry = createRegistry(catalogWithAddOns);
  const machines = new Map<string, Machine>();
  const privateFiles = new PrivateFiles();
  const addMachine = (index: number) =>
    machines.set(nodeSettings(index).name, { index, images: new Map(), running: undefined });
  for (let index = 0; index < spec.nodes; index++) addMachine(index);
  /** What faults have broken. */
  let damage = noDamage;
  let isStopping = false;
  let secondLook: Disposable | undefined;
  let arePodsHeld = false;
  const configs = new LazyNodeConfigs(cluster, {
    has: (name) => machines.has(name),
    find: (host) => findName(machines, host),
    running: (name) => machines.get(name)?.running,
    reboot: (name): Promise<void> => stopNode(name).then(() => startNode(name)),
    showStaticPods: (name) => showStaticPods(name, true),
  });
  const staticPodsOf = (name: string, index: number) => {
    if (spec.systemPods === false || index > 0) return [];
    return systemPods(options.planes(), damage.components).map((pod) => configs.withExec(name, pod));
  };
  const showStaticPods = (name: string, isForced: boolean) => {
    const { index = 0, running } = machines.get(name) ?? {};
    const pods = staticPodsOf(name, index);
    running?.ports.set(componentsOf(running, pods));
    const builtIn = pods.filter((pod) => configs.get(name)?.staticPods.released.has(pod.name) !== true);
    if (running === undefined || (namesOf(builtIn) === namesOf(running.service.staticPods) && !isForced)) return;
    running.service.setStaticPods(builtIn);
  };
  const startNode = (name: string) => {
    const machine = machines.get(name);
    if (machine === undefined || machine.running !== undefined || isStopping || arePodsHeld || damage.isStopped(name))
      return;
    if (configs.opensFirst(name, () => startNode(name))) return;
    const staticPods = staticPodsOf(name, machine.index);
    const onError = (error: unknown) => {
      if (!isStopping && cluster.planes.holds.missing === undefined) spec.log?.(`kubelet ${name}: ${String(error)}`);
    };
    const booted = bootMachine(options, {
      ...machine,
      registry,
      staticPods,
      privateFiles,
      onError,
      ...configs.hooksOf(name),
    });
    machine.running = booted;
    configs.get(name)?.attach(booted);
    booted.service.start();
    showStaticPods(name, false);
    if (damage !== noDamage) breakNode(name);
  };
  const stopNode = async (name: string) => {
    const machine = machines.get(name);
    const running = machine?.running;
    if (machine === undefined || running === undefined) return;
    machine.running = undefined;
    networkPods.beforePowerOff(name);
    await stopPods(running);
    running.parts.dispose();
    if (machine.running === undefined) network.removeNode(name);
  };
  /** Makes a running node as broken as the faults say. */
  const breakNode = (name: string) => {
    const running = machines.get(name)?.running;
    if (running === undefined) return;
    if (damage.isStopped(name)) return void stopNode(name);
    if (damage.isKubeletStopped(name)) running.service.stop();
    else if (!arePodsHeld) running.service.start();
    running.service.forcePressures(damage.pressuresOf(name));
    showStaticPods(name, false);
  };
  await configs.openChanged();
  for (const name of machines.keys()) startNode(name);
  return {
    kubelets: connectorOf(options, machines, configs, (name) => damage.controlDelayMs(name) === lost),
    async ready() {
      const settled = Promise.all([...machines.values()].map(({ running }) => running?.service.settled.promise));
      await Promise.race([settled, configs.loaded?.reportProblems(settled) ?? settled]);
    },
    configs,
    reconnect() {
      for (const { running } of machines.values()) if (running?.service.isActive) running.service.kubelet?.reconnect();
    },
    removeImage: (name) => removeImageFrom(machines, name),
    running: () => withActiveKubelet(machines),
    podInputs: () => podInputsOf(machines),
    privateFiles,
    start: startNode,
    stop: stopNode,
    async stopAll() {
      isStopping = true;
      secondLook?.dispose();
      await Promise.all([...machines.keys()].map(stopNode));
      await configs.loaded?.close();
    },
    async withoutPods(work) {
      arePodsHeld = true;
      try {
        await Promise.all([...machines.values()].map(({ running }) => running && stopPods(running)));
        await work();
      } finally {
        arePodsHeld = false;
        for (const [name, { running }] of machines) (running === undefined ? startNode : breakNode)(name);
      }
    },
    add(name, isNew) {
      const number = nodeNumber(name) ?? 0;
      const { cidr, nodesMax } = podRangeFor(spec.nodes);
      if (number > nodesMax)
        return `The pods' addresses ${cidr} end at node-${nodesMax}. A cluster that starts with more than ${smallNodesMax} nodes has more.`;
      if (machines.has(name) && isNew) void stopNode(name).then(() => startNode(name));
      else {
        if (!machines.has(name)) addMachine(number - 1);
        startNode(name);
      }
      return undefined;
    },
    async remove(name) {
      if ((machines.get(name)?.index ?? 0) < spec.nodes) return false;
      await stopNode(name);
      await configs.loaded?.forget(name);
      await options.disks.remove('node', name);
      return machines.delete(name);
    },
    applyDamage(next) {
      const before = damage;
      damage = next;
      for (const name of machines.keys()) {
        if (before.isStopped(name)) startNode(name);
        breakNode(name);
      }
    },
    showPlanes() {
      showStaticPods(controlPlaneNode, false);
      secondLook?.dispose();
      if (options.planes().length > 1 && !isStopping)
        secondLook = machineClock.schedule(secondLookMs, () => showStaticPods(controlPlaneNode, true));
    },
    fillMemory: (pod) => machines.get(pod.spec.nodeName ?? '')?.running?.fillMemory(uidOnNode(pod)),
  };
}

function connectorOf(
  options: MachinesOptions,
  machines: ReadonlyMap<string, Machine>,
  configs: LazyNodeConfigs,
  isCutOff: (name: string) => boolean,
): KubeletConnector {
  const targetOf = async (machine: BootedMachine): Promise<ShellTarget> => ({
    machine,
    config: await configs.open(machine.runtimeAccess.nodeName),
    isOnlyNode: machines.size === 1,
    nameAt: (ip) => findName(machines, ip),
    open: (name) => targetOf(findRunning(machines, name)),
  });
  return {
    connect(name) {
      const service = machines.get(name)?.running?.service;
      return service?.isActive && !isCutOff(name) ? service.kubelet?.connection : undefined;
    },
    connectShell(host) {
      const machine = findRunning(machines, host);
      return async (request) => runNodeShell(options, await targetOf(machine), request);
    },
  };
}

const findName = (machines: ReadonlyMap<string, Machine>, host: string): string | undefined =>
  machines.has(host) ? host : [...machines].find(([, { index }]) => nodeSettings(index).internalIp === host)?.[0];

/** The machine with this name or IP. Throws a StatusError in the words of ssh if it is unknown or off. */
function findRunning(machines: ReadonlyMap<string, Machine>, host: string): BootedMachine {
  const machine = machines.get(findName(machines, host) ?? '');
  if (machine === undefined)
    throw newStatusError(404, 'NotFound', serverText('Could not resolve hostname {0}: the lab has no such node', host));
  if (machine.running !== undefined) return machine.running;
  const hint = serverText('hint: the node is switched off. To find the Fault that stops it: kubectl get faults');
  throw newStatusError(503, 'ServiceUnavailable', `connect to host ${host} port 22: No route to host\n${hint}`);
}

function withActiveKubelet(machines: ReadonlyMap<string, Machine>): ReadonlyMap<string, BootedMachine> {
  return new Map([...machines].flatMap(([name, { running }]) => (running?.service.isActive ? [[name, running]] : [])));
}

function stopPods({ service }: BootedMachine): Promise<void> {
  service.stop();
  return service.removeContainers();
}

const componentsOf = ({ service }: BootedMachine, pods: readonly StaticPod[]) =>
  pods.map(({ name }) => name).concat(service.isActive ? 'kubelet' : []);

const namesOf = (pods: readonly StaticPod[]) => pods.map(({ name }) => name).join();

function* podInputsOf(machines: ReadonlyMap<string, Machine>): Iterable<PodInputs> {
  for (const { running } of machines.values()) yield* running?.service.kubelet?.podInputs() ?? [];
}

function removeImageFrom(machines: ReadonlyMap<string, Machine>, name: string): void {
  for (const { images, running } of machines.values())
    if (images.delete(name)) running?.service.kubelet?.reportStatus();
}
