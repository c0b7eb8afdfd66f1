import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { messageOf } from '../src/base/index.ts';
import { callOf } from '../src/platform/real/systems/index.ts';

/** How often waitFor prints that it is still waiting. */
const reminderMs = 10_000;

/** Starts a command from the PATH. The command may be a script. */
export function spawnCommand(command: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  const call = callOf(command, args);
  return spawn(call.command, call.args, { ...options, shell: call.shell });
}

/** Resolves when a program ends with exit code 0. Throws if it fails. */
export function ended(child: ChildProcess, what: string): Promise<void> {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => (code === 0 ? resolve() : reject(new Error(`${what} failed`))));
  });
}

/** Waits for work, and prints what it waits for. Repeats this from time to time. */
export async function waitFor<T>(what: string, work: Promise<T>, log: (line: string) => void): Promise<T> {
  log(`${what} …`);
  const startedMs = performance.now();
  const reminder = setInterval(
    () => log(`${what} … ${Math.round((performance.now() - startedMs) / 1000)} s`),
    reminderMs,
  );
  try {
    return await work;
  } finally {
    clearInterval(reminder);
  }
}

/** Ends a script with an error's message and no stack trace. */
export function exitWithError(error: unknown): never {
  console.error(messageOf(error));
  process.exit(1);
}

/**
 * Kills the process group of a detached child if this process ends first. Unlike a handler of `exit`, it also works
 * after SIGKILL, with which an interrupted vitest ends its workers.
 */
export function guardProcessGroup(child: ChildProcess): void {
  if (process.platform === 'win32' || child.pid === undefined) return;
  // read returns when the system closes our end of the pipe.
  const guard = spawn('/bin/sh', ['-c', `read line; kill -s KILL -- -${child.pid}`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  child.once('exit', () => guard.kill());
}
