import {
  programDifferences,
  concatBytes,
  createDeferred,
  decodeText,
  encodeText,
  messageOf,
  StreamClosedError,
} from '../../../base/index.ts';
import { FileError } from '../files/inodes.ts';
import { resolvePath } from '../files/path.ts';
import { encodeOutput } from './byte-text.ts';
import type { OpenFile } from './open-file.ts';
import { type SignalName, endsProcess, signalNumbers } from './signals.ts';
import type { System } from './system.ts';
import { Throttle } from './throttle.ts';
import type { SteadyUse } from './usage.ts';

/** After so many steps (commands, reads, writes), a container's processes pause. */
export const stepsPerSlice = 512;
/** After so many bytes, they pause too. */
export const bytesPerSlice = 1024 * 1024;
/**
 * The length of this pause, in the machine's time. So a busy loop leaves most of the machine to the cluster. It is also
 * the processor time that the slice is reckoned with, so such a loop uses one processor.
 */
export const slicePauseMs = 5;
/** How many processes one container may have at a time. Kubernetes: podPidsLimit. */
export const processesMax = 1024;

/** Thrown inside a killed program to stop it. Only the process itself may catch it. */
export class ProcessKilled extends Error {
  constructor() {
    super('killed');
    this.name = 'ProcessKilled';
  }
}

/**
 * A program of the lab. It resolves with its exit code. 'resident' means that it runs until process.finish is called.
 */
export type Program = (process: Process) => Promise<number> | number | 'resident';

export interface ProcessSpec {
  /** The arguments, starting with the program's name. */
  readonly args: readonly string[];
  /** A function is called when the program first reads a variable. Each Service adds seven of them to every pod. */
  readonly environment: ReadonlyMap<string, string> | (() => ReadonlyMap<string, string>);
  readonly workingFolder: string;
  /** The open files by descriptor number. The process releases them when it ends. */
  readonly files: readonly (OpenFile | undefined)[];
  readonly parent?: Process;
  /** The process group, which gets the signal of Ctrl-C. Default: a new group. */
  readonly group?: number;
  /** Called when a program begins to wait until the user trusts the lab. Default: the parent's. */
  readonly onHeld?: (() => void) | undefined;
}

/** One process in a container. A program acts only through this class, so that it can be stopped at any time. */
export class Process {
  /** The container with the rights of this process. A server replaces it when it gives up root. */
  system: System;
  readonly pid: number;
  /** Its PID as the node sees it. */
  readonly nodePid: number;
  readonly parent: Process | undefined;
  readonly group: number;
  readonly onHeld: (() => void) | undefined;
  readonly startedAtMs: number;
  /** Shared with the parent, if it is in the same group. */
  readonly throttle: Throttle;
  args: readonly string[];
  /** What the program has put before its arguments, for `ps`. Linux: setproctitle. */
  title: string | undefined;
  workingFolder: string;
  /** The permission bits that new files and folders don't get. */
  umask: number;
  /** Set when the process has ended: 0 to 255, or 128 + n after signal n. */
  exitCode: number | undefined;
  /** Set by the shell on a job after `&`, and on a new `sh`. Nobody waits for a question from it or its children. */
  unattended: 'background' | 'script' | undefined;
  /** True if the process was ended because it used too much memory. */
  ranOutOfMemory = false;
  /** True if one of its children was ended for that reason. */
  childRanOutOfMemory = false;
  /** The processor time that its steps are reckoned with. */
  cpuMs = 0;
  /** The same for its children that have ended, and for theirs. */
  childrenCpuMs = 0;
  /** The last signal for which the program had no handler. */
  unhandledSignal: SignalName | undefined;
  /** A handler for each signal that has no other, and would end the process. */
  onFatalSignal: ((name: SignalName) => void) | undefined;
  /** While this is set, each wait rejects with it. Linux: EINTR. */
  private interruption: Error | undefined;
  private blockedSignals: SignalName[] | undefined;
  private variables: ProcessSpec['environment'];
  private files: (OpenFile | undefined)[];
  private handlers: { [Name in SignalName]?: (() => void) | 'ignore' | undefined } | undefined;
  private waiting: Set<() => void> | undefined;
  private exitListeners: ((code: number) => void)[] | undefined;

  constructor(system: System, pid: number, spec: ProcessSpec, nodePid = pid) {
    this.system = system;
    this.pid = pid;
    this.nodePid = nodePid;
    this.parent = spec.parent;
    this.group = spec.group ?? pid;
    const isExempt = system.spec.profile.limits !== 'cgroup' || system.spec.isBuildStep === true;
    this.throttle = spec.parent?.group === this.group ? spec.parent.throttle : new Throttle(system.clock, isExempt);
    this.onHeld = spec.onHeld ?? spec.parent?.onHeld;
    this.args = spec.args;
    this.variables = spec.environment;
    this.workingFolder = spec.workingFolder;
    this.umask = spec.parent?.umask ?? 0o022;
    this.files = [...spec.files];
    this.startedAtMs = system.nowMs();
  }

  /** The command line that other processes see. */
  get shownArgs(): readonly string[] {
    return this.title === undefined ? this.args : [[this.title, ...this.args].join(' ')];
  }

  get environment(): ReadonlyMap<string, string> {
    if (typeof this.variables === 'function') this.variables = this.variables();
    return this.variables;
  }

  set environment(variables: ReadonlyMap<string, string>) {
    this.variables = variables;
  }

  /** Starts the program. */
  start(program: Program): void {
    let result: Promise<number> | number | 'resident';
    try {
      result = program(this);
    } catch (error) {
      this.fail(error);
      return;
    }
    if (result === 'resident') return;
    if (typeof result === 'number') this.finish(result);
    else
      result.then(
        (code) => this.finish(code),
        (error: unknown) => this.fail(error),
      );
  }

  /** Ends the process. Only the first call has an effect. */
  finish(code: number): void {
    if (this.exitCode !== undefined) return;
    this.exitCode = code & 255;
    if (this.parent !== undefined) this.parent.childrenCpuMs += this.cpuMs + this.childrenCpuMs;
    const files = this.files;
    this.files = [];
    for (const file of files) file?.release();
    const waiting = this.waiting;
    this.waiting = undefined;
    if (waiting !== undefined) for (const cancel of waiting) cancel();
    this.handlers = undefined;
    const listeners = this.exitListeners;
    this.exitListeners = undefined;
    this.system.forget(this);
    if (listeners !== undefined) for (const listener of listeners) listener(this.exitCode);
  }

  /** Calls the listener once when the process ends, or at once if it has ended. */
  onExit(listener: (code: number) => void): void {
    if (this.exitCode !== undefined) listener(this.exitCode);
    else if (this.exitListeners === undefined) this.exitListeners = [listener];
    else this.exitListeners.push(listener);
  }

  /** Resolves with the exit code. */
  get exited(): Promise<number> {
    return new Promise((resolve) => this.onExit(resolve));
  }

  // --- signals

  /** Sends a signal to the program's handler, or does what the signal does by default. */
  signal(name: SignalName): void {
    if (this.exitCode !== undefined) return;
    if (name !== 'KILL' && name !== 'STOP') {
      const handler = this.handlers?.[name];
      if (handler === 'ignore') return;
      if (handler !== undefined) {
        handler();
        this.throttle.wake();
        return;
      }
      if (!endsProcess(name)) return;
      if (this.onFatalSignal !== undefined) {
        this.onFatalSignal(name);
        return;
      }
      if (this.blockedSignals !== undefined) {
        this.blockedSignals.push(name);
        return;
      }
      if (this.survivesUnhandled(name)) return;
    }
    if (name !== 'STOP') this.finish(128 + signalNumbers[name]);
  }

  /** True for PID 1 of a container. */
  get isInit(): boolean {
    const { profile, hostPid } = this.system.spec;
    return this.pid === 1 && profile.limits === 'cgroup' && hostPid !== true;
  }

  /** True if signals without a handler have no effect, as for PID 1 in Linux. */
  get ignoresUnhandledSignals(): boolean {
    return this.isInit && this.system.ignoresSignalsAtInit;
  }

  /** Records a signal that the program has no handler for. Returns false if the caller has to end the program. */
  survivesUnhandled(name: SignalName): boolean {
    this.unhandledSignal = name;
    if (this.ignoresUnhandledSignals) return true;
    if (this.isInit && name === 'TERM') this.system.noteDifference(programDifferences.quickEnd().text);
    return false;
  }

  /** Keeps the signals without a handler until the returned function is called. Linux: sigprocmask. */
  blockSignals(): () => void {
    const blocked = (this.blockedSignals ??= []);
    return () => {
      this.blockedSignals = undefined;
      for (const name of blocked.splice(0)) this.signal(name);
    };
  }

  /** Like signal, for a signal that a process sends. Linux protects PID 1 from a KILL of its own container. */
  signalFrom(sender: Process, name: SignalName): void {
    if (name !== 'KILL' || this.pid !== 1 || sender.pid === 1) this.signal(name);
  }

  /** Sets what a signal does. Undefined restores the default. */
  handle(name: SignalName, handler: (() => void) | 'ignore' | undefined): void {
    if (this.exitCode !== undefined) return;
    (this.handlers ??= {})[name] = handler;
  }

  // --- waiting

  /** Rejects the present waits with an error, and all later ones until `resume` is called. */
  interrupt(error: Error): void {
    this.interruption = error;
    const waiting = this.waiting;
    this.waiting = undefined;
    if (waiting !== undefined) for (const cancel of waiting) cancel();
  }

  /** Lets the process wait again after `interrupt`. */
  resume(): void {
    this.interruption = undefined;
  }

  /** Waits for something outside the process. Rejects with ProcessKilled as soon as the process ends. */
  block<T>(outside: Promise<T>, onCancel?: () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const cancel = () => {
        onCancel?.();
        reject((this.exitCode === undefined ? this.interruption : undefined) ?? new ProcessKilled());
      };
      if (this.exitCode !== undefined || this.interruption !== undefined) {
        outside.catch(() => undefined); // the result is not needed
        return cancel();
      }
      const waiting = (this.waiting ??= new Set());
      waiting.add(cancel);
      outside.then(
        (value) => {
          waiting.delete(cancel);
          resolve(value);
        },
        (error: unknown) => {
          waiting.delete(cancel);
          reject(error instanceof Error ? error : new Error(String(error)));
        },
      );
    });
  }

  sleep(delayMs: number): Promise<void> {
    if (delayMs > 0) this.throttle.noteWait();
    return this.delay(delayMs);
  }

  /** Interrupts a computation. It lasts longer if the group is throttled, and that time counts as processor time. */
  async pause(delayMs: number): Promise<void> {
    const { system, throttle } = this;
    throttle.beginPause();
    await this.delay(delayMs);
    const queued = throttle.endPause();
    if (queued === undefined) return;
    const startMs = system.nowMs();
    system.usage.addThrottled(1, startMs);
    try {
      await this.block(queued, () => throttle.wake());
    } finally {
      this.cpuMs += (system.nowMs() - startMs) * system.usage.coresPerThrottled;
      system.usage.addThrottled(-1, system.nowMs());
    }
  }

  private delay(delayMs: number): Promise<void> {
    const woken = createDeferred<void>();
    const timer = this.system.clock.schedule(delayMs, woken.resolve);
    return this.block(woken.promise, () => timer.dispose());
  }

  /**
   * Counts work. Returns a promise if the container has to pause. Work is counted and not only timed (`giveWay`),
   * because in a simulated world no time passes while a program computes.
   */
  step(bytes = 0): Promise<void> | undefined {
    if (this.exitCode !== undefined) throw new ProcessKilled();
    const pauseMs = this.system.takeStep(this, bytes);
    return pauseMs > 0 ? this.pause(pauseMs) : undefined;
  }

  /** Counts work that has a fixed price, and lets its time pass. Very short times are not worth a timer. */
  compute(cpuMs: number): Promise<void> | undefined {
    this.cpuMs += cpuMs;
    const takesMs = this.system.usage.charge(cpuMs, this.system.nowMs());
    return takesMs >= slicePauseMs ? this.sleep(takesMs) : undefined;
  }

  /** Says what this process uses from now on. */
  use(use: SteadyUse): void {
    if (this.exitCode !== undefined) return;
    this.throttle.reset(); // its work is not done in the lab's process
    this.system.usage.setSteady(this.pid, use, this.system.nowMs());
    this.system.host.onGrowth?.();
  }

  // --- descriptors

  file(descriptor: number): OpenFile | undefined {
    return this.files[descriptor];
  }

  /** The numbers of the open descriptors. */
  get descriptors(): readonly number[] {
    return this.files.flatMap((file, descriptor) => (file === undefined ? [] : descriptor));
  }

  /** Puts a file at a descriptor and closes the old one. The process now owns this reference to the file. */
  setFile(descriptor: number, file: OpenFile | undefined): void {
    if (this.exitCode !== undefined) {
      file?.release();
      return;
    }
    this.files[descriptor]?.release();
    this.files[descriptor] = file;
  }

  /** The descriptors for a child process. It shares the files, which count one more reference each. */
  inheritFiles(): (OpenFile | undefined)[] {
    return this.files.map((file) => file?.retain());
  }

  /** Reads the next bytes of a descriptor. Returns undefined at its end. */
  async read(descriptor = 0): Promise<Uint8Array | undefined> {
    await this.step();
    const file = this.files[descriptor];
    if (file === undefined) throw new FileError('EBADF');
    const pending = file.read();
    const chunk = await this.block(pending.chunk, () => {
      pending.cancel();
      pending.chunk.catch(() => undefined); // cancelled here
    });
    if (chunk !== undefined) await this.step(chunk.length);
    return chunk;
  }

  /** Writes all data. If the reader has closed, the process ends by SIGPIPE. */
  async write(descriptor: number, data: Uint8Array | string): Promise<void> {
    const chunk = typeof data === 'string' ? encodeOutput(data) : data;
    const pause = this.step(chunk.length);
    if (pause !== undefined) await pause;
    if (chunk.length === 0) return;
    const file = this.files[descriptor];
    if (file === undefined) throw new FileError('EBADF');
    this.system.spec.outputObserver?.onWrite(this, descriptor, chunk);
    try {
      const room = file.write(chunk);
      if (room !== undefined) await this.block(room);
    } catch (error) {
      if (!(error instanceof StreamClosedError)) throw error;
      this.signal('PIPE');
      if (this.exitCode !== undefined) throw new ProcessKilled();
      throw new BrokenPipeError();
    }
  }

  /** Writes without waiting. Data that can't be written is lost. */
  post(descriptor: number, data: Uint8Array | string): void {
    this.write(descriptor, data).catch(() => undefined);
  }

  /** Writes text to standard output. */
  print(text: string): Promise<void> {
    return this.write(1, text);
  }

  /** Writes a message as a line to standard error. Returns exitCode, for `return process.complain(…)`. */
  async complain(message: string, exitCode = 1): Promise<number> {
    const translated = this.files[2]?.terminal && this.system.spec.translateHint?.(message);
    await this.write(2, `${translated ?? message}\n`);
    return exitCode;
  }

  /** Reads a descriptor to its end. Throws MemoryLimitError if there is more than bytesMax. */
  async readAll(descriptor = 0, bytesMax = readAllBytesMax): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    let size = 0;
    for (let chunk = await this.read(descriptor); chunk !== undefined; chunk = await this.read(descriptor)) {
      size += chunk.length;
      if (size > bytesMax) throw new MemoryLimitError(bytesMax);
      chunks.push(chunk);
    }
    return concatBytes(chunks);
  }

  async readAllText(descriptor = 0): Promise<string> {
    return decodeText(await this.readAll(descriptor));
  }

  // --- files

  /** Makes a path absolute, starting from the working folder. */
  path(path: string): string {
    if (path.startsWith('/') || path === '') return path;
    const start = this.system.startOf(this.workingFolder);
    return start === this.workingFolder ? resolveFrom(start, path) : `${start}/${path}`;
  }

  variable(name: string): string | undefined {
    const value = this.environment.get(name);
    this.system.spec.observer?.onVariable(name, value !== undefined);
    return value;
  }

  private fail(error: unknown): void {
    if (error instanceof ProcessKilled) this.finish(137);
    else if (error instanceof BrokenPipeError) this.finish(1);
    else if (error instanceof MemoryLimitError && this.system.spec.profile.limits === 'cgroup') {
      this.system.noteOutOfMemory(this);
      this.finish(137);
    } else {
      const text = messageOf(error);
      const name = this.args[0] ?? 'process';
      try {
        void Promise.resolve(this.files[2]?.write(encodeText(`${name}: ${text}\n`))).catch(() => undefined);
      } catch {
        // standard error is closed, so the error can't be shown
      }
      this.finish(error instanceof MemoryLimitError ? 137 : 1);
    }
  }
}

/** How many bytes one program may hold at once (a sorted file, a command substitution). */
export const readAllBytesMax = 32 * 1024 * 1024;

/** A program needs more memory than it may have. Its process ends as if the out-of-memory killer had ended it. */
export class MemoryLimitError extends Error {
  constructor(bytesMax: number) {
    super(`out of memory: a program may hold ${bytesMax / 1024 ** 2} MiB`);
    this.name = 'MemoryLimitError';
  }
}

/** EPIPE, for a process that ignores SIGPIPE. */
class BrokenPipeError extends Error {
  constructor() {
    super('Broken pipe');
    this.name = 'BrokenPipeError';
  }
}

function resolveFrom(folder: string, path: string): string {
  // only the file system can resolve `..`, because it knows the links
  if (path.includes('..')) return `${folder === '/' ? '' : folder}/${path}`;
  const resolved = resolvePath(folder, path);
  // `name/` and `name/.` must be folders
  return resolved === folder ? resolved : resolved + (/\/\.?$/.exec(path)?.[0] ?? '');
}
