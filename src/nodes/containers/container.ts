import {
  type ByteReader,
  type ByteWriter,
  type Deferred,
  type Emitter,
  createBytePipe,
  createDeferred,
  decodeText,
} from '../../base/index.ts';
import type { ContainerConfig, ContainerEvent, ContainerState, ExecStreams } from './cri.ts';
import {
  type ContainerStats,
  DeviceFile,
  type Executable,
  fileBytes,
  FunctionOutput,
  type OpenFile,
  type Process,
  type SignalName,
  StreamInput,
  type System,
  Terminal,
} from '../../linux/kernel/index.ts';
import type { StoredImage } from './image-service.ts';
import { ContainerLog } from './logs/container-log.ts';
import type { LogStream } from './logs/log-records.ts';

const drainMs = 1000;

/** The longest termination message, in bytes. Kubernetes: types.MaxContainerTerminationMessageLength. */
const terminationMessageBytesMax = 4096;

/** One run of a container: its state, its log and the streams of its main process. */
export class Container {
  readonly id: string;
  readonly sandboxId: string;
  readonly config: ContainerConfig;
  readonly image: StoredImage;
  readonly system: System;
  readonly log = new ContainerLog();
  main: Process | undefined;
  private current: ContainerState;
  /** True if it was ended because one of its programs must wait until the user trusts the lab. */
  private isHeldBack = false;
  private attached: Set<ExecStreams> | undefined;
  private terminal: Terminal | undefined;
  private stdin: { readonly reader: ByteReader; readonly writer: ByteWriter } | undefined;
  private exitWaiting: Deferred<void> | undefined;
  private readonly events: Emitter<ContainerEvent>;

  constructor(
    spec: Pick<Container, 'id' | 'sandboxId' | 'config' | 'image' | 'system'>,
    events: Emitter<ContainerEvent>,
  ) {
    this.id = spec.id;
    this.sandboxId = spec.sandboxId;
    this.config = spec.config;
    this.image = spec.image;
    this.system = spec.system;
    this.events = events;
    this.current = Object.freeze({
      id: spec.id,
      sandboxId: spec.sandboxId,
      name: spec.config.name,
      attempt: spec.config.attempt,
      image: spec.config.image,
      imageId: spec.image.state.id,
      placeholder: spec.image.state.placeholder,
      user: spec.system.spec.user,
      state: 'created',
      createdAtMs: spec.system.nowMs(),
    });
  }

  get state(): ContainerState {
    return this.current;
  }

  get isRunning(): boolean {
    return this.current.state === 'running';
  }

  stats(): ContainerStats {
    return {
      ...this.system.stats(),
      diskBytes: this.log.textBytes + (this.system.filesIfMade?.rootVolume.usedBytes ?? 0),
    };
  }

  start(executable: Executable, environment: () => ReadonlyMap<string, string>, workingFolder: string): void {
    const process = this.system.createProcess({
      args: executable.args,
      environment,
      workingFolder,
      files: this.openStreams(),
      onHeld: () => {
        if (this.config.endsWhenHeld !== true) return;
        this.isHeldBack = true;
        this.signal('KILL');
      },
    });
    this.main = process;
    if (this.terminal !== undefined) this.terminal.foregroundGroup = process.group;
    this.current = Object.freeze({ ...this.current, state: 'running', startedAtMs: this.system.nowMs() });
    this.tell('started');
    process.onExit((code) => this.finish(code));
    process.start(executable.program);
  }

  /** Marks the container as exited because it could not start. containerd: errorStartExitCode, errorStartReason. */
  failToStart(message: string): void {
    const nowMs = this.system.nowMs();
    this.log.end(nowMs);
    this.current = Object.freeze({
      ...this.current,
      state: 'exited',
      startedAtMs: nowMs,
      finishedAtMs: nowMs,
      exitCode: 128,
      reason: 'StartError',
      message,
    });
  }

  signal(name: SignalName): void {
    this.main?.signal(name);
  }

  /** Sends the stop signal, and reports if PID 1 ignores it. */
  askToStop(name: SignalName): void {
    this.tell('signalled');
    this.signal(name);
    if (this.main?.unhandledSignal !== name || !this.main.ignoresUnhandledSignals) return;
    this.events.fire({ type: 'ignoredStop', sandboxId: this.sandboxId, containerId: this.id });
  }

  /** Kills the container because its grace period is over. */
  endAfterGrace(): void {
    this.tell('graceOver');
    this.signal('KILL');
  }

  /** Kills the container as the kernel does if its memory is full. */
  endForMemory(): void {
    if (this.main === undefined) return;
    this.system.noteOutOfMemory(this.main);
    this.signal('KILL');
  }

  /** Resolves when the main process has ended. */
  get exited(): Promise<void> {
    if (!this.isRunning) return Promise.resolve();
    this.exitWaiting ??= createDeferred();
    return this.exitWaiting.promise;
  }

  /**
   * Connects to the main process's streams. Resolves with its exit code. Without stdinOnce, the end of the input
   * detaches, with 0. containerd: ContainerIO.Attach.
   */
  async attach(io: ExecStreams): Promise<number> {
    const attached = (this.attached ??= new Set());
    attached.add(io);
    const { terminal } = this;
    if (terminal !== undefined) io.onResize?.((size) => terminal.resize(size));
    const inputEnded = io.stdin !== undefined && this.config.stdin ? this.feedStdin(io.stdin) : undefined;
    await (inputEnded === undefined || this.config.stdinOnce
      ? this.exited
      : Promise.race([this.exited, inputEnded.then(() => this.drain())]));
    attached.delete(io);
    io.stdout?.end();
    io.stderr?.end();
    return this.current.exitCode ?? 0;
  }

  /** Gives the answer to piped commands a moment to arrive. containerd does not wait, and may lose it. */
  private async drain(): Promise<void> {
    const drained = createDeferred<void>();
    const timer = this.system.clock.schedule(drainMs, () => drained.resolve());
    await Promise.race([this.exited, drained.promise]);
    timer.dispose();
  }

  private tell(type: ContainerEvent['type']): void {
    this.events.fire({ type, sandboxId: this.sandboxId, containerId: this.id });
  }

  private openStreams(): OpenFile[] {
    if (this.config.tty) {
      const write = (chunk: Uint8Array) => this.output('stdout', chunk) ?? Promise.resolve();
      this.terminal = new Terminal(this.system, { write });
      return this.terminal.openStreams();
    }
    if (this.config.stdin) this.stdin = createBytePipe();
    return [
      this.stdin === undefined ? new DeviceFile() : new StreamInput(this.stdin.reader),
      new FunctionOutput((chunk) => this.output('stdout', chunk)),
      new FunctionOutput((chunk) => this.output('stderr', chunk)),
    ];
  }

  private output(stream: LogStream, chunk: Uint8Array): Promise<void> | undefined {
    if (this.config.onOutput !== undefined) return this.config.onOutput(stream, chunk);
    this.log.append(stream, chunk, this.system.nowMs());
    if (this.log.hasRotated) this.system.noteLimit('log');
    if (this.attached === undefined || this.attached.size === 0) return undefined;
    const writes: Promise<void>[] = [];
    for (const io of this.attached) {
      const writer = stream === 'stdout' || this.config.tty ? io.stdout : io.stderr;
      // One closed client must not stop the others.
      if (writer !== undefined) writes.push(writer.write(chunk).catch(() => void this.attached?.delete(io)));
    }
    return Promise.all(writes).then(() => undefined);
  }

  private async feedStdin(reader: ByteReader): Promise<void> {
    const { terminal, stdin } = this;
    if (terminal !== undefined) await terminal.feedFrom(reader);
    else if (stdin !== undefined) {
      try {
        for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read())
          await stdin.writer.write(chunk);
      } catch {
        reader.cancel(); // the process closed its input, or the client disconnected
      }
    }
    if (!this.config.stdinOnce) return;
    terminal?.hangUp();
    stdin?.writer.end();
  }

  private finish(code: number): void {
    const nowMs = this.system.nowMs();
    this.log.end(nowMs);
    const message = this.terminationMessage();
    this.current = Object.freeze({
      ...this.current,
      state: 'exited',
      finishedAtMs: nowMs,
      exitCode: code,
      reason: this.exitReason(code),
      ...(message === '' ? {} : { message }),
    });
    this.stdin?.reader.cancel();
    this.tell('exited');
    this.exitWaiting?.resolve();
  }

  private exitReason(code: number): string {
    if (this.isHeldBack) return 'Untrusted';
    if (this.system.ranOutOfMemory) return 'OOMKilled';
    return code === 0 ? 'Completed' : 'Error';
  }

  private terminationMessage(): string {
    const files = this.system.filesIfMade;
    if (files === undefined) return '';
    try {
      const found = files.find(this.config.terminationMessagePath);
      return found?.node.kind === 'file'
        ? decodeText(fileBytes(found.node).subarray(0, terminationMessageBytesMax))
        : '';
    } catch {
      return ''; // the path leads through a file, or through a circle of links
    }
  }
}
