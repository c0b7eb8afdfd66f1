import {
  type ByteDuplex,
  type ByteReader,
  createSharing,
  type Disposable,
  Emitter,
  systemUse,
} from '../../base/index.ts';
import type { Traffic } from '../../linux/kernel/net/index.ts';
import { containerFiles } from './container-files.ts';
import { Container } from './container.ts';
import {
  type ContainerConfig,
  type ContainerEvent,
  type ContainerLimits,
  type ContainerLogOptions,
  type ContainerState,
  type ExecStreams,
  type PodSandbox,
  type PodSandboxConfig,
  RuntimeError,
  type RuntimeService,
} from './cri.ts';
import {
  type ContainerStats,
  containerUser,
  type MachineStats,
  NodeProcesses,
  type ProcessTable,
  profiles,
  resolvePath,
  System,
  type SystemHost,
  type User,
  type Volume,
} from '../../linux/kernel/index.ts';
import { LogFiles } from './logs/log-files.ts';
import { type ImageStore, findStoredImage } from './image-service.ts';
import type { RuntimeAccess } from './node-shell/node-access.ts';
import { machinePrograms, originalImage, programs } from '../../images/index.ts';
import { commandLine, execCommand, startMain, stopMain } from './run-command.ts';
import type { RuntimeSpec } from './runtime-spec.ts';
import { connectToPort, openSandbox, pauseProcesses, type Sandbox } from './sandbox.ts';

const sharedUser = createSharing<User>();

/** The sandboxes and containers of one node. */
export class Runtime implements RuntimeService {
  private readonly spec: RuntimeSpec;
  private readonly store: ImageStore;
  private readonly host: SystemHost;
  private readonly processes: NodeProcesses;
  private readonly sandboxes = new Map<string, Sandbox>();
  private readonly containers = new Map<string, Container>();
  private readonly events = new Emitter<ContainerEvent>();
  private readonly growth = new Emitter<void>();
  /** The processor time of the containers that were removed. */
  private removedCpuMs = 0;
  private readonly bootedAtMs: number;
  private logFiles: LogFiles | undefined;

  constructor(spec: RuntimeSpec, store: ImageStore) {
    this.spec = spec;
    this.store = store;
    const ownPrograms = machinePrograms(spec);
    this.bootedAtMs = spec.world.clock.nowMs();
    this.processes = new NodeProcesses(spec.world.clock, () =>
      [...this.containers.values()].map(({ system }) => system),
    );
    this.host = {
      nodeProcesses: this.processes,
      originalImage,
      clock: spec.world.clock,
      random: spec.world.random,
      tls: spec.world.tls,
      programs: {
        get: (name) =>
          spec.clusterProgram?.(name) ?? ownPrograms.get(name) ?? programs.get(name) ?? spec.addOnProgram?.(name),
      },
      ignoresSignalsAtInit: spec.options?.strictInit ?? false,
      memory: () => spec.world.processes.ownMemory(),
      machine: () => ({ ...spec.machine, bootedAtMs: this.bootedAtMs, used: this.machineStats() }),
      onGrowth: () => this.growth.fire(),
      onLimit: (containerId, message, reason) => {
        const sandboxId = this.containers.get(containerId)?.sandboxId;
        if (sandboxId !== undefined)
          this.events.fire({ type: 'limited', sandboxId, containerId, message, ...(reason && { reason }) });
      },
    };
  }

  onContainerEvent(listener: (event: ContainerEvent) => void): Disposable {
    return this.events.event(listener);
  }

  onGrowth(listener: () => void): Disposable {
    return this.growth.event(listener);
  }

  access(): RuntimeAccess {
    const { spec, host, processes, sandboxes } = this;
    return {
      nodeName: spec.nodeName,
      runtime: this,
      cni: spec.cni,
      host,
      processes,
      sandboxes,
      openLogs: () => this.openLogFiles(),
    };
  }

  // --- sandboxes

  async runPodSandbox(config: PodSandboxConfig): Promise<PodSandbox> {
    const id = this.makeId();
    const sandbox = openSandbox(id, config, this.spec.cni, this.host.clock.nowMs());
    this.sandboxes.set(id, sandbox);
    return { id, ip: sandbox.network.ip };
  }

  isSandboxReady(sandboxId: string): boolean {
    return this.sandboxes.get(sandboxId)?.isStopped === false;
  }

  async stopPodSandbox(sandboxId: string): Promise<void> {
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined || sandbox.isStopped) return;
    sandbox.isStopped = true;
    for (const container of sandbox.containers) {
      container.signal('KILL');
      container.system.dropFiles();
    }
    sandbox.sharedFolders = undefined;
    this.spec.cni.remove(sandboxId);
  }

  async removePodSandbox(sandboxId: string): Promise<void> {
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined) return;
    await this.stopPodSandbox(sandboxId);
    for (const container of sandbox.containers) this.forget(container);
    this.sandboxes.delete(sandboxId);
  }

  // --- containers

  async createContainer(sandboxId: string, config: ContainerConfig): Promise<string> {
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined || sandbox.isStopped)
      throw new RuntimeError('NotFound', `failed to find sandbox id "${sandboxId}": not found`);
    const image = this.storedImage(config.image);
    const mounted = config.mounts.flatMap((mount) => mount.image ?? []);
    const imageRoots =
      mounted.length === 0 ? undefined : new Map(mounted.map((name) => [name, this.storedImage(name).image.root]));
    if (commandLine(image, config).length === 0)
      throw new RuntimeError(
        'CannotRun',
        'failed to generate container spec: failed to generate spec: no command specified',
      );
    const id = this.makeId();
    const system = new System(this.host, {
      id,
      profile: profiles.container,
      kernel: sandbox.kernel,
      network: sandbox.network,
      user: sharedUser(containerUser(image.image.root, image.image.config.user, config.runAs, config.privileges)),
      privileges: config.privileges,
      strictInit: config.strictInit,
      isLenient: config.isLenient,
      isOfLesson: () => config.owner !== undefined && this.spec.options?.isOfLesson?.(config.owner) === true,
      isBuildStep: config.isBuildStep,
      observer: config.observer,
      sharedTable: this.sharedTable(sandbox, config),
      hostPid: sandbox.config.hostPid,
      ...this.limitsOf(config),
      imageRoot: image.image.root,
      isDocker: config.layer !== undefined,
      // Programs may skip reading files that they know from the lab's own images. In other images, any file may differ.
      mountPaths:
        config.layer !== undefined || image.image.isPushed === true || config.readOnlyRootFilesystem
          ? undefined
          : config.mounts.map((mount) => resolvePath('/', mount.containerPath)),
      makeFiles: (self) =>
        containerFiles(self, sandbox, config, {
          machine: this.spec.machine,
          openLogs: () => this.openLogFiles(),
          imageRoots,
          imageVolumes: image.image.volumes ?? [],
          volumesHideMounts: this.spec.options?.volumesHideMounts === true,
        }),
    });
    const container = new Container({ id, sandboxId, config, image, system }, this.events);
    this.containers.set(id, container);
    sandbox.containers = sandbox.containers.concat(container);
    this.logFiles?.add(sandbox.config, container.state, container.log);
    return id;
  }

  private storedImage(name: string) {
    const image = findStoredImage(this.store, name);
    if (image === undefined)
      throw new RuntimeError('NotFound', `failed to get image from containerd "${name}": image not found`);
    return image;
  }

  updateContainerResources(containerId: string, limits: ContainerLimits): void {
    this.containers.get(containerId)?.system.setLimits(this.limitsOf(limits));
  }

  private limitsOf({ memoryLimitBytes, cpuLimitCores }: ContainerLimits) {
    return { memoryLimitBytes, coresMax: Math.min(cpuLimitCores || Number.POSITIVE_INFINITY, this.spec.machine.cpus) };
  }

  async startContainer(containerId: string): Promise<void> {
    const container = this.container(containerId);
    if (container.state.state !== 'created')
      throw new RuntimeError('CannotRun', `container "${containerId}" is in ${stateName(container.state)} state`);
    if (this.sandboxes.get(container.sandboxId)?.isStopped !== false)
      throw new RuntimeError('NotFound', `sandbox "${container.sandboxId}" is not running`);
    startMain(container);
  }

  async stopContainer(containerId: string, graceMs: number): Promise<void> {
    const container = this.containers.get(containerId);
    if (container === undefined || !container.isRunning) return;
    await stopMain(container, graceMs, this.spec.world.clock);
  }

  async removeContainer(containerId: string): Promise<void> {
    const container = this.containers.get(containerId);
    if (container === undefined) return;
    container.signal('KILL');
    this.forget(container);
    const sandbox = this.sandboxes.get(container.sandboxId);
    if (sandbox !== undefined) sandbox.containers = sandbox.containers.filter((other) => other !== container);
  }

  private forget({ id, system }: Container): void {
    if (this.containers.delete(id)) this.removedCpuMs += system.stats().cpuMs;
    this.logFiles?.remove(id);
  }

  containerStatus(containerId: string): ContainerState | undefined {
    return this.containers.get(containerId)?.state;
  }

  containerStats(containerId: string): ContainerStats | undefined {
    const container = this.containers.get(containerId);
    return container?.isRunning === true ? container.stats() : undefined;
  }

  machineStats(): MachineStats {
    const all = [...this.containers.values()].map(({ system }) => system.stats());
    const systemCpuMs = Math.floor((this.spec.world.clock.nowMs() - this.bootedAtMs) * systemUse.cores);
    return {
      cpuMs: all.reduce((sum, { cpuMs }) => sum + cpuMs, this.removedCpuMs + systemCpuMs),
      memoryBytes: all.reduce((sum, { memoryBytes }) => sum + memoryBytes, systemUse.memoryBytes),
    };
  }

  sandboxTraffic(sandboxId: string): Traffic | undefined {
    const sandbox = this.sandboxes.get(sandboxId);
    return sandbox?.config.hostNetwork === false ? sandbox.network.traffic : undefined;
  }

  sharedFolderBytes(sandboxId: string): ReadonlyMap<string, number> {
    const folders = this.sandboxes.get(sandboxId)?.sharedFolders ?? [];
    return new Map([...folders].map(([name, { usedBytes }]) => [name, usedBytes]));
  }

  listContainers(sandboxId: string): readonly ContainerState[] {
    const sandbox = this.sandboxes.get(sandboxId);
    return sandbox === undefined ? [] : sandbox.containers.map((container) => container.state);
  }

  fillMemory(podUid: string): string | undefined {
    for (const { config, containers } of this.sandboxes.values()) {
      if (config.uid !== podUid) continue;
      const container = containers.find(({ isRunning }) => isRunning);
      container?.endForMemory();
      return container?.config.name;
    }
    return undefined;
  }

  // --- streams

  async exec(containerId: string, command: readonly string[], io: ExecStreams): Promise<number> {
    const container = this.container(containerId);
    if (!container.isRunning) throw notRunning('exec in', container);
    return execCommand(container, command, io, () => this.makeId());
  }

  async attach(containerId: string, io: ExecStreams): Promise<number> {
    const container = this.container(containerId);
    if (!container.isRunning) throw notRunning('attach to', container);
    return container.attach(io);
  }

  readLog(containerId: string, options: ContainerLogOptions): ByteReader {
    return this.container(containerId).log.read(options);
  }

  async portForward(sandboxId: string, port: number): Promise<ByteDuplex> {
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined || sandbox.isStopped)
      throw new RuntimeError('NotRunning', `failed to find sandbox "${sandboxId}" in store: not found`);
    return connectToPort(sandbox, port);
  }

  container(containerId: string): Container {
    const container = this.containers.get(containerId);
    if (container === undefined)
      throw new RuntimeError('NotFound', `an error occurred when try to find container "${containerId}": not found`);
    return container;
  }

  /** The processes that a new container joins: those of its whole pod, or of its target. */
  private sharedTable(sandbox: Sandbox, { targetId = '' }: ContainerConfig): ProcessTable | undefined {
    if (sandbox.config.sharesProcesses === true) return (sandbox.processes ??= pauseProcesses(this.host, sandbox));
    const target = this.containers.get(targetId);
    return target?.isRunning === true ? target.system.table : undefined;
  }

  private openLogFiles(): Volume {
    if (this.logFiles !== undefined) return this.logFiles.volume;
    const files = new LogFiles(() => this.spec.world.clock.nowMs());
    for (const { config, containers } of this.sandboxes.values())
      for (const { state, log } of containers) files.add(config, state, log);
    return (this.logFiles = files).volume;
  }

  /** Makes a container id with 64 hexadecimal digits, as in containerd. */
  private makeId(): string {
    const hex = (half: number) => half.toString(16).padStart(4, '0'); // much faster for small numbers
    const words = Array.from({ length: 8 }, () => this.host.random.next() * 0x1_0000_0000);
    return words.map((word) => hex(word >>> 16) + hex(word & 0xffff)).join('');
  }
}

function notRunning(action: string, { state }: Container): RuntimeError {
  return new RuntimeError('NotRunning', `failed to ${action} container: container is in ${stateName(state)} state`);
}

function stateName(state: ContainerState): string {
  return `CONTAINER_${state.state.toUpperCase()}`;
}
