import { mkdtempSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { TestContext } from 'vitest';

/** Windows has no signals, modes or `#!`, and reads other variables. */
export const isWindows: boolean = process.platform === 'win32';

/** The variables that make a folder a program's home. Without USERPROFILE, it would use the real one on Windows. */
export const homeVariables = (folder: string): Record<string, string> => ({ HOME: folder, USERPROFILE: folder });

/** The variables that make a folder the one for temporary files. */
export const tempVariables = (folder: string): Record<string, string> => ({ TMPDIR: folder, TEMP: folder });

/** The rights that stat shows for a file that was made with this mode. Windows knows only if it can be written. */
export const shownMode = (mode: number): number => (!isWindows ? mode : (mode & 0o200) === 0 ? 0o444 : 0o666);

/** Skips the rest of a test where this user can't make symbolic links. Wine reports success, but makes none. */
export function skipWithoutLinks(skip: TestContext['skip']): void {
  if (!isWindows) return;
  const folder = mkdtempSync(path.join(tmpdir(), 'drydock-link-'));
  try {
    symlinkSync('target', path.join(folder, 'link'));
    readlinkSync(path.join(folder, 'link'));
  } catch {
    skip('Windows makes symbolic links only in Developer Mode or for an administrator');
  } finally {
    rmSync(folder, { recursive: true });
  }
}
