import type { Process } from './process.ts';
import type { System } from './system.ts';

/** What runs in place of a command of the real image: another file, or the lab's program of a name. */
export type OriginalCommand = { readonly movedTo: string } | { readonly program: string; readonly isGap?: boolean };

/** Facts about the real image behind a process, which the files of the lab's smaller image don't show. */
export interface OriginalImage {
  /** True if it has /usr/share/zoneinfo. */
  hasTimeZones(process: Process): boolean;
  /** True if it has no command at an absolute path where the container has a program of the lab. */
  lacksCommand(system: System, path: string): boolean;
  /** True if this package of the distribution was added to its base. */
  hasPackage(system: System, name: string): boolean;
  /** The command that it has at an absolute path where the container has no file. */
  findCommand(system: System, path: string): OriginalCommand | undefined;
  hasBashAsSh(process: Process): boolean;
  /** True if the real installer of this executable repairs Windows' line end in its `#!` line. */
  repairsShebang(realPath: string): boolean;
  /** Creates those of these files that the lab's image leaves out until they are needed. Paths may be relative. */
  provideFiles(process: Process, paths: readonly string[]): void;
}
