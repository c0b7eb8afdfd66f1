import { type ByteReader, decodeText, encodeHex } from '../../base/index.ts';
import type {
  ChildProcess,
  Confinement,
  NodeBinary,
  Packages,
  ProcessExit,
  ProgramFolder,
  World,
} from '../../platform/index.ts';
import { type Process, type Program, type SignalName, signalNumbers, SocketEnd } from '../../linux/kernel/index.ts';
import type { Calls, FileCalls } from './call-frames.ts';
import { serveFiles } from './call-server.ts';
import { ChildInput } from './child-input.ts';
import { createFileCalls } from './file-calls.ts';
import { hideHostPaths } from './hide-host-paths.ts';
import { NodeChildren } from './node-children.ts';
import { type ChildMessage, type HostMessage, parseChildMessage } from './node-messages.ts';
import { NodeNetwork } from './node-network.ts';
import { followUsage } from './node-usage.ts';
import { localZoneOf } from '../../linux/lib/index.ts';

/** The limit for heap and buffers if the container has no memory limit, in bytes. */
const memoryBytesDefault = 512 * 1024 * 1024;

/**
 * Signals that are sent to the program. USR1 is sent as a message instead, because Node.js would open its debugger for
 * every program on this machine.
 */
const forwardedSignals = ['TERM', 'INT', 'HUP', 'USR2'] as const satisfies readonly SignalName[];

/** Where Node.js programs get their files. */
export interface ProcessFiles {
  /** The path of the built preload.ts, a CommonJS file that is loaded before each program. */
  readonly preloadPath: string;
  /** A folder of the machine. Each program gets a private folder in it. */
  readonly rootFolder: string;
  /** Where packages and other versions of Node.js come from. Without this, there are none. */
  readonly packages?: Packages | undefined;
  /** The program jq, which all containers share. */
  readonly jq?: Program | undefined;
  /** Called with what a learner should know about the Node.js of an image that a node has pulled. */
  readonly onVersionNote?: (text: string) => void;
  /** Called for each program that Node.js does not keep inside its folder. */
  readonly onUnconfined?: () => void;
  /** Called for each program that runs with `--allow-addons`, because Electron does not start without it. */
  readonly onAddonsAllowed?: () => void;
}

/** What differs between the programs that run in such a process: `node` and `python`. */
export interface ChildSpec {
  /** The program's name, for messages. */
  readonly name: string;
  readonly args: readonly string[];
  /** The file that Node.js runs. */
  readonly entryPath: string;
  /** The path of a folder of the machine that the child may read. */
  readonly codeFolder: Promise<string> | string;
  /** The program starts when this has resolved. */
  readonly filled?: Promise<unknown>;
  readonly needsStackSwitching?: boolean;
  /** Memory that the process needs by itself. It does not count against the container's limit. Default: measured. */
  readonly ownBytes?: number;
  /** Undefined: the lab's own Node.js. */
  chooseNode(): Promise<NodeBinary | undefined>;
  /** More calls, and replacements for those of files. */
  calls(files: FileCalls): Partial<Calls>;
  /** Called when the machine's process is gone, or was never started. */
  onGone?(): void;
}

/** The confinement for a child process on the lab's own Node.js. Tells the lab if it is not the full one. */
export async function chooseConfinement(world: World, files: ProcessFiles, process: Process): Promise<Confinement> {
  const confinement = await process.block(world.processes.confinement());
  if (confinement === 'allow-addons') files.onAddonsAllowed?.();
  if (confinement === 'none') files.onUnconfined?.();
  return confinement;
}

/** One run of a program in a Node.js process of the machine. It answers the calls and messages of the preload. */
export class ChildRun {
  private readonly world: World;
  private readonly files: ProcessFiles;
  private readonly process: Process;
  private readonly token: string;
  private readonly network: NodeNetwork;
  private readonly children: NodeChildren;
  private readonly input: ChildInput;
  private child: ChildProcess | undefined;
  private onLoaded: ((heapBytes: number) => void) | undefined;
  /** The memory that counts against the limit. Without a figure, the program's own report counts. */
  private chargedBytes: (() => number | undefined) | undefined;
  private isOutOfMemory = false;
  /** Node.js prints this text before it aborts. A program may print it too, so it counts only after an abort. */
  private saidOutOfMemory = false;
  private readonly handledSignals = new Set<string>();
  /** On a system without signals, the signal that would have ended the program. */
  private endedBy: SignalName | undefined;

  constructor(world: World, files: ProcessFiles, process: Process) {
    this.world = world;
    this.files = files;
    this.process = process;
    this.token = encodeHex(world.random.bytes(16));
    this.network = new NodeNetwork(world.sockets, process.system, this.token, (message) => this.send(message));
    this.children = new NodeChildren(process, (message) => this.send(message));
    this.input = new ChildInput(process, (message) => this.send(message));
  }

  /** Resolves with the exit code. Rejects if the container has ended, or the machine refuses a folder or a process. */
  async run(spec: ChildSpec): Promise<number> {
    const making = this.world.processes.makeFolder(this.files.rootFolder);
    try {
      const [folder, codeFolder] = await this.process.block(Promise.all([making, spec.codeFolder]));
      return await this.runIn(folder, codeFolder, spec);
    } finally {
      this.network.dispose();
      this.input.dispose();
      void Promise.allSettled([making, this.child?.exited]).then(([made]) => {
        spec.onGone?.();
        if (made.status === 'fulfilled') void made.value.remove();
      });
    }
  }

  private async runIn(folder: ProgramFolder, codeFolder: string, spec: ChildSpec): Promise<number> {
    const { process } = this;
    const { system } = process;
    const memoryBytesMax = system.spec.memoryLimitBytes ?? memoryBytesDefault;
    const processBytesMax = memoryBytesMax + (spec.ownBytes ?? 0);
    const node = await spec.chooseNode();
    const confinement = node === undefined ? await chooseConfinement(this.world, this.files, process) : 'full';
    const child = this.world.processes.fork({
      node,
      confinement,
      entryPath: spec.entryPath,
      needsStackSwitching: spec.needsStackSwitching === true,
      folder,
      codeFolder,
      heapMiBMax: Math.max(16, Math.floor((processBytesMax / 1024 / 1024) * 0.8)),
      memoryBytesMax: processBytesMax,
      onMessage: (value) => {
        const message = parseChildMessage(value);
        if (message?.type === 'usage')
          onUsage({ ...message, memoryBytes: this.chargedBytes?.() ?? message.memoryBytes });
        else if (message !== undefined) this.receive(message);
      },
    });
    this.child = child;
    const onUsage = followUsage(process);
    process.onExit(() => {
      child.kill('SIGKILL');
      this.network.dispose();
    });
    this.forwardSignals(child);
    child.stdin.end(); // the child asks for its input
    const fileCalls = createFileCalls(process);
    void serveFiles(process, child.calls, {
      ...fileCalls,
      ...spec.calls(fileCalls),
      ...this.children.calls(fileCalls),
      readInput: (length) => this.input.read(length),
      handleSignal: (name, isHandled) => {
        if (isHandled) this.handledSignals.add(name);
        else this.handledSignals.delete(name);
      },
    });
    const hide = hideHostPaths(codeFolder, child.entryPath);
    const output = Promise.all([this.pump(child.stdout, 1, hide), this.pump(child.stderr, 2, hide)]);
    await process.block(Promise.all([spec.filled, spec.ownBytes ?? this.measureRuntime(child)]));
    const zone = localZoneOf(process);
    this.send({
      type: 'start',
      timeZone: { id: zone.id, abbreviation: zone.at(system.nowMs()).abbreviation },
      execPath: /^\/.*\/node$/.exec(process.args[0] ?? '')?.[0] ?? '/usr/local/bin/node',
      args: spec.args,
      environment: Object.fromEntries(process.environment),
      pid: process.pid,
      parentPid: process.parent?.pid ?? 0,
      user: system.spec.user,
      hostname: system.hostname,
      ip: system.network.ip,
      nameservers: system.network.nameservers,
      workingFolder: system.startOf(process.workingFolder),
      codeFolder,
      terminals: [0, 1, 2].filter((descriptor) => process.file(descriptor)?.terminal !== undefined),
      socketPrefix: folder.socketPrefix,
      token: this.token,
      ignoresSignals: process.ignoresUnhandledSignals,
      memoryBytesMax,
    });
    const [exit] = await process.block(Promise.all([child.exited, output]));
    await process.block(this.network.connections.flush(this.world.clock));
    return this.exitCode(exit);
  }

  /** Measures before the program starts, so that nothing that it allocates is taken for the runtime's. */
  private async measureRuntime(child: ChildProcess): Promise<void> {
    const loaded = new Promise<number>((resolve) => {
      this.onLoaded = resolve;
    });
    const heapBytes = await Promise.race([loaded, child.exited]);
    if (typeof heapBytes === 'number') this.chargedBytes = child.measureRuntime(heapBytes);
  }

  private exitCode(exit: ProcessExit): number {
    const hasAborted = exit.signal === 'SIGABRT' || exit.code === 128 + signalNumbers.ABRT;
    if (this.isOutOfMemory || exit.isOutOfMemory || (hasAborted && this.saidOutOfMemory)) {
      this.process.system.noteOutOfMemory(this.process);
      return 137;
    }
    if (this.endedBy !== undefined) return 128 + signalNumbers[this.endedBy];
    if (exit.code !== undefined) return exit.code;
    return 128 + (signalNumbers[(exit.signal ?? 'SIGKILL').slice(3) as SignalName] ?? 9);
  }

  private forwardSignals(child: ChildProcess): void {
    for (const name of forwardedSignals) {
      this.process.handle(name, () => {
        const isHandled = this.handledSignals.has(`SIG${name}`);
        if (!isHandled && this.process.survivesUnhandled(name)) return;
        if (child.kill(`SIG${name}`)) return;
        if (isHandled) this.send({ type: 'signal', name: `SIG${name}` });
        else {
          this.endedBy = name;
          child.kill('SIGKILL');
        }
      });
    }
    this.process.handle('USR1', () => this.send({ type: 'signal', name: 'SIGUSR1' }));
  }

  private send(message: HostMessage): void {
    this.child?.send(message);
  }

  /** Copies output to the container. `hide` replaces the machine's paths. */
  private async pump(reader: ByteReader, descriptor: 1 | 2, hide: (chunk: Uint8Array) => Uint8Array): Promise<void> {
    try {
      for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
        if (descriptor === 2 && !this.saidOutOfMemory)
          this.saidOutOfMemory = decodeText(chunk).includes('JavaScript heap out of memory');
        // A parent that reads the output may count its bytes.
        const isForParent = this.process.file(descriptor) instanceof SocketEnd;
        await this.process.write(descriptor, isForParent ? chunk : hide(chunk));
        this.children.countPrinted(chunk.length);
      }
    } catch {
      reader.cancel(); // the container has ended
    }
    this.children.countPrinted(Number.POSITIVE_INFINITY);
  }

  private receive(message: ChildMessage): void {
    switch (message.type) {
      case 'loaded':
        this.onLoaded?.(message.heapBytes);
        return;
      case 'ready':
        if (!message.isConfined) this.files.onUnconfined?.();
        return;
      case 'outOfMemory':
        this.isOutOfMemory = true;
        this.child?.kill('SIGKILL');
        return;
      case 'variable':
        if (!message.seesAll) this.process.system.spec.observer?.onUnseenReads();
        this.process.system.spec.observer?.onVariable(message.name, message.isSet);
        return;
      case 'input':
        void this.input.answer(message.id, message.length);
        return;
      case 'cancelInput':
        this.input.cancel(message.id);
        return;
      case 'read':
      case 'write':
      case 'end':
      case 'release':
      case 'wait':
        this.children.receive(message);
        return;
      default:
        this.network.receive(message);
    }
  }
}
