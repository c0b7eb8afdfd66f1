import type { ChildProcess } from 'node:child_process';
import path from 'node:path';

/** Starts a program so that it can be stopped together with its children. */
export interface ProcessGroups {
  readonly spawnOptions: { readonly detached: boolean };
  /** Returns false if the system has no such signal, and has killed the processes instead. */
  signal(child: ChildProcess, signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP' | 'SIGKILL'): boolean;
}

const posix: ProcessGroups = {
  spawnOptions: { detached: true },
  signal({ pid }, signal) {
    try {
      if (pid !== undefined) process.kill(-pid, signal);
    } catch {
      // all have ended
    }
    return true;
  },
};

const windows: ProcessGroups = {
  spawnOptions: { detached: false }, // otherwise it would get a console window
  signal(child) {
    const taskkill = path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe');
    const { spawnSync } = process.getBuiltinModule('node:child_process'); // every tool loads this file
    if (child.pid !== undefined) spawnSync(taskkill, ['/pid', String(child.pid), '/t', '/f'], { windowsHide: true });
    child.kill();
    return false;
  },
};

/** The way of this computer. */
export const processGroups: ProcessGroups = process.platform === 'win32' ? windows : posix;
