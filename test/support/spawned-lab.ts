import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { onFileFinished } from './clean-up.ts';
import { type Program, sharedCacheFolder } from './program.ts';
import { homeVariables, isWindows, tempVariables } from './portable.ts';

/** A cluster that runs as a program of its own. */
export interface LabProcess {
  readonly process: ChildProcess;
  readonly kubeconfig: string;
  readonly server: string;
  /** The line, parsed, by which it said that it is ready. */
  readonly readyLine: object;
  /** The exit code, once it has ended; null where a signal ended it. */
  readonly exited: Promise<number | null>;
  /** All that the program wrote to stderr so far. */
  log(): string;
  /** SIGTERM, or on Windows the end of the message channel; then the exit code (null where a signal ended it). */
  stop(): Promise<number | null>;
}

/**
 * Starts `drydock up` in a folder, and waits for the line that says it is ready. Rejects with its stderr if it ends before.
 * It stops with the test file at the latest. A script has to stop it. Without `--strict-init`, it has the quick end.
 */
export function spawnLab(
  program: Program,
  folder: string,
  args: readonly string[] = ['--memory'],
  environment: NodeJS.ProcessEnv = { DRYDOCK_DOWNLOADS: 'off', XDG_CACHE_HOME: sharedCacheFolder },
): Promise<LabProcess> {
  const kubeconfig = path.join(folder, 'kubeconfig');
  const quickEnd = program.isRelease || args.includes('--strict-init') ? [] : ['--no-strict-init'];
  const child = spawn(
    program.executable ?? process.execPath,
    [program.cliPath, 'up', '--kubeconfig', kubeconfig, ...quickEnd, ...args],
    {
      cwd: folder,
      // The last two are as in the extension.
      env: {
        ...environment,
        PATH: process.env['PATH'] ?? '',
        ...homeVariables(folder),
        ...tempVariables(folder),
        TZ: 'UTC',
        ELECTRON_RUN_AS_NODE: '1',
        MALLOC_MMAP_THRESHOLD_: String(128 * 1024),
      },
      stdio: ['ignore', 'pipe', 'pipe', ...(isWindows ? ['ipc' as const] : [])],
    },
  ) as ChildProcessByStdio<null, Readable, Readable>;
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  // After disconnect(), Node.js never emits the child's 'close'.
  const exited = Promise.all([once(child, 'exit'), once(child.stderr, 'close')]).then(() => child.exitCode);
  const stop = () => {
    if (child.connected) child.disconnect();
    else if (!isWindows) child.kill('SIGTERM');
    return exited;
  };
  onFileFinished(stop);
  return new Promise((resolve, reject) => {
    createInterface(child.stdout).once('line', (line) => {
      const readyLine = JSON.parse(line) as { readonly server: string };
      resolve({
        process: child,
        kubeconfig,
        server: readyLine.server,
        readyLine,
        exited,
        log: () => log,
        stop,
      });
    });
    void exited.then((code) => reject(new Error(`drydock up ended with ${code}: ${log}`)));
  });
}
