import { spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { messageOf } from '../../../base/index.ts';
import type { ShellEvent, ShellRequest } from '../../../formats/messages/index.ts';
import { parseShellEvent } from './parse-shell-event.ts';

/** A process that has lost its channel ends its programs and then itself. After this time it is killed. */
const stopMsMax = 3000;
/** Of what a process writes to stderr, so many of the last characters are kept. */
const errorsLengthMax = 4096;

/** How the process of a lab terminal has ended. */
export interface ShellEnd {
  /** Undefined: a signal has ended it, or it did not start. */
  readonly exitCode: number | undefined;
  /** The exit code, the signal or the error, as a short text. */
  readonly reason: string;
  /** The end of its stderr. The shell's own output never goes there. */
  readonly errors: string;
}

/** How to start the process of a lab terminal, and who listens to it. */
export interface ShellProcessOptions {
  readonly cliPath: string;
  readonly environment: NodeJS.ProcessEnv;
  onEvent(event: ShellEvent): void;
  /** Gets the reason why a message was ignored. */
  onBadMessage(reason: string): void;
  onEnd(end: ShellEnd): void;
}

/** The process of one lab terminal. */
export interface ShellProcess {
  /** Does nothing if the process has ended. The first request must be `start`, or `warmUp` and then `start`. */
  send(request: ShellRequest): void;
  /** Ends the process and its programs. No listener is called after this. Resolves when the process is gone. */
  stop(): Promise<void>;
}

/** Starts `drydock shell --window`. Never throws: a failure to start is told to `onEnd`. */
export function startShellProcess(options: ShellProcessOptions): ShellProcess {
  const child = spawn(process.execPath, [options.cliPath, 'shell', '--window'], {
    cwd: tmpdir(), // Windows can't delete a process's working folder
    env: options.environment,
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    windowsHide: true,
  });
  let isStopped = false;
  let errors = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-errorsLengthMax);
  });
  child.on('message', (message) => {
    const event = isStopped ? undefined : parseOrReport(message, options);
    if (event !== undefined) options.onEvent(event);
  });
  // Not `close`: a program that the shell has started may keep stderr open.
  const disconnected = new Promise((resolve) => child.once('disconnect', resolve));
  const ended = new Promise<Omit<ShellEnd, 'errors'>>((resolve) => {
    child.on('error', (error) => resolve({ exitCode: undefined, reason: error.message }));
    child.once('exit', (code, signal) => {
      void disconnected.then(() => resolve({ exitCode: code ?? undefined, reason: signal ?? `code ${code}` }));
    });
  });
  void ended.then((end) => isStopped || options.onEnd({ ...end, errors }));
  const send = (request: ShellRequest): void => {
    if (child.connected) child.send(request, () => undefined); // onEnd tells of a process that is gone
  };
  return {
    send,
    async stop() {
      isStopped = true;
      send({ type: 'stop' });
      const killer = setTimeout(() => child.kill('SIGKILL'), stopMsMax);
      await ended;
      clearTimeout(killer);
    },
  };
}

function parseOrReport(message: unknown, { onBadMessage }: ShellProcessOptions): ShellEvent | undefined {
  try {
    return parseShellEvent(message);
  } catch (error) {
    onBadMessage(messageOf(error));
    return undefined;
  }
}
