import { commandGapText, createBytePipe, decodeText } from '../../base/index.ts';
import {
  baseName,
  DeviceFile,
  type Executable,
  FileError,
  maySignal,
  type OpenFile,
  openPath,
  parseSignal,
  type Process,
  ProcessLimitError,
  type SignalName,
  signalNumbers,
  SocketEnd,
  type System,
} from '../../linux/kernel/index.ts';
import {
  type ChildExit,
  type FileCalls,
  type ProcessCalls,
  type SpawnRequest,
  firstDescriptor,
} from './call-frames.ts';
import type { ChildMessage, HostMessage } from './node-messages.ts';

/** How many pipes and children a Node.js program may have at a time. */
const pipesMax = 1024;
const childrenMax = 256;
/** How many descriptors a child may get. */
const descriptorsMax = 16;
/** The most output that spawnSync() keeps, whatever its maxBuffer is. */
const collectedBytesMax = 4 * 1024 * 1024;
/** How much may wait in all pipes of a program. Each request counts `requestBytes` more. */
const waitingBytesMax = 16 * 1024 * 1024;
const requestBytes = 1024;

interface Child {
  readonly process: Process;
  readonly pipes: readonly (number | null)[];
  lastSignal?: SignalName;
  isAwaited?: true;
}

type PipeMessage = Extract<ChildMessage, { type: 'read' | 'write' | 'end' | 'release' | 'wait' }>;

/**
 * The `child_process` of a Node.js program. Its children are processes of the container, never of the machine. Its ends
 * of their pipes are descriptors of its own process, so they close when it ends.
 */
export class NodeChildren {
  private readonly process: Process;
  private readonly send: (message: HostMessage) => void;
  private readonly children = new Map<number, Child>();
  private waitingBytes = 0;
  private printedBytes = 0;
  private onPrinted: (() => void) | undefined;

  constructor(process: Process, send: (message: HostMessage) => void) {
    this.process = process;
    this.send = send;
  }

  /** The calls for which the program waits. They throw FileError. */
  calls(files: FileCalls): ProcessCalls {
    return {
      spawn: (folder, request) => this.spawn(folder, readRequest(request), files),
      kill: (pid, name) => this.kill(pid, name),
      collect: (pid, timeoutMs, bytesMax, signal, input) => this.collect(pid, { timeoutMs, bytesMax, signal }, input),
    };
  }

  /** Call it when output of the program has reached the container. Infinity: no more will come. */
  countPrinted(bytes: number): void {
    this.printedBytes += bytes;
    this.onPrinted?.();
  }

  receive(message: PipeMessage): void {
    if (message.type === 'wait') {
      const child = this.take(message.pid);
      if (child !== undefined) void this.exitOf(child).then((exit) => this.send({ ...answerTo(message), exit }));
      return;
    }
    const file = this.process.file(message.descriptor);
    if (!(file instanceof SocketEnd)) {
      if ('id' in message) this.send({ ...answerTo(message), error: { code: 'EBADF' } });
    } else if (message.type === 'end') file.end();
    else if (message.type === 'release') this.process.setFile(message.descriptor, undefined);
    else void this.transfer(message, file);
  }

  private async transfer(message: Extract<PipeMessage, { type: 'read' | 'write' }>, file: SocketEnd): Promise<void> {
    const costBytes = requestBytes + (message.type === 'write' ? message.data.length : 0);
    this.waitingBytes += costBytes;
    try {
      if (this.waitingBytes > waitingBytesMax) throw new FileError('ENOSPC');
      const chunk = await (message.type === 'write'
        ? file.write(Buffer.from(message.data, 'base64'))
        : this.process.read(message.descriptor));
      this.send({ ...answerTo(message), ...(chunk ? { data: Buffer.from(chunk).toString('base64') } : {}) });
    } catch (error) {
      this.send({ ...answerTo(message), error: { code: error instanceof FileError ? error.code : 'EPIPE' } });
    } finally {
      this.waitingBytes -= costBytes;
    }
  }

  private async spawn(folder: string, request: SpawnRequest, files: FileCalls): ReturnType<ProcessCalls['spawn']> {
    const { process: parent } = this;
    const { system } = parent;
    while (this.printedBytes < request.printedBytes)
      await parent.block(new Promise<void>((resolve) => (this.onPrinted = resolve)));
    const { found, environment, workingFolder } = findRequested(system, folder, request);
    if (found.isGap) {
      // Libraries try optional tools such as git, and go on after ENOENT.
      parent.post(2, `${commandGapText(baseName(found.args[0] ?? ''))}\n`);
      throw new FileError('ENOENT');
    }
    if (this.children.size >= childrenMax) throw new FileError('EAGAIN');

    const pipes = request.stdio.map((): number | null => null);
    const given: (OpenFile | undefined)[] = [];
    try {
      for (const [index, wanted] of request.stdio.entries()) {
        if (wanted === 'pipe') [pipes[index], given[index]] = this.openPipe();
        else if (wanted === 'ignore') given[index] = new DeviceFile();
        else if (wanted < firstDescriptor) given[index] = parent.file(wanted)?.retain();
        else given[index] = openPath(parent, files.pathOf(wanted), index === 0 ? 'read' : 'append');
      }
      const group = request.isDetached ? {} : { group: parent.group };
      const spec = { args: found.args, environment, workingFolder, files: given.splice(0), parent, ...group };
      const process = system.spawn(found.program, spec);
      this.children.set(process.pid, { process, pipes });
      return { pid: process.pid, pipes };
    } catch (error) {
      for (const file of given) file?.release();
      for (const descriptor of pipes) if (descriptor !== null) parent.setFile(descriptor, undefined);
      throw error instanceof ProcessLimitError ? new FileError('EAGAIN') : error;
    }
  }

  /** Returns the program's descriptor, and the end for the child. */
  private openPipe(): [number, OpenFile] {
    let descriptor = descriptorsMax;
    while (this.process.file(descriptor) !== undefined) descriptor++;
    if (descriptor >= pipesMax) throw new FileError('EMFILE');
    const [down, up] = [createBytePipe(), createBytePipe()];
    this.process.setFile(descriptor, new SocketEnd(up.reader, down.writer));
    return [descriptor, new SocketEnd(down.reader, up.writer)];
  }

  /** A number below -1 means a process group. */
  private kill(pid: number, name: string): void {
    const { processes, spec } = this.process.system;
    const named = processes.filter((other) => other.pid === pid || (pid < -1 && other.group === -pid));
    if (named.length === 0) throw new FileError('ESRCH');
    const targets = named.filter((other) => maySignal(spec.user, other.system.spec.user));
    if (targets.length === 0) throw new FileError('EPERM');
    const signal = parseSignal(name);
    if (signal === undefined) return;
    for (const target of targets) {
      const child = this.children.get(target.pid);
      if (child !== undefined) child.lastSignal = signal;
      target.signalFrom(this.process, signal);
    }
  }

  private async collect(
    pid: number,
    limits: { readonly timeoutMs: number; readonly bytesMax: number; readonly signal: string },
    input: Uint8Array,
  ): ReturnType<ProcessCalls['collect']> {
    const { process } = this;
    const child = this.take(pid);
    if (child === undefined) throw new FileError('ESRCH');
    let failure: string | undefined;
    let roomBytes = Math.min(limits.bytesMax, collectedBytesMax);
    const closePipes = () => {
      for (const descriptor of child.pipes) if (descriptor !== null) process.setFile(descriptor, undefined);
    };
    const stop = (code: string) => {
      failure ??= code;
      if (child.process.exitCode === undefined) this.kill(pid, limits.signal);
      closePipes();
    };
    const drain = async (descriptor: number | null, index: number) => {
      if (descriptor === null || index === 0) return null;
      const chunks: Uint8Array[] = [];
      while (failure === undefined) {
        const chunk = await process.read(descriptor).catch(() => undefined); // closed by stop()
        if (chunk === undefined) break;
        chunks.push(chunk);
        roomBytes -= chunk.length;
        if (roomBytes < 0) stop('ENOBUFS');
      }
      return Buffer.concat(chunks).toString('base64');
    };
    const stdin = process.file(child.pipes[0] ?? -1);
    if (stdin instanceof SocketEnd) {
      stdin.write(input).catch(() => undefined); // the child does not have to read it
      stdin.end();
    }
    const { clock } = process.system;
    const timer = limits.timeoutMs > 0 ? clock.schedule(limits.timeoutMs, () => stop('ETIMEDOUT')) : undefined;
    try {
      const [exit, ...output] = await process.block(Promise.all([this.exitOf(child), ...child.pipes.map(drain)]));
      return { exit, output, failure };
    } finally {
      timer?.dispose();
      closePipes();
    }
  }

  /** A program may wait only once for a child. */
  private take(pid: number): Child | undefined {
    const child = this.children.get(pid);
    return child === undefined || child.isAwaited ? undefined : Object.assign(child, { isAwaited: true });
  }

  private async exitOf(child: Child): Promise<ChildExit> {
    const code = await child.process.exited;
    this.children.delete(child.process.pid);
    const { lastSignal } = child;
    const isBySignal = lastSignal !== undefined && code === 128 + signalNumbers[lastSignal];
    return isBySignal ? { code: null, signal: `SIG${lastSignal}` } : { code, signal: null };
  }
}

/** A program to start, with its surroundings. */
export interface RequestedProgram {
  readonly found: Executable;
  readonly environment: Map<string, string>;
  readonly workingFolder: string;
}

/** Finds the program of a request. Throws FileError like execve(2). */
export function findRequested(system: System, folder: string, request: SpawnRequest): RequestedProgram {
  const { node, path: workingFolder } = system.files.get(folder);
  if (node.kind !== 'folder') throw new FileError('ENOTDIR');
  const environment = new Map(request.environment.map(splitVariable));
  const found = system.findExecutable(request.args, environment.get('PATH'), workingFolder);
  if ('error' in found) throw new FileError(/^no/.test(found.error) ? 'ENOENT' : 'EACCES');
  return { found, environment, workingFolder };
}

const answerTo = ({ id }: { readonly id: number }) => ({ type: 'answer', id }) as const;

function splitVariable(pair: string): [string, string] {
  const [name = ''] = pair.split('=', 1);
  return [name, pair.slice(name.length + 1)];
}

/** The learner's program can write anything to the channel. */
export function readRequest(bytes: Uint8Array): SpawnRequest {
  const request = JSON.parse(decodeText(bytes)) as SpawnRequest;
  const isValid =
    [request.args, request.environment].every(
      (list) => Array.isArray(list) && list.every((item) => typeof item === 'string'),
    ) &&
    request.stdio.length <= descriptorsMax &&
    request.stdio.every((item) => item === 'pipe' || item === 'ignore' || Number.isInteger(item));
  if (!isValid) throw new FileError('EINVAL');
  return request;
}
