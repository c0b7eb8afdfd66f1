import type { ByteDuplex, ByteReader, ByteWriter, Disposable } from '../../base/index.ts';
import type { PortMapping } from '../network/index.ts';
import type { Traffic } from '../../linux/kernel/net/index.ts';
import type {
  AccessObserver,
  ContainerStats,
  MachineStats,
  Mount,
  Privileges,
  RunAs,
  Volume,
} from '../../linux/kernel/index.ts';

/**
 * The interface of the container runtime for the kubelet: pod sandboxes and containers. Kubernetes: the CRI,
 * cri-api/runtime/v1.
 */
export interface RuntimeService {
  /**
   * Creates the pod's sandbox: a network namespace with an IP, a hostname and shared volumes. Resolves with its id and
   * IP.
   */
  runPodSandbox(config: PodSandboxConfig): Promise<PodSandbox>;
  /** Stops everything in the sandbox and releases its IP. Idempotent. */
  stopPodSandbox(sandboxId: string): Promise<void>;
  /** Removes the sandbox with its containers and logs. Idempotent. */
  removePodSandbox(sandboxId: string): Promise<void>;
  /** False once the sandbox was stopped or removed. */
  isSandboxReady(sandboxId: string): boolean;
  createContainer(sandboxId: string, config: ContainerConfig): Promise<string>;
  startContainer(containerId: string): Promise<void>;
  /** Sends SIGTERM (or stopSignal), and SIGKILL after graceMs. Resolves when the process has ended. Idempotent. */
  stopContainer(containerId: string, graceMs: number): Promise<void>;
  removeContainer(containerId: string): Promise<void>;
  /** Changes the limits of a container, if it still exists. */
  updateContainerResources(containerId: string, limits: ContainerLimits): void;
  containerStatus(containerId: string): ContainerState | undefined;
  /** The bytes in each of the pod's shared folders, by name. */
  sharedFolderBytes(sandboxId: string): ReadonlyMap<string, number>;
  /** Calls the listener when containers may need much more memory, disk or processes. Idle containers cause no call. */
  onGrowth(listener: () => void): Disposable;
  /** What a container uses. Undefined if it does not run. */
  containerStats(containerId: string): ContainerStats | undefined;
  /** What the node's own system and all containers use together. */
  machineStats(): MachineStats;
  /** What went through a pod's own network interface. Undefined if it has none. */
  sandboxTraffic(sandboxId: string): Traffic | undefined;
  listContainers(sandboxId: string): readonly ContainerState[];
  /**
   * Calls the listener for each start and end of a container, in order, after its state has changed. Kubernetes: PLEG,
   * evented.
   */
  onContainerEvent(listener: (event: ContainerEvent) => void): Disposable;
  /**
   * Runs a command in a running container. Rejects with a RuntimeError if the container does not run or the command is
   * not found.
   */
  exec(containerId: string, command: readonly string[], io: ExecStreams): Promise<number>;
  /** Connects to the main process's streams until it ends. */
  attach(containerId: string, io: ExecStreams): Promise<number>;
  /** Reads a container's log. With `follow`, it ends when the container has ended and everything was read. */
  readLog(containerId: string, options: ContainerLogOptions): ByteReader;
  /** Connects to a port on the sandbox's loopback. */
  portForward(sandboxId: string, port: number): Promise<ByteDuplex>;
}

export interface ImageService {
  /** Makes sure that the image is on the node. Rejects with ImageError. */
  pullImage(image: string): Promise<ImageState>;
  /**
   * Updates the node's copy of an image that the user has loaded, replaced or unloaded. True if the copy has changed.
   * The real CRI has no such call.
   */
  syncLoadedImage?(image: string): Promise<boolean>;
  /** Not in the CRI: adds the user's image that was probably meant to an error about a missing one. */
  withSuggestion?(error: string, image: string): Promise<string>;
  /** Returns the image if it is already on the node. */
  imageStatus(image: string): ImageState | undefined;
  listImages(): readonly ImageState[];
  /** Removes an image with all its names. Containers that use it go on. */
  removeImage(imageId: string): void;
}

export interface ImageState {
  /** The name with the digest, e.g. docker.io/luksa/kubia@sha256:…. The pod's status shows it as imageID. */
  readonly id: string;
  /** All names in their long form, e.g. docker.io/luksa/kubia:latest. */
  readonly tags: readonly string[];
  readonly sizeBytes: number;
  /** The user that the image names: a name, or numbers such as 65535:65535. Undefined: root. */
  readonly user?: string;
  /** The program for which the image is only a placeholder. */
  readonly placeholder?: string | undefined;
  /** Its ENTRYPOINT and CMD. */
  readonly config?: { readonly entrypoint: readonly string[]; readonly command: readonly string[] };
  /** Its STOPSIGNAL, such as SIGQUIT. Absent for SIGTERM. */
  readonly stopSignal?: string;
  /** As in Image. */
  readonly builtFiles?: readonly string[];
}

/** The runtime refused a request. */
export class RuntimeError extends Error {
  readonly code: 'NotFound' | 'NotRunning' | 'CommandNotFound' | 'CannotRun';
  constructor(code: RuntimeError['code'], message: string) {
    super(message);
    this.name = 'RuntimeError';
    this.code = code;
  }
}

export interface PodSandboxConfig {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly hostname: string;
  /** The hostname with its domain, if the pod has a subdomain. */
  readonly fullName?: string;
  readonly hostNetwork: boolean;
  readonly labels: Readonly<Record<string, string>>;
  /** The search and nameserver lines of /etc/resolv.conf. Empty: the cluster's default. */
  readonly dnsSearches: readonly string[];
  /** Lines to add to /etc/hosts: an IP and its names. */
  readonly hostAliases: readonly { readonly ip: string; readonly hostnames: readonly string[] }[];
  /** Settings of the kernel, by their names with dots. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** True if the containers see each other's processes. */
  readonly sharesProcesses?: boolean;
  /** True if the containers see all processes of the node. */
  readonly hostPid?: boolean;
  /** Which ports of the node lead to which ports of the container. */
  readonly portMappings: readonly PortMapping[];
}

export interface PodSandbox {
  readonly id: string;
  readonly ip: string;
}

export interface ContainerLimits {
  readonly memoryLimitBytes?: number;
  /** It slows down the lab's own programs, but not Node.js. */
  readonly cpuLimitCores?: number;
}

export interface ContainerConfig extends ContainerLimits {
  readonly name: string;
  /** The restart count. Together with the name it identifies one run. */
  readonly attempt: number;
  readonly image: string;
  /** The pod's command and args, with $(VAR) already replaced. Undefined: the image's own. */
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly workingDir?: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
  /** Where a real node would have the source of a mount. Only error messages show it. */
  readonly hostPathOf?: (containerPath: string) => string;
  readonly stdin: boolean;
  readonly stdinOnce: boolean;
  readonly tty: boolean;
  /** The file for the process's termination message. Default: /dev/termination-log. */
  readonly terminationMessagePath: string;
  readonly readOnlyRootFilesystem: boolean;
  /** The user and the groups of the container's processes. Default: those of the image. */
  readonly runAs?: RunAs;
  /** Default: containerd's capabilities. */
  readonly privileges?: Privileges;
  /** True if PID 1 ignores signals that it does not handle, as in Linux. Default: as the runtime's options say. */
  readonly strictInit?: boolean;
  /** True if it may use the commands, flags and settings that its original image lacks. */
  readonly isLenient?: boolean;
  readonly owner?: ContainerOwner;
  /** The id of a container whose processes this one sees. */
  readonly targetId?: string;
  /** If true, the container ends as 'Untrusted' at a program that waits for trust. Default: it waits with the program. */
  readonly endsWhenHeld?: boolean;
  /** For Docker: the image's files with the changes of earlier runs. Default: a new layer. */
  readonly layer?: Volume;
  /** For Docker: true for a RUN of a Dockerfile. */
  readonly isBuildStep?: boolean;
  /** For Docker: takes the output instead of the log. The program waits for the result. */
  readonly onOutput?: (stream: 'stdout' | 'stderr', chunk: Uint8Array) => Promise<void> | undefined;
  readonly observer?: AccessObserver | undefined;
}

export interface ContainerState {
  readonly id: string;
  readonly sandboxId: string;
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  readonly imageId: string;
  /** The program for which the image is only a placeholder. */
  readonly placeholder?: string | undefined;
  /** Whom the first process starts as. */
  readonly user?: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] };
  readonly state: 'created' | 'running' | 'exited';
  readonly createdAtMs: number;
  readonly startedAtMs?: number;
  readonly finishedAtMs?: number;
  readonly exitCode?: number;
  /**
   * 'Completed', 'Error', 'OOMKilled', 'StartError' (the process could not start, exit code 128) or 'Untrusted' (it
   * came to a program that waits for trust).
   */
  readonly reason?: string;
  /** The termination message, with at most 4,096 bytes. */
  readonly message?: string;
}

/** The pod or the Docker container that a container is a run of. */
export interface ContainerOwner {
  /** Absent for Docker. */
  readonly namespace?: string | undefined;
  readonly createdMs: number;
}

export interface ContainerEvent {
  /**
   * limited: the container has come to one of the lab's limits for the first time. ignoredStop: its PID 1 has no handler
   * for the stop signal. signalled, graceOver: a stop is about to send its stop signal, or SIGKILL.
   */
  readonly type: 'started' | 'exited' | 'signalled' | 'graceOver' | 'limited' | 'ignoredStop';
  readonly sandboxId: string;
  readonly containerId: string;
  /** Which limit, in a sentence. */
  readonly message?: string;
  /** Set if the limit is one of the simulation: a real node would have acted otherwise. */
  readonly reason?: 'LabDifference';
}

export interface ExecStreams {
  /** A lesson's check runs the command, so its traffic is not recorded. */
  readonly isCheck?: boolean | undefined;
  /** Variables besides the container's, and another working folder. */
  readonly environment?: ReadonlyMap<string, string>;
  readonly workingFolder?: string;
  /** Another user than the container's, as NAME or NAME:GROUP. */
  readonly user?: string;
  /** Kills the command when it aborts. */
  readonly signal?: AbortSignal;
  readonly stdin?: ByteReader;
  readonly stdout?: ByteWriter;
  readonly stderr?: ByteWriter;
  readonly tty: boolean;
  readonly onResize?: (listener: (size: { readonly columns: number; readonly rows: number }) => void) => void;
}

export interface ContainerLogOptions {
  readonly follow: boolean;
  readonly timestamps: boolean;
  readonly tailLines?: number;
  readonly sinceMs?: number;
  readonly untilMs?: number;
  readonly limitBytes?: number;
}
