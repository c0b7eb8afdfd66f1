/** Makes `child_process` start the container's programs. The machine starts nothing. */
import childProcess, { type ChildProcess, type SpawnSyncOptions, type StdioOptions } from 'node:child_process';
import os from 'node:os';
import { type SpawnRequest, callBytesMax } from '../call-frames.ts';
import { pipeVariable } from '../node-messages.ts';
import { ask, hold } from './channel.ts';
import { exchangeMessages, formatVariable } from './forked.ts';
import { call, fileError } from './fs/call-runtime.ts';
import { bytesOf } from './fs/fs-values.ts';
import { Pipe } from './pipe.ts';
import { inContainer, place } from './place.ts';
import { withSlashes } from './container-path.ts';

/** What Node.js has made of the arguments of spawn(), exec() and fork(). */
interface Options {
  readonly file: string;
  readonly args: readonly string[];
  readonly envPairs: readonly string[];
  readonly cwd?: string | URL | undefined;
  readonly stdio?: StdioOptions | undefined;
  readonly detached?: boolean;
  readonly serialization?: string;
}

/** Parts of a ChildProcess that Node.js does not document. */
interface Hidden {
  readonly _handle: { onexit(code: number, signal?: string | null): void };
  _closesNeeded: number;
  _closesGot: number;
}

/** Replaces the lowest function that starts a program, and the three that don't use it. */
export function patchChildren(): void {
  Object.assign(childProcess.ChildProcess.prototype, { spawn });
  Object.assign(childProcess, {
    spawnSync,
    execFileSync: outputOf,
    execSync: (command: string, options?: SpawnSyncOptions) =>
      outputOf(command, { ...options, shell: options?.shell ?? true }),
  });
}

/** Sends a signal to another process of the container. Returns libuv's error number, or 0. */
export function signalOther(pid: number, signal: number): number {
  const [name = ''] = Object.entries(os.constants.signals).find(([, number]) => number === signal) ?? [];
  try {
    call('kill', pid, name);
    return 0;
  } catch (error) {
    return errnoOf(error);
  }
}

function spawn(this: ChildProcess & Hidden, options: Options): number {
  const handle = this._handle;
  const wanted = listOf(options.stdio);
  const forMessages = wanted.indexOf('ipc');
  const more = [`${pipeVariable}=${forMessages}`, `${formatVariable}=${options.serialization ?? 'json'}`];
  let descriptors = wanted.map((kind) => (kind === 'pipe' || kind === 'ipc' ? -1 : null)) as readonly (number | null)[];
  let errno = 0;
  try {
    const { pid, pipes } = start({ ...options, envPairs: [...options.envPairs, ...(forMessages < 0 ? [] : more)] });
    const waiting = ask(
      (id) => ({ type: 'wait', id, pid }),
      ({ exit }) => handle.onexit(exit?.code ?? 0, exit?.signal),
    );
    const kill = (signal: number) => signalOther(pid, signal);
    Object.assign(handle, { kill, ref: () => hold(waiting, true), unref: () => hold(waiting, false) });
    Object.assign(this, { pid });
    descriptors = pipes;
    process.nextTick(() => this.emit('spawn'));
  } catch (error) {
    errno = errnoOf(error);
    Object.assign(handle, { kill: () => 0 });
    process.nextTick(() => handle.onexit(errno));
  }
  const stdio = descriptors.map((descriptor, index) => {
    if (descriptor === null) return null;
    const pipe = new Pipe(descriptor, { readable: index !== 0, writable: index !== 1 && index !== 2 });
    if (index === 0) return pipe;
    this._closesNeeded++;
    pipe.on(
      'close',
      () => ++this._closesGot === this._closesNeeded && this.emit('close', this.exitCode, this.signalCode),
    );
    if (index !== forMessages) return pipe;
    exchangeMessages(this, pipe, options.serialization);
    return null;
  });
  const [stdin, stdout, stderr] = stdio;
  Object.assign(this, { spawnfile: options.file, spawnargs: options.args, stdio, stdin, stdout, stderr });
  return errno;
}

function start({ file, args, envPairs, cwd, stdio, detached }: Options) {
  // On Windows, Node.js has written the command for the machine's shell.
  const isForCmd = /(?:^|\\)cmd(?:\.exe)?$/i.test(file) && args[3] === '/c';
  const words = isForCmd ? ['/bin/sh', '-c', String(args[4]).slice(1, -1)] : [file, ...args.slice(1)];
  const request: SpawnRequest = {
    args: words.map(withoutCodeFolder),
    environment: envPairs.map(withoutCodeFolder),
    stdio: listOf(stdio).map((kind) => (kind === 'ipc' ? 'pipe' : kind)),
    isDetached: detached === true,
    printedBytes: process.stdout.bytesWritten + process.stderr.bytesWritten,
  };
  const bytes = Buffer.from(JSON.stringify(request));
  if (bytes.length > callBytesMax) throw fileError('E2BIG', 'spawn', file);
  return call('spawn', cwd || place.workingFolder, bytes);
}

/** A path that was made from `__dirname` begins with a folder of the machine, which the container does not have. */
function withoutCodeFolder(text: string): string {
  const [before = '', ...paths] = String(text)
    .split(withSlashes(place.codeFolder))
    .join(place.codeFolder)
    .split(place.codeFolder);
  return before + paths.map((rest) => inContainer(place.codeFolder + rest)).join('');
}

/** What each descriptor of the child is. A number is a descriptor of this program. */
function listOf(stdio: StdioOptions | undefined): readonly ('ipc' | SpawnRequest['stdio'][number])[] {
  const given: readonly unknown[] = Array.isArray(stdio) ? stdio : [stdio, stdio, stdio];
  return Array.from({ length: Math.max(3, given.length) }, (_, index) => {
    const kind = given[index] ?? (index < 3 ? 'pipe' : 'ignore');
    if (kind === 'inherit') return index;
    if (kind instanceof Pipe) return kind.descriptor;
    if (kind === 'ipc' || kind === 'ignore' || typeof kind === 'number') return kind;
    return (kind as { fd?: number }).fd ?? 'pipe';
  });
}

function spawnSync(file: string, ...rest: unknown[]) {
  const { args, options } = readArguments(rest);
  const { shell, env = process.env, encoding = 'buffer', killSignal = 'SIGTERM', maxBuffer = 1024 * 1024 } = options;
  const words = shell ? [shell === true ? '/bin/sh' : shell, '-c', [file, ...args].join(' ')] : [file, ...args];
  const [path = file, ...spawnargs] = words;
  const failed = (code: string) =>
    Object.assign(fileError(code, `spawnSync ${path}`, path), { message: `spawnSync ${path} ${code}`, spawnargs });
  try {
    const input = bytesOf(options.input ?? '');
    if (input.length > callBytesMax) throw failed('E2BIG');
    const envPairs = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
    const { pid } = start({ file: path, args: words, envPairs, cwd: options.cwd, stdio: options.stdio });
    const limits = [Math.ceil(options.timeout ?? 0), Math.floor(Math.min(maxBuffer, 2 ** 31))] as const;
    const { exit, failure, ...got } = call('collect', pid, ...limits, String(killSignal), input);
    const output = got.output
      .map((text) => (text === null ? null : Buffer.from(text, 'base64')))
      .map((bytes) => (bytes === null || encoding === 'buffer' || !encoding ? bytes : bytes.toString(encoding)));
    const error = failure === undefined ? undefined : failed(failure);
    return {
      ...(error && { error }),
      status: exit.code,
      signal: exit.signal,
      output,
      pid,
      stdout: output[1],
      stderr: output[2],
    };
  } catch (cause) {
    const error = failed(String((cause as NodeJS.ErrnoException).code));
    return { error, status: null, signal: null, output: null, pid: 0, stdout: null, stderr: null };
  }
}

/** execFileSync: returns the output, and throws if the program fails. */
function outputOf(file: string, ...rest: unknown[]) {
  const { args, options } = readArguments(rest);
  const { error, ...result } = spawnSync(file, args, options);
  if (options.stdio === undefined && result.stderr) process.stderr.write(result.stderr);
  if (error === undefined && result.status === 0) return result.stdout;
  const said = result.stderr?.length ? `\n${result.stderr}` : '';
  throw Object.assign(error ?? new Error(`Command failed: ${[file, ...args].join(' ')}${said}`), result);
}

function readArguments([first, second]: readonly unknown[]): { args: readonly string[]; options: SpawnSyncOptions } {
  return Array.isArray(first) ? { args: first, options: second ?? {} } : { args: [], options: first ?? second ?? {} };
}

const errnoOf = (error: unknown) => (error as NodeJS.ErrnoException).errno ?? -1;
