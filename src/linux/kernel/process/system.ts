import type { Clock, Processes, ProxyRoute, Random, Tls } from '../../../platform/index.ts';
import { decodeEscaped, serverText } from '../../../base/index.ts';
import type { TypedWord } from '../../../formats/shell/index.ts';
import type { AccessObserver } from '../access-observer.ts';
import { isLoopback } from '../net/address.ts';
import { NetworkError } from '../net/errors.ts';
import type { PodNetwork } from '../net/pod-network.ts';
import type { PodListener } from '../net/sockets.ts';
import type { OutputObserver } from './output-observer.ts';
import type { ContainerStats, MachineStats } from './usage.ts';
import { type FileNode, type FileSystemNode, type FolderNode, fileBytes } from '../files/inodes.ts';
import { describeRefusal } from '../files/file-refusal.ts';
import { joinPath } from '../files/path.ts';
import type { FileSystem } from '../files/file-system.ts';
import type { Machine } from '../files/proc.ts';
import type { Privileges, User } from './capabilities.ts';
import {
  Process,
  type ProcessSpec,
  type Program,
  bytesPerSlice,
  ProcessKilled,
  processesMax,
  slicePauseMs,
  stepsPerSlice,
} from './process.ts';
import type { ListedProcess, NodeProcesses } from './node-processes.ts';
import type { OriginalImage } from './original-image.ts';
import type { PodKernel } from './pod-kernel.ts';
import type { Profile } from './profile.ts';
import { asOwner } from './run-child.ts';
import type { SignalName } from './signals.ts';
import { type SteadyUse, Usage } from './usage.ts';
import type { TypedPathVerdict } from './typed-path.ts';
import { maySearch } from './user.ts';

/**
 * The first line of an executable that is a program of the lab: `#!drydock NAME`. Such a file can be copied and
 * renamed.
 */
export const programMark = '#!drydock ';

/** Each process is reckoned with this much memory, besides what it reports. */
const processBytes = 1024 * 1024;

/** From so many processes on, a container may fill its node's table, and may be a fork bomb. */
const manyProcesses = 128;
/** So many processes take turns when they are busy: one step in this time of the machine. */
const crowdedStepMs = 1;
/** A throttled process gets fewer bytes in a slice: freeing its buffers costs more than filling them. */
const throttledBytesPerSlice = 64 * 1024;

/** What a learner is told when a container comes to one of the lab's limits. */
const limitTexts = {
  log: "The container's log is full, so its oldest lines are removed",
  processes: `The container has ${processesMax} processes, and may not start more`,
  files: serverText('The container has written as much as the lab allows: No space left on device'),
};

/** What all systems of one machine share. Only a node has the optional parts. */
export interface SystemHost {
  readonly clock: Clock;
  readonly random: Random;
  readonly tls: Tls;
  readonly nodeProcesses?: NodeProcesses;
  /** Without it, all commands and time zones count as installed. */
  readonly originalImage?: OriginalImage;
  /** The lab's programs, by the name in the first line of their file. */
  readonly programs: Pick<ReadonlyMap<string, Program>, 'get'>;
  /** True if PID 1 ignores signals that it does not handle, as in Linux. */
  readonly ignoresSignalsAtInit?: boolean;
  /** The memory of the process that runs all of the lab's programs. */
  readonly memory: Processes['ownMemory'];
  /** The node, and what its containers use now. */
  machine(): Machine & { readonly bootedAtMs: number; readonly used: MachineStats };
  /** How far `date -s` has moved the node's time. Only `date` shows that. */
  dateOffsetMs?: number;
  /** The node's loaded kernel modules. Without it, all count as loaded. */
  kernelModules?: ReadonlySet<string>;
  /** Called when a container may need much more memory, disk or processes. */
  onGrowth?(): void;
  /** Called once for each limit that a container comes to. */
  onLimit?(containerId: string, message: string, reason?: 'LabDifference'): void;
}

/** The processes that see each other: those of one container, or of several of a pod. Linux: a PID namespace. */
export class ProcessTable extends Map<number, Process> {
  nextPid = 1;
}

/** What a system is made from. */
export interface SystemSpec {
  /** Unique among the systems of this process. A container's system has the container's ID. */
  readonly id: string;
  readonly profile: Profile;
  readonly kernel: PodKernel;
  readonly network: PodNetwork;
  readonly user: User;
  readonly privileges?: Privileges | undefined;
  /** Replaces the host's `ignoresSignalsAtInit` for this container. */
  readonly strictInit?: boolean | undefined;
  /** True if it may use the commands, flags and settings that its original image lacks. */
  readonly isLenient?: boolean | undefined;
  /** Returns true if the container is a lesson's. Without `strictInit`, a signal then ends its PID 1 on any host. */
  readonly isOfLesson?: (() => boolean) | undefined;
  /** The processes of other containers that this one joins. */
  readonly sharedTable?: ProcessTable | undefined;
  /** True if it uses the node's PIDs, and sees all processes of the node. */
  readonly hostPid?: boolean | undefined;
  readonly memoryLimitBytes?: number | undefined;
  /** The CPU limit, or else the processors of the machine. */
  readonly coresMax: number;
  /** Makes the container's files. Called once, when they are first needed. */
  readonly makeFiles: (system: System) => FileSystem;
  /** The image's own files. They are enough until makeFiles is needed. */
  readonly imageRoot: FolderNode;
  /** The paths of the container's mounts. Undefined if any file may differ from the image's. */
  readonly mountPaths?: readonly string[] | undefined;
  readonly observer?: AccessObserver | undefined;
  readonly outputObserver?: OutputObserver | undefined;
  /** True for a container of Docker. Its volumes don't have the owners that real Docker gives them. */
  readonly isDocker?: boolean;
  /** The proxy for a server: the named one, or that of a process' variables. Only the lab's terminal has one. */
  readonly findProxy?: (
    server: URL,
    variables: Record<string, string>,
    named?: string,
  ) => Promise<ProxyRoute | undefined>;
  /** A process is about to read the file at an absolute path. It waits for the promise. */
  readonly beforeRead?: (process: Process, path: string, isScript: boolean) => Promise<void> | undefined;
  /** See pathToRead. */
  readonly mapReadPath?: (path: string) => string;
  /** True for a RUN of a Dockerfile. Someone waits for it, so it is never throttled. */
  readonly isBuildStep?: boolean | undefined;
  /** Translates the server texts in an error for the screen. A container has none: its client does that. */
  readonly translateHint?: (text: string) => string;
  /** A line for a person at the prompt who has typed a command that does not exist. */
  readonly missingCommandHint?: (name: string, isTyped: boolean) => string | undefined;
  /** Gives some commands further names. It applies before the search in PATH. */
  readonly mapCommandName?: (name: string) => string;
  /** Replaces the program that was found by such a further name. */
  readonly wrapMappedProgram?: (name: string, program: Program) => Program;
  /** Looks at a word of a command that may be a path or a variable of Windows, before the shell expands it. */
  readonly checkTypedPath?: (word: TypedWord, workingFolder: string, command: string) => TypedPathVerdict | undefined;
  /** Follows the lines that a person types at the prompt. The shell prints what `endLine` returns. */
  readonly lineHints?: { startLine(line: string): void; endLine(exitCode: number): string | undefined };
  /** What runs an executable file without `#!`, if it is a program for the computer. */
  readonly nativeProgram?: (path: string, firstLine: string) => Program | undefined;
}

/** An executable that was found and can be run. */
export interface Executable {
  /** True if the program only says that the lab lacks this command. */
  readonly isGap?: boolean | undefined;
  readonly program: Program;
  readonly args: readonly string[];
}

export type FindResult =
  | Executable
  | { readonly error: 'no interpreter'; readonly interpreter: string }
  | { readonly error: 'not found' | 'no such file' | 'permission denied' | 'is a directory' | 'exec format error' };

/** What the processes of one container share: files, network and process table. Linux: the container's namespaces. */
export class System {
  readonly host: SystemHost;
  spec: SystemSpec;
  ranOutOfMemory = false;
  /** The container's first process. When it ends, the others end too. */
  main: Process | undefined;
  /** Lets a program put off its writes until the container's files are needed. */
  onFilesMade: (() => void) | undefined;
  readonly table: ProcessTable;
  /** The pod's network with the rights of the user. */
  readonly network: PodNetwork;
  private processCount = 0;
  private limitsTold: Set<string> | undefined;
  private fileSystem: FileSystem | undefined;
  private sliceLeft = 1;
  private pausedUntilMs = 0;
  private readonly createdAtMs: number;
  private usageIfMade: Usage | undefined;

  constructor(host: SystemHost, spec: SystemSpec) {
    this.host = host;
    this.spec = spec;
    this.table = spec.sharedTable ?? new ProcessTable();
    this.network = spec.kernel.networkFor(spec.user, spec.network);
    this.createdAtMs = host.clock.nowMs();
  }

  get clock(): Clock {
    return this.host.clock;
  }

  get hostname(): string {
    return this.spec.kernel.hostname;
  }

  get ignoresSignalsAtInit(): boolean {
    return this.spec.strictInit ?? (this.host.ignoresSignalsAtInit === true && this.spec.isOfLesson?.() !== true);
  }

  /** The container's files. They are made when they are first needed, so that a pause container has none. */
  get files(): FileSystem {
    if (this.fileSystem === undefined) {
      this.fileSystem = this.spec.makeFiles(this);
      this.onFilesMade?.();
    }
    return this.fileSystem;
  }

  /** The container's files, if they have been made. */
  get filesIfMade(): FileSystem | undefined {
    return this.fileSystem;
  }

  /** Frees the memory of the files. Call this when the container has ended. */
  dropFiles(): void {
    this.fileSystem = undefined;
  }

  /** True if something is mounted at, above or below a path. The image's files there may then be hidden. */
  hasMountNear(path: string): boolean {
    const { mountPaths } = this.spec;
    if (mountPaths === undefined) return true;
    return mountPaths.some((mounted) => `${mounted}/`.startsWith(`${path}/`) || `${path}/`.startsWith(`${mounted}/`));
  }

  /** See `FileSystem.startOf`. A container whose files are not made yet works in its root. */
  startOf(workingFolder: string): string {
    const isContainer = this.spec.profile.limits === 'cgroup';
    return isContainer && this.fileSystem !== undefined ? this.files.startOf(workingFolder) : workingFolder;
  }

  nowMs(): number {
    return this.host.clock.nowMs();
  }

  /** Listens on the network, and reports the port as this container's. A port that the kernel picks is not reported. */
  listen(...[port, onConnection, options]: Parameters<PodNetwork['listen']>): PodListener {
    const { observer } = this.spec;
    let listener: PodListener;
    try {
      listener = this.network.listen(port, onConnection, options);
    } catch (error) {
      if (error instanceof NetworkError && error.code === 'EADDRINUSE') observer?.onTakenPort(port);
      throw error;
    }
    if (observer === undefined || port === 0) return listener;
    observer.onPort(port, isLoopback(options?.address ?? '') ? 'loopback' : 'open');
    return {
      port,
      dispose() {
        listener.dispose();
        observer.onPort(port, 'closed');
      },
    };
  }

  /** The same container as another user sees it. Processes that are started through it have this user. */
  asUser(other: User): System {
    const { spec } = this;
    const user = { ...other, capabilities: spec.user.capabilities };
    return this.withOwn({
      spec: { ...spec, user },
      files: this.files.asUser(user),
      network: spec.kernel.networkFor(user, spec.network),
    });
  }

  /** The same container for a lesson's check. The lab records neither its traffic nor the variables that it reads. */
  forChecks(): System {
    const { spec } = this;
    const network = spec.network.forChecks?.() ?? spec.network;
    return this.withOwn({
      spec: { ...spec, network, observer: undefined },
      network: spec.kernel.networkFor(spec.user, network),
    });
  }

  private withOwn(own: Partial<Pick<System, 'spec' | 'files' | 'network'>>): System {
    return new Proxy(this, { get: (system, key) => Reflect.get(Object.hasOwn(own, key) ? own : system, key) });
  }

  setLimits(limits: Pick<SystemSpec, 'memoryLimitBytes' | 'coresMax'>): void {
    this.spec = { ...this.spec, ...limits };
    this.usageIfMade?.setCoresMax(limits.coresMax, this.nowMs());
  }

  /** It is made when the container first uses something. */
  get usage(): Usage {
    this.usageIfMade ??= new Usage(this.createdAtMs, this.spec.coresMax);
    return this.usageIfMade;
  }

  stats(): Omit<ContainerStats, 'diskBytes'> {
    const stats = (this.usageIfMade ?? new Usage(this.createdAtMs, this.spec.coresMax)).stats(this.nowMs());
    return {
      ...stats,
      // A cgroup never shows more than its limit.
      memoryBytes: Math.min(
        stats.memoryBytes + this.processCount * processBytes,
        this.spec.memoryLimitBytes ?? Infinity,
      ),
      processes: this.processCount,
    };
  }

  /** What one process uses besides its steps. */
  steadyUse(pid: number): SteadyUse {
    const { cores = 0, memoryBytes = 0 } = this.usageIfMade?.steadyOf(pid) ?? {};
    return { cores, memoryBytes: memoryBytes + processBytes };
  }

  // --- processes

  /** The processes that the container sees. They may belong to other containers of its pod. */
  get processes(): readonly Process[] {
    return [...this.table.values()];
  }

  /** What ps lists: `processes`, or with hostPID those of the whole node. */
  listProcesses(): readonly ListedProcess[] {
    return (this.spec.hostPid && this.host.nodeProcesses?.list(this)) || this.processes;
  }

  /** Finds one of the processes that ps lists. */
  findListed(pid: number): ListedProcess | undefined {
    return (
      this.process(pid) ?? (this.spec.hostPid ? this.listProcesses().find((other) => other.pid === pid) : undefined)
    );
  }

  process(pid: number): Process | undefined {
    return this.table.get(pid);
  }

  /** Creates a process and runs a program in it. Throws ProcessLimitError if the container has too many processes. */
  spawn(program: Program, spec: ProcessSpec): Process {
    const process = this.createProcess(spec);
    process.start(program);
    return process;
  }

  /** Creates a process without starting it. */
  createProcess(spec: ProcessSpec): Process {
    // A killed program runs on until it waits. A child that it made now could outlive the container.
    if (spec.parent?.exitCode !== undefined) {
      for (const file of spec.files) file?.release();
      throw new ProcessKilled();
    }
    if (this.processCount >= processesMax) {
      this.noteLimit('processes');
      for (const file of spec.files) file?.release();
      throw new ProcessLimitError();
    }
    const nodePid = this.host.nodeProcesses?.allocatePid();
    const process = new Process(this, (this.spec.hostPid && nodePid) || this.table.nextPid++, spec, nodePid);
    this.main ??= process;
    if (++this.processCount >= manyProcesses) this.host.onGrowth?.();
    this.table.set(process.pid, process);
    this.spec.outputObserver?.onProcess(process);
    return process;
  }

  /** Call this when a process has ended. If it was the first one, the container and all its processes end. */
  forget(process: Process): void {
    this.table.delete(process.pid);
    this.processCount--;
    this.usageIfMade?.setSteady(process.pid, undefined, this.nowMs());
    if (process !== this.main) return;
    for (const other of this.processes) if (process.pid === 1 || other.system.main === process) other.signal('KILL');
  }

  signalGroup(group: number, signal: SignalName): void {
    for (const process of this.processes) if (process.group === group) process.signal(signal);
  }

  noteOutOfMemory(process: Process): void {
    process.ranOutOfMemory = true;
    if (process.parent !== undefined) process.parent.childRanOutOfMemory = true;
    if (process === this.main) this.ranOutOfMemory = true;
  }

  /** Says that the container has come to one of the lab's limits. */
  noteLimit(limit: keyof typeof limitTexts): void {
    if (this.limitsTold?.has(limit)) return;
    (this.limitsTold ??= new Set()).add(limit);
    this.host.onLimit?.(this.spec.id, limitTexts[limit]);
  }

  /** Says once, in an event of the pod, that a real node would have acted otherwise. */
  noteDifference(message: string): void {
    if (this.limitsTold?.has(message)) return;
    (this.limitsTold ??= new Set()).add(message);
    this.host.onLimit?.(this.spec.id, message, 'LabDifference');
  }

  /** Counts one step as processor time. Returns how long the caller must pause: mostly 0. */
  takeStep(process: Process, bytes: number): number {
    const nowMs = this.nowMs();
    if (this.pausedUntilMs > nowMs && this.processCount >= manyProcesses) {
      // If they all woke at once, their forks would leave no time for other containers.
      const stepMs = crowdedStepMs * (this.clock.speed ?? 1);
      process.cpuMs += stepMs;
      this.pausedUntilMs = Math.max(this.pausedUntilMs + stepMs, nowMs + this.usage.charge(stepMs, nowMs));
    }
    // All processes pause; otherwise a fork bomb would block the machine.
    if (this.pausedUntilMs > nowMs) return Math.max(slicePauseMs, this.pausedUntilMs - nowMs);
    // The machine does not get faster with the lab's clock.
    const sliceMs = slicePauseMs * (this.clock.speed ?? 1);
    const sliceBytes = process.throttle.isActive ? throttledBytesPerSlice : bytesPerSlice;
    const share = Math.min(this.sliceLeft, 1 / stepsPerSlice + bytes / sliceBytes);
    const takesMs = this.usage.charge(share * sliceMs, nowMs);
    process.cpuMs += share * sliceMs;
    this.sliceLeft -= share;
    if (this.sliceLeft > 0) return 0;
    this.sliceLeft = 1;
    this.pausedUntilMs = nowMs + Math.max(sliceMs, takesMs);
    return this.pausedUntilMs - nowMs;
  }

  // --- executables

  /** Finds a command like execvp: in PATH, or by its path if it contains a slash. */
  findExecutable(args: readonly string[], searchPath: string | undefined, workingFolder: string): FindResult {
    const name = args[0] ?? '';
    const mapped = this.spec.mapCommandName?.(name) ?? name;
    if (mapped !== name) {
      const found = this.findExecutable(args.with(0, mapped), searchPath, workingFolder);
      if ('error' in found) return found;
      return { ...found, program: this.spec.wrapMappedProgram?.(name, found.program) ?? found.program };
    }
    if (name.includes('/'))
      return this.loadExecutable(name.startsWith('/') ? name : joinPath(this.startOf(workingFolder), name), args, 0);
    if (name === '') return { error: 'not found' };
    const path = this.findInPath(name, searchPath, workingFolder);
    if (path !== undefined) return this.loadExecutable(path, args, 0);
    const unexecutable = this.findFileInPath(name, searchPath, workingFolder);
    if (unexecutable !== undefined) return this.loadExecutable(unexecutable, args, 0);
    const gaps = candidatesOf(name, searchPath, workingFolder).flatMap((each) => this.findOriginal(each, args) ?? []);
    return gaps[0] ?? { error: 'not found' };
  }

  /** Finds a command that only the original image has at this path. A system with hints of its own is no container. */
  findOriginal(path: string, args: readonly string[], depth = 0): Executable | undefined {
    const command = this.spec.missingCommandHint ? undefined : this.host.originalImage?.findCommand(this, path);
    if (command === undefined) return undefined;
    if ('movedTo' in command) {
      const found = this.loadExecutable(command.movedTo, args, depth + 1);
      return 'error' in found ? undefined : found;
    }
    const program = this.host.programs.get(command.program);
    return program && { program, args, isGap: command.isGap };
  }

  /** Like findInPath, for a file that need not be executable. */
  findFileInPath(name: string, searchPath: string | undefined, workingFolder: string): string | undefined {
    return candidatesOf(name, searchPath, workingFolder).find((path) => this.findCommandFile(path)?.kind === 'file');
  }

  /** Returns the path of a command, like which(1). It hides the lab's gaps, so that scripts use their fallbacks. */
  findInPath(name: string, searchPath: string | undefined, workingFolder: string): string | undefined {
    const candidates = candidatesOf(this.spec.mapCommandName?.(name) ?? name, searchPath, workingFolder);
    const file = candidates.find((path) => {
      const node = this.findCommandFile(path);
      return node?.kind === 'file' && (node.mode & 0o111) !== 0;
    });
    const worksWithoutFile = (path: string): boolean => {
      const found = this.findOriginal(path, [name]);
      return found !== undefined && !found.isGap && this.tryFind(path) === undefined;
    };
    return file ?? candidates.findLast(worksWithoutFile);
  }

  /** Like tryFind, but it hides the lab's programs that the original image lacks. */
  private findCommandFile(path: string): FileSystemNode | undefined {
    const node = this.tryFind(path);
    if (node?.kind !== 'file' || this.spec.missingCommandHint || this.spec.isLenient) return node;
    const isHidden = this.host.originalImage?.lacksCommand(this, path) && firstLine(node).startsWith(programMark);
    return isHidden ? undefined : node;
  }

  private loadExecutable(path: string, args: readonly string[], depth: number): FindResult {
    const node = this.findCommandFile(path);
    if (node === undefined && this.filesIfMade && this.files.isHidden(path)) return { error: 'permission denied' };
    if (node === undefined) return this.findOriginal(path, args, depth) ?? { error: 'no such file' };
    if (node.kind === 'folder') return { error: 'is a directory' };
    if (node.kind !== 'file' || (node.mode & 0o111) === 0) {
      const refusal = describeRefusal({ operation: 'execute', path }, this.spec.user, { node, path });
      if (refusal !== undefined) this.spec.observer?.onRefusal(refusal, false);
      return { error: 'permission denied' };
    }
    const line = firstLine(node);
    const cleaned = line.replace(/^\uFEFF|\r$/g, '');
    if (cleaned === line) return this.interpret(node, line, path, args, depth);
    const isAccepted =
      this.spec.profile.encoding === 'portable' || this.host.originalImage?.repairsShebang(this.files.get(path).path);
    return this.interpret(node, isAccepted ? cleaned : line, path, args, depth);
  }

  /** Finds the program that the first line of an executable file names. */
  private interpret(node: FileNode, line: string, path: string, args: readonly string[], depth: number): FindResult {
    if (!line.startsWith('#!')) {
      const program = this.spec.nativeProgram?.(path, line);
      return program === undefined ? { error: 'exec format error' } : { program, args };
    }
    if (line.startsWith(programMark)) {
      const program = this.host.programs.get(line.slice(programMark.length).trim());
      if (program === undefined) return { error: 'exec format error' };
      const setsUser = (node.mode & 0o4000) !== 0 && this.spec.privileges?.noNewPrivileges !== true;
      return { program: setsUser ? asOwner(program, node.uid ?? 0) : program, args };
    }
    if (depth >= 4) return { error: 'exec format error' };
    const [interpreter = '', ...options] = line.slice(2).match(/[^ \t]+/g) ?? [];
    if ((this.tryFind(interpreter) ?? this.findOriginal(interpreter, args, depth)) === undefined)
      return { error: 'no interpreter', interpreter };
    return this.loadExecutable(
      interpreter,
      [interpreter, ...options, depth === 0 && args[0]?.includes('/') ? args[0] : path, ...args.slice(1)],
      depth + 1,
    );
  }

  /** What is at a path, if the user can reach it. */
  tryFind(path: string): FileSystemNode | undefined {
    if (this.fileSystem === undefined && !this.hasMountNear(path)) {
      const node = findInImage(this.spec.imageRoot, path, this.spec.user);
      if (node !== 'unsure') return node;
    }
    try {
      return this.files.find(path)?.node;
    } catch {
      return undefined;
    }
  }
}

const firstLines = new WeakMap<FileNode, string>();

/** The first line of a file. Remembered for an image's files, because they don't change. */
function firstLine(node: FileNode): string {
  let line = node.owner === undefined ? firstLines.get(node) : undefined;
  if (line === undefined) {
    line = decodeEscaped(node.readAt?.(0, 256) ?? fileBytes(node).subarray(0, 256)).split('\n', 1)[0] ?? '';
    if (node.owner === undefined && node.generate === undefined) firstLines.set(node, line);
  }
  return line;
}

/** Finds a path in an image. Returns 'unsure' if there is a link on the way, or a folder that stops the user. */
export function findInImage(root: FolderNode, path: string, user?: User): FileSystemNode | undefined | 'unsure' {
  let node: FileSystemNode = root;
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..' || node.kind !== 'folder' || (user && !maySearch(user, node))) return 'unsure';
    const next: FileSystemNode | undefined = node.entries.get(part);
    if (next === undefined) return undefined;
    if (next.kind === 'link') return 'unsure';
    node = next;
  }
  return node;
}

/** The value of PATH if it is not set. */
const defaultSearchPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** How many folders of PATH count. A search can't pause, so a longer PATH would freeze the lab. */
const searchFoldersMax = 256;

/** The paths at which a command is looked for, in order. An empty part of PATH means the working folder. */
function candidatesOf(name: string, searchPath: string | undefined, workingFolder: string): readonly string[] {
  const folders = (searchPath ?? defaultSearchPath).split(':', searchFoldersMax);
  return folders.map((folder) => joinPath(folder || workingFolder, name));
}

/** A process could not be created, because the container has too many. */
export class ProcessLimitError extends Error {
  constructor() {
    super("can't fork: Resource temporarily unavailable");
    this.name = 'ProcessLimitError';
  }
}
