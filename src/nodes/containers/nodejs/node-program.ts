import { pathToFileURL } from 'node:url';
import { type ByteReader, decodeText, encodeHex, encodeText, messageOf } from '../../../base/index.ts';
import type {
  ChildProcess,
  Confinement,
  Packages,
  ProcessExit,
  ProgramFolder,
  World,
} from '../../../platform/index.ts';
import { refuseUntrusted } from '../process/trust.ts';
import { doWork } from '../programs/cpu-and-memory.ts';
import { type CodeFolder, CodeFolders, findCode } from './code-folders.ts';
import { createFileCalls } from './file-calls.ts';
import { serveFiles } from './call-server.ts';
import { copyingLateModules } from './late-modules.ts';
import { NodeChildren } from './node-children.ts';
import { launcherFor } from './node-launchers.ts';
import { type ChildMessage, type HostMessage, parseChildMessage, pipeVariable } from './node-messages.ts';
import { NodeNetwork } from './node-network.ts';
import { followUsage } from './node-usage.ts';
import { chooseNode } from './node-versions.ts';
import { SocketEnd } from '../process/open-file.ts';
import type { Process, Program } from '../process/process.ts';
import { type SignalName, signalNumbers } from '../process/signals.ts';

/** The limit for heap and buffers if the container has no memory limit, in bytes. */
const memoryBytesDefault = 512 * 1024 * 1024;

/** How many Node.js programs one container may run at a time. Each takes 50 MiB of the machine, or more. */
const programsMax = 16;
/** How many the whole lab may run at a time, in pods and in Docker together. That is over 3 GiB. */
const labProgramsMax = 64;
/** src/kubernetes/health knows this case by the words “this lab runs at most”. */
export const labIsFullText = `node: this lab runs at most ${labProgramsMax} Node.js programs at a time, because each takes 50 MiB of your computer's memory. Lower replicas or parallelism, or delete pods and containers that you don't need. Images such as nginx and busybox don't count`;
/** All runtimes of a lab share one ProcessFiles. */
const labPrograms = new WeakMap<ProcessFiles, Set<Process>>();
/** The running programs, each with the copy of its modules while it has one. */
const nodeProcesses = new WeakMap<Process, CodeFolder | undefined>();

/** Where Node.js programs get their files. */
export interface ProcessFiles {
  /** The path of the built preload.ts, a CommonJS file that is loaded before each program. */
  readonly preloadPath: string;
  /** A folder of the machine. Each program gets a private folder in it. */
  readonly rootFolder: string;
  /** Where packages and other versions of Node.js come from. Without this, there are none. */
  readonly packages?: Packages | undefined;
  /** Called with what a learner should know about the Node.js of an image that a node has pulled. */
  readonly onVersionNote?: (text: string) => void;
  /** Called for each program that Node.js does not keep inside its folder. */
  readonly onUnconfined?: () => void;
  /** Called for each program that runs with `--allow-addons`, because Electron does not start without it. */
  readonly onAddonsAllowed?: () => void;
}

/**
 * Signals that are sent to the program. USR1 is sent as a message instead, because Node.js would open its debugger for
 * every program on this machine.
 */
const forwardedSignals = ['TERM', 'INT', 'HUP', 'USR2'] as const satisfies readonly SignalName[];

/** The `node` program. It runs as a child process of this machine, but uses the pod's network. */
export function createNodeProgram(world: World, files: ProcessFiles | undefined): Program {
  return (process) => {
    if (process.trust?.isGiven() === false) return refuseUntrusted(process, 'node');
    if (files === undefined)
      return process.complain(
        "node: no folder is set for Node.js programs (processFiles), so they can't run here",
        126,
      );
    const launcher = launcherFor(process.args);
    if (launcher !== undefined) return launcher(process);
    if (process.system.processes.filter((other) => nodeProcesses.has(other)).length >= programsMax)
      return process.complain(`node: a container of this lab can run ${programsMax} Node.js programs at a time`, 126);
    const running = labPrograms.get(files) ?? new Set();
    if (running.size >= labProgramsMax) return process.complain(labIsFullText, 126);
    labPrograms.set(files, running.add(process));
    process.onExit(() => running.delete(process));
    nodeProcesses.set(process, undefined);
    return new NodeRun(world, files, process).run();
  };
}

/** The confinement for a child process on the lab's own Node.js. Tells the lab if it is not the full one. */
export async function chooseConfinement(world: World, files: ProcessFiles, process: Process): Promise<Confinement> {
  const confinement = await process.block(world.processes.confinement());
  if (confinement === 'allow-addons') files.onAddonsAllowed?.();
  if (confinement === 'none') files.onUnconfined?.();
  return confinement;
}

/** All runtimes of a lab share the copies of code. */
const codeFolders = new WeakMap<ProcessFiles, CodeFolders>();

class NodeRun {
  private readonly world: World;
  private readonly files: ProcessFiles;
  private readonly process: Process;
  private readonly token: string;
  private readonly network: NodeNetwork;
  private readonly children: NodeChildren;
  private child: ChildProcess | undefined;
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
    this.network = new NodeNetwork(world.sockets, process.system.network, this.token, (message) => this.send(message));
    this.children = new NodeChildren(process, (message) => this.send(message));
  }

  async run(): Promise<number> {
    const { process, files } = this;
    const { processes } = this.world;
    const folders = codeFolders.get(files) ?? new CodeFolders(processes, files.rootFolder);
    codeFolders.set(files, folders);
    // A forked child and its parent tell each other paths of modules, so they need the same copy.
    const parent = process.environment.has(pipeVariable) ? process.parent : undefined;
    const code =
      (parent && nodeProcesses.get(parent))?.share() ??
      folders.take(await doWork(process, findCode(process.system.files)), process.system.spec.containerId);
    nodeProcesses.set(process, code);
    const making = processes.makeFolder(files.rootFolder);
    try {
      const [folder, codeFolder] = await process.block(Promise.all([making, code.folder]));
      return await this.runIn(folder, codeFolder.path, code);
    } catch (error) {
      // The container has ended, or the machine refused a folder or a process.
      return await process.complain(`node: can't run here: ${messageOf(error)}`, 126);
    } finally {
      void Promise.allSettled([making, this.child?.exited]).then(([made]) => {
        nodeProcesses.delete(process);
        code.release();
        if (made.status === 'fulfilled') void made.value.remove();
      });
    }
  }

  private async runIn(folder: ProgramFolder, codeFolder: string, code: CodeFolder): Promise<number> {
    const { process } = this;
    const { system } = process;
    const memoryBytesMax = system.spec.memoryLimitBytes ?? memoryBytesDefault;
    const node = await chooseNode(this.files.packages, process);
    const confinement = node === undefined ? await chooseConfinement(this.world, this.files, process) : 'full';
    // Without any confinement, even an unchanged image of the lab waits for trust.
    if (confinement === 'none' && process.trust?.isOnlyForImage?.() === true) return refuseUntrusted(process, 'node');
    const child = this.world.processes.fork({
      node,
      confinement,
      entryPath: this.files.preloadPath,
      folder,
      codeFolder,
      heapMiBMax: Math.max(16, Math.floor((memoryBytesMax / 1024 / 1024) * 0.8)),
      memoryBytesMax,
      onMessage: (value) => {
        const message = parseChildMessage(value);
        if (message?.type === 'usage') onUsage(message);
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
    void this.feedStdin(child);
    const fileCalls = createFileCalls(system);
    void serveFiles(process, child.calls, {
      ...fileCalls,
      ...copyingLateModules(fileCalls, code),
      ...this.children.calls(fileCalls),
    });
    const output = Promise.all([this.pump(child.stdout, 1, codeFolder), this.pump(child.stderr, 2, codeFolder)]);
    await process.block(code.filled); // Node.js starts at the same time
    this.send({
      type: 'start',
      args: process.args.slice(1),
      environment: Object.fromEntries(process.environment),
      pid: process.pid,
      parentPid: process.parent?.pid ?? 0,
      user: system.spec.user,
      hostname: system.hostname,
      ip: system.network.ip,
      nameservers: system.network.nameservers,
      workingFolder: process.workingFolder,
      codeFolder,
      hasTerminal: process.file(0)?.terminal !== undefined,
      socketPrefix: folder.socketPrefix,
      token: this.token,
      ignoresSignals: system.ignoresSignalsAtInit && process.pid === 1,
      memoryBytesMax,
    });
    const [exit] = await process.block(Promise.all([child.exited, output]));
    return this.exitCode(exit);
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
        if (child.kill(`SIG${name}`)) return;
        if (this.handledSignals.has(`SIG${name}`)) this.send({ type: 'signal', name: `SIG${name}` });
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

  private async feedStdin(child: ChildProcess): Promise<void> {
    try {
      for (let chunk = await this.process.read(0); chunk !== undefined; chunk = await this.process.read(0))
        await child.stdin.write(chunk);
    } catch {
      // the program has ended or closed its input
    }
    child.stdin.end();
  }

  /** Copies output to the container. Replaces the machine's private folder by the container's path. */
  private async pump(reader: ByteReader, descriptor: 1 | 2, folder: string): Promise<void> {
    try {
      for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
        if (descriptor === 2 && !this.saidOutOfMemory)
          this.saidOutOfMemory = decodeText(chunk).includes('JavaScript heap out of memory');
        // A parent that reads the output may count its bytes.
        const isForParent = this.process.file(descriptor) instanceof SocketEnd;
        await this.process.write(descriptor, isForParent ? chunk : hideFolder(chunk, folder));
        this.children.countPrinted(chunk.length);
      }
    } catch {
      reader.cancel(); // the container has ended
    }
    this.children.countPrinted(Number.POSITIVE_INFINITY);
  }

  private receive(message: ChildMessage): void {
    switch (message.type) {
      case 'ready':
        if (!message.isConfined) this.files.onUnconfined?.();
        return;
      case 'outOfMemory':
        this.isOutOfMemory = true;
        this.child?.kill('SIGKILL');
        return;
      case 'handles':
        if (message.isHandled) this.handledSignals.add(message.name);
        else this.handledSignals.delete(message.name);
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

function hideFolder(chunk: Uint8Array, folder: string): Uint8Array {
  const text = decodeText(chunk);
  const url = pathToFileURL(folder).href;
  return text.includes(folder) || text.includes(url)
    ? encodeText(text.replaceAll(url, 'file://').replaceAll(folder, ''))
    : chunk;
}
