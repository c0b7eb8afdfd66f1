import { type ByteDuplex, type ByteReader, createSharing, type Disposable, Emitter, messageOf } from '../base/index.ts';
import { type Cni, NetworkError, type Traffic } from '../network/index.ts';
import type { World } from '../world/index.ts';
import { Container, execIn } from './container.ts';
import {
  type ContainerConfig,
  type ContainerLimits,
  type ContainerEvent,
  type ContainerLogOptions,
  type ContainerState,
  type ContainerStats,
  type ExecStreams,
  type ImageService,
  type MachineStats,
  type PodSandbox,
  type PodSandboxConfig,
  type RuntimeService,
  RuntimeError,
} from './cri.ts';
import type { Machine } from './files/proc.ts';
import { LogFiles } from './logs/log-files.ts';
import type { Volume } from './files/volume.ts';
import {
  type ImageStore,
  type StoredImage,
  createImageService,
  createImageStore,
  findStoredImage,
} from './images/node-images.ts';
import type { Image } from './images/image.ts';
import type { ImageReference } from './images/reference.ts';
import type { ImageRegistry } from './images/image-registry.ts';
import { type ProcessFiles, createNodeProgram, untrustedText } from './process/node-process.ts';
import { fetchNodeVersion } from './process/node-versions.ts';
import { createNpmPrograms } from './npm/npm-programs.ts';
import { PodKernel } from './process/pod-kernel.ts';
import type { ProcessTable } from './process/process-table.ts';
import type { Program } from './process/process.ts';
import { parseSignal } from './process/signals.ts';
import { containerUser, namedUser, type User } from './process/user.ts';
import { type FindResult, System, type SystemHost } from './process/system.ts';
import { lazyProgram } from './programs/lazy-program.ts';
import { programs } from './programs/programs.ts';
import { containerFiles, pauseProcesses, type Sandbox } from './sandbox.ts';

export interface RuntimeOptions {
  /**
   * What happens if the registry does not have an image: an error, or a container whose log says that it is a
   * placeholder.
   */
  readonly unknownImages?: 'error' | 'placeholder';
  /** Finds an image that was pushed with Docker. */
  readonly pushedImage?: (reference: ImageReference) => Promise<Image | undefined>;
  /** How long a pull takes if the node does not have the image, in lab time. */
  readonly pullDelayMs?: number;
  /**
   * If true, PID 1 ignores signals that it does not handle, as in Linux. By default it ends, as under an init program.
   */
  readonly strictInit?: boolean;
  /** Where Node.js programs get their files. Without this, they can't run. */
  readonly processFiles?: ProcessFiles;
}

export interface RuntimeSpec {
  readonly world: World;
  readonly cni: Cni;
  readonly nodeName: string;
  /** The machine that containers see. */
  readonly machine: Machine;
  /** One registry for the whole cluster. */
  readonly registry: ImageRegistry;
  /** The images on the node. Default: a new, empty store. */
  readonly images?: ImageStore;
  readonly options?: RuntimeOptions;
}

/** Creates the container runtime of one node. Kubernetes: containerd behind the CRI. */
export function createRuntime(spec: RuntimeSpec): {
  readonly runtime: RuntimeService;
  readonly images: ImageService;
  /** For Docker, which also sends signals and lists processes. Throws RuntimeError NotFound. */
  readonly containerOf: (containerId: string) => Container;
  /**
   * Kills the first running container of a pod as if it had filled its memory. Returns its name, or undefined if none
   * is running.
   */
  readonly fillMemory: (podUid: string) => string | undefined;
} {
  const store = spec.images ?? createImageStore();
  const images = createImageService({
    clock: spec.world.clock,
    registry: spec.registry,
    store,
    pushedImage: spec.options?.pushedImage,
    unknownImages: spec.options?.unknownImages ?? 'error',
    pullDelayMs: spec.options?.pullDelayMs ?? 0,
    async fetchNode(reference, version) {
      const files = spec.options?.processFiles;
      const note = await fetchNodeVersion(files?.packages, reference, version);
      if (note !== undefined)
        files?.onVersionNote?.(`${spec.nodeName} pulled node:${reference.tag ?? version}. ${note}`);
    },
  });
  const runtime = new Runtime(spec, store);
  return {
    runtime,
    images,
    containerOf: (id) => runtime.container(id),
    fillMemory: (podUid) => runtime.fillMemory(podUid),
  };
}

const sharedUser = createSharing<User>();

class Runtime implements RuntimeService {
  private readonly spec: RuntimeSpec;
  private readonly store: ImageStore;
  private readonly host: SystemHost;
  private readonly sandboxes = new Map<string, Sandbox>();
  private readonly containers = new Map<string, Container>();
  private readonly events = new Emitter<ContainerEvent>();
  private readonly growth = new Emitter<void>();
  /** The processor time of the containers that were removed. */
  private removedCpuMs = 0;
  private logFiles: LogFiles | undefined;
  private readonly nodeProgram: Program;

  constructor(spec: RuntimeSpec, store: ImageStore) {
    this.spec = spec;
    this.store = store;
    this.nodeProgram = createNodeProgram(spec.world, spec.options?.processFiles);
    const ownPrograms = new Map([
      ...createNpmPrograms(spec.options?.processFiles?.packages),
      ['node', this.nodeProgram],
      [
        'postgres',
        lazyProgram(async () =>
          (await import('./process/postgres/postgres-program.ts')).createPostgresProgram(
            spec.world,
            spec.options?.processFiles,
          ),
        ),
      ],
    ]);
    const bootedAtMs = spec.world.clock.nowMs();
    this.host = {
      clock: spec.world.clock,
      random: spec.world.random,
      tls: spec.world.tls,
      programs: { get: (name) => ownPrograms.get(name) ?? programs.get(name) },
      ignoresSignalsAtInit: spec.options?.strictInit ?? false,
      memory: () => spec.world.processes.ownMemory(),
      machine: () => ({ ...spec.machine, bootedAtMs, used: this.machineStats() }),
      dateOffsetMs: 0,
      onGrowth: () => this.growth.fire(),
      onLimit: (containerId, message) => {
        const sandboxId = this.containers.get(containerId)?.sandboxId;
        if (sandboxId !== undefined) this.events.fire({ type: 'limited', sandboxId, containerId, message });
      },
    };
  }

  onContainerEvent(listener: (event: ContainerEvent) => void): Disposable {
    return this.events.event(listener);
  }

  onGrowth(listener: () => void): Disposable {
    return this.growth.event(listener);
  }

  // --- sandboxes

  async runPodSandbox(config: PodSandboxConfig): Promise<PodSandbox> {
    const id = this.makeId();
    const network = this.spec.cni.add({
      sandboxId: id,
      namespace: config.namespace,
      name: config.name,
      uid: config.uid,
      labels: config.labels,
      hostname: config.hostname,
      fullName: config.fullName,
      hostNetwork: config.hostNetwork,
      dnsSearches: config.dnsSearches,
      hostAliases: config.hostAliases,
      portMappings: config.portMappings,
    });
    this.sandboxes.set(id, {
      id,
      config,
      network,
      kernel: new PodKernel(config),
      containers: [],
      processes: undefined,
      sharedFolders: undefined,
      hostsFile: undefined,
      isStopped: false,
    });
    return { id, ip: network.ip };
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
      containerId: id,
      kernel: sandbox.kernel,
      network: sandbox.network,
      user: sharedUser(containerUser(image.image.root, image.image.config.user, config.runAs, config.privileges)),
      privileges: config.privileges,
      sharedTable: this.sharedTable(sandbox, config),
      ...this.limitsOf(config),
      imageRoot: image.image.root,
      // Programs know the files of the lab's own images by heart. In other images, every file may differ.
      mountPaths:
        config.layer !== undefined || image.image.isPushed === true
          ? ['']
          : config.mounts.map((mount) => mount.containerPath),
      makeFiles: (self) =>
        containerFiles(self, sandbox, config, {
          machine: this.spec.machine,
          openLogs: () => this.openLogFiles(),
          imageRoots,
        }),
    });
    const container = new Container({
      id,
      sandboxId,
      config,
      image,
      system,
      events: this.events,
    });
    if (this.waitsForTrust(container)) throw new RuntimeError('Untrusted', untrustedText);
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
    const args = commandLine(container.image, container.config);
    const workingFolder = container.config.workingDir ?? container.image.image.config.workingFolder;
    let found: FindResult;
    try {
      // runc creates the working folder if it does not exist.
      if (workingFolder !== '/') {
        const { files } = container.system;
        files.asRoot(() => files.makeFolders(workingFolder));
      }
      found = container.system.findExecutable(args, searchPathOf(container), workingFolder);
    } catch (error) {
      const text = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${messageOf(error)}: unknown`;
      container.failToStart(text);
      throw new RuntimeError('CannotRun', text);
    }
    if ('error' in found) {
      const text = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ${execErrorText(args, found.error)}: unknown`;
      container.failToStart(text);
      throw new RuntimeError('CannotRun', text);
    }
    container.start(found, () => containerEnvironment(container), workingFolder);
  }

  async stopContainer(containerId: string, graceMs: number): Promise<void> {
    const container = this.containers.get(containerId);
    if (container === undefined || !container.isRunning) return;
    const exited = container.exited;
    if (graceMs > 0) {
      container.signal(parseSignal(container.image.image.config.stopSignal) ?? 'TERM');
      if (!container.isRunning) return;
      const timer = this.spec.world.clock.schedule(graceMs, () => container.signal('KILL'));
      await exited;
      timer.dispose();
    } else {
      container.signal('KILL');
      await exited;
    }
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
    return {
      cpuMs: all.reduce((sum, { cpuMs }) => sum + cpuMs, this.removedCpuMs),
      memoryBytes: all.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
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
    if (!container.isRunning)
      throw new RuntimeError(
        'NotRunning',
        `failed to exec in container: container is in ${stateName(container.state)} state`,
      );
    const { system: own } = container;
    const system = io.user === undefined ? own : own.asUser(namedUser(own.files.rootVolume.root, io.user));
    const environment = new Map([...containerEnvironment(container, io.tty, system), ...(io.environment ?? [])]);
    const workingFolder = io.workingFolder ?? container.config.workingDir ?? container.image.image.config.workingFolder;
    const found = container.system.findExecutable(command, environment.get('PATH'), workingFolder);
    if ('error' in found) {
      throw new RuntimeError(
        'CommandNotFound',
        `failed to exec in container: failed to start exec "${this.makeId()}": OCI runtime exec failed: exec failed: unable to start container process: ${execErrorText(command, found.error)}: unknown`,
      );
    }
    if (found.program === this.nodeProgram && !container.isTrustedFor(io))
      throw new RuntimeError('Untrusted', untrustedText);
    return execIn(container, system, found, environment, workingFolder, io);
  }

  async attach(containerId: string, io: ExecStreams): Promise<number> {
    const container = this.container(containerId);
    if (!container.isRunning)
      throw new RuntimeError(
        'NotRunning',
        `failed to attach to container: container is in ${stateName(container.state)} state`,
      );
    return container.attach(io);
  }

  readLog(containerId: string, options: ContainerLogOptions): ByteReader {
    return this.container(containerId).log.read(options);
  }

  async portForward(sandboxId: string, port: number): Promise<ByteDuplex> {
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined || sandbox.isStopped)
      throw new RuntimeError('NotRunning', `failed to find sandbox "${sandboxId}" in store: not found`);
    try {
      return await sandbox.network.connect('127.0.0.1', port);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      const reason = error.code === 'ECONNREFUSED' ? 'connection refused' : error.message;
      throw new NetworkError(
        error.code,
        `failed to connect to localhost:${port} inside namespace "${sandboxId}", IPv4: dial tcp4 127.0.0.1:${port}: connect: ${reason}`,
      );
    }
  }

  // --- parts

  /**
   * True if the container would start a Node.js program that is not part of the image and may not run yet. If a script
   * starts such a program, this is noticed only then.
   */
  private waitsForTrust(container: Container): boolean {
    const { config, image, system } = container;
    const { trust } = config;
    if (trust === undefined || trust.isGiven()) return false;
    const workingFolder = config.workingDir ?? image.image.config.workingFolder;
    const commands = container.runsImageAsIs ? trust.commands : [commandLine(image, config), ...trust.commands];
    return commands.some((command) => {
      const found = system.findExecutable(command, searchPathOf(container), workingFolder);
      return 'program' in found && found.program === this.nodeProgram;
    });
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
    const parts: string[] = [];
    for (let part = 0; part < 8; part++)
      parts.push(
        Math.floor(this.host.random.next() * 0x1_0000_0000)
          .toString(16)
          .padStart(8, '0'),
      );
    return parts.join('');
  }
}

function commandLine(image: StoredImage, config: ContainerConfig): readonly string[] {
  const { entrypoint, command } = image.image.config;
  if (image.isPlaceholder) return entrypoint;
  if (config.command !== undefined && config.command.length > 0) return [...config.command, ...(config.args ?? [])];
  return [...entrypoint, ...(config.args !== undefined && config.args.length > 0 ? config.args : command)];
}

function containerEnvironment(
  container: Container,
  tty = container.config.tty,
  system = container.system,
): ReadonlyMap<string, string> {
  const { config, image } = container;
  const environment = new Map(Object.entries(image.image.config.environment));
  environment.set('HOSTNAME', system.hostname);
  if (tty) environment.set('TERM', 'xterm');
  for (const name in config.environment) environment.set(name, config.environment[name] as string);
  if (!environment.has('HOME')) environment.set('HOME', system.spec.user.home);
  return environment;
}

const searchPathOf = ({ config, image }: Container) =>
  config.environment['PATH'] ?? image.image.config.environment['PATH'];

/** The error texts of runc and of Go's os/exec. */
function execErrorText(args: readonly string[], error: string): string {
  const name = args[0] ?? '';
  switch (error) {
    case 'not found':
      return `exec: "${name}": executable file not found in $PATH`;
    case 'no such file':
      return `exec: "${name}": stat ${name}: no such file or directory`;
    case 'permission denied':
      return `exec: "${name}": permission denied`;
    case 'is a directory':
      return `exec: "${name}": is a directory`;
    default:
      return `exec ${name}: exec format error`;
  }
}

function stateName(state: ContainerState): string {
  return `CONTAINER_${state.state.toUpperCase()}`;
}
