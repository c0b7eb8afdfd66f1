export { callOf } from './call-of.ts';
export { cacheFolder } from './cache-folder.ts';
export { createOutputDecoder } from './console-output.ts';
export { computerUmask, openDirectFolder } from './direct-folder.ts';
export { findOnPath } from './find-on-path.ts';
export { type InputPipe, openInputPipe } from './input-pipe.ts';
export { processGroups } from './process-groups.ts';
import { linux } from './linux.ts';
import { macos } from './macos.ts';
import type { System } from './operating-system.ts';
import { windows } from './windows.ts';

/** The machine's system, as Node.js names it. Use it to show it, or to pass it to pure code. */
export const { platform } = process;

/** The driver for the system of this machine. */
export const system: System =
  platform === 'win32' ? windows : platform === 'linux' || platform === 'android' ? linux : macos;

export { isBusyError, retryWhileBusy, retryWhileBusySync } from './busy-files.ts';
export { cp, removeFileSync, removeSync, renameSync, rm, rmdir } from './retrying-fs.ts';
