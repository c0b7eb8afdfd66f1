import { type ChildProcess, spawn } from 'node:child_process';
import { symlink } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { dirname, relative } from 'node:path';
import type { System } from './operating-system.ts';

/**
 * Each line of its input replaces the list of processes. When the input ends, it kills them. An incomplete last line is
 * ignored. It also ignores the signals that a terminal sends to all its programs.
 */
const guardScript = `trap '' HUP INT TERM
while read -r line; do list=$line; done
[ -z "$list" ] || kill -9 $list`;

let guard: ChildProcess | undefined;

/** How Linux and macOS both run programs. */
export const posixProcesses: Pick<System, 'hasSignals' | 'socketPrefix' | 'link' | 'killWithThis'> = {
  hasSignals: true,
  socketPrefix: undefined,
  link: (target, path) => symlink(relative(dirname(path), target), path),

  /**
   * A shell waits for the end of its input, which the system closes when this process ends. It starts with the first
   * child.
   */
  killWithThis(processIds) {
    if (guard === undefined) {
      if (processIds.length === 0) return;
      const started = spawn('/bin/sh', ['-c', guardScript], {
        cwd: '/',
        env: {},
        detached: true,
        stdio: ['pipe', 'ignore', 'ignore'],
      });
      guard = started;
      const forget = () => {
        if (guard === started) guard = undefined;
      };
      started.once('exit', forget).once('error', forget).unref();
      started.stdin?.on('error', forget);
      (started.stdin as Socket).unref();
    }
    guard.stdin?.write(`${processIds.join(' ')}\n`);
  },
};
