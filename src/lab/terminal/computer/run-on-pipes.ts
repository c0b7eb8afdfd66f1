import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { constants } from 'node:os';
import type { Readable, Writable } from 'node:stream';
import { codeOf, desktopOnlyCode, desktopOnlyText, messageOf } from '../../../base/index.ts';
import type { PendingRead, Process } from '../../../linux/kernel/index.ts';
import { toByteReader, toByteWriter } from '../../../platform/real/index.ts';
import {
  callOf,
  createOutputDecoder,
  type InputPipe,
  openInputPipe,
  processGroups,
} from '../../../platform/real/systems/index.ts';

/** How many programs of the computer one terminal may run at a time. */
const programsMax = 64;
/** After a program has ended, a daemon that it has started may still have its pipes. So much silence ends the wait. */
const silenceMs = 200;

/** A program of the computer. All paths are the computer's own. */
export interface ComputerCall {
  readonly command: string;
  readonly args: readonly string[];
  readonly folder: string;
  readonly variables: NodeJS.ProcessEnv;
}

type Child = ChildProcessByStdio<Writable | null, Readable, Readable>;

const running = new Set<Child>();
process.on('exit', () => {
  for (const child of running) processGroups.signal(child, 'SIGKILL');
});

/** Lets a process of the terminal stand for a program of the computer: its streams, its signals and its exit code. */
export async function runOnPipes(own: Process, call: ComputerCall): Promise<number> {
  const input = own.file(0)?.retain();
  // Without a pipe of our own, the program still runs, but the input that it leaves is lost.
  const pipe = await openInputPipe().catch(() => undefined);
  let isInterrupted = false;
  try {
    return own.exitCode ?? (await runWithInput(own, call, pipe, () => (isInterrupted = true)));
  } finally {
    const rest = await pipe?.takeRest().catch(() => undefined);
    const isDiscarded = isInterrupted && input?.terminal !== undefined; // Ctrl-C throws away what was typed
    if (rest !== undefined && rest.length > 0 && !isDiscarded) input?.unread(rest);
    input?.release();
  }
}

async function runWithInput(
  own: Process,
  call: ComputerCall,
  pipe: InputPipe | undefined,
  onSignal: () => void,
): Promise<number> {
  if (running.size >= programsMax) return own.complain(`${own.args[0]}: ${programsMax} programs are running`, 126);
  const child = start(call, pipe);
  if (codeOf(child) === desktopOnlyCode) return own.complain(desktopOnlyText(own.args.slice(0, 2).join(' ')), 126);
  if (child instanceof Error) return own.complain(`${own.args[0]}: ${child.message}`, 126);
  running.add(child);
  const ended = new Promise<number | Error>((resolve) => {
    child.once('exit', (code, signal) => resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])));
    child.on('error', resolve);
  }).finally(() => running.delete(child));
  own.onExit(() => {
    if (running.has(child)) processGroups.signal(child, 'SIGKILL');
    for (const stream of [child.stdin, child.stdout, child.stderr]) stream?.destroy();
  });
  for (const signal of ['INT', 'TERM', 'HUP'] as const)
    own.handle(signal, () => {
      onSignal();
      own.handle(signal, undefined); // a second Ctrl-C kills it
      if (!processGroups.signal(child, `SIG${signal}`)) own.signal(signal);
    });
  const stopInput = passInput(own, pipe?.writer ?? child.stdin);
  const outputs = ([1, 2] as const).map((descriptor) => passOutput(own, child, descriptor, ended));
  const [end] = await own.block(Promise.all([ended, ...outputs])).finally(stopInput);
  if (typeof end === 'number') return end > 255 ? 1 : end; // of Windows' large codes, the last byte may be 0
  return own.complain(`${own.args[0]}: ${end.message}`, codeOf(end) === 'ENOENT' ? 127 : 126);
}

function start({ command, args, folder, variables }: ComputerCall, pipe: InputPipe | undefined): Child | Error {
  try {
    const call = callOf(command, args);
    const options = {
      cwd: folder,
      env: variables,
      shell: call.shell,
      windowsHide: true,
      ...processGroups.spawnOptions,
    };
    return spawn(call.command, call.args, { ...options, stdio: [pipe?.programEnd ?? 'pipe', 'pipe', 'pipe'] }) as Child;
  } catch (error) {
    return error instanceof Error ? error : new Error(messageOf(error));
  }
}

/** Copies the input of the process into the program's pipe, until the returned function is called. */
function passInput(own: Process, stream: Writable | null): () => void {
  // Lines that were typed ahead are for the shell.
  const file = own.file(0)?.terminal?.hasInput === true ? undefined : own.file(0);
  const writer = stream && toByteWriter(stream);
  let pending: PendingRead | undefined;
  let isStopped = false;
  const copy = async () => {
    while (!isStopped) {
      pending = file?.read();
      const chunk = await pending?.chunk;
      if (chunk === undefined) return;
      if (isStopped) return file?.unread(chunk);
      await writer?.write(chunk);
      await own.step(chunk.length);
    }
  };
  void copy()
    .catch(() => undefined) // the process was killed, or the pipe is closed
    .then(() => writer?.end());
  return () => {
    isStopped = true;
    pending?.cancel();
  };
}

async function passOutput(own: Process, child: Child, descriptor: 1 | 2, ended: Promise<unknown>): Promise<void> {
  const stream = descriptor === 1 ? child.stdout : child.stderr;
  const reader = toByteReader(stream);
  // Files and pipes get the bytes as they are, because they may be no text.
  const decode = own.file(descriptor)?.terminal === undefined ? undefined : createOutputDecoder();
  let isReading = true;
  let chunkCount = 0;
  void ended.then(async () => {
    while (!stream.destroyed) {
      const count = chunkCount;
      await own.system.clock.sleep(silenceMs);
      if (isReading && count === chunkCount) reader.cancel();
    }
  });
  while (true) {
    const chunk = await reader.read().catch(() => undefined); // a program that could not start has broken pipes
    isReading = false;
    const output = decode === undefined ? chunk : await decode(chunk);
    if (output !== undefined && output.length > 0) await own.write(descriptor, output);
    if (chunk === undefined) return;
    [isReading, chunkCount] = [true, chunkCount + 1];
  }
}
