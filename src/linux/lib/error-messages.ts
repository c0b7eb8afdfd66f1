import { serverText, programDifferences } from '../../base/index.ts';
import type { NetworkError } from '../kernel/net/errors.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { reportDifference } from '../kernel/process/difference-warning.ts';
import type { Process } from '../kernel/process/process.ts';
import { packagesReplacing } from './applet-packages.ts';

/** The name that was used to call a program. */
export function programName(process: Pick<Process, 'args'>): string {
  return (process.args[0] ?? '').split('/').pop() ?? '';
}

/** True if the process' command is busybox's, whose flags and error messages are different. A package may replace it. */
export function hasBusybox(process: Process): boolean {
  const { system } = process;
  const folder = system.spec.imageRoot.entries.get('bin');
  if (folder?.kind !== 'folder' || folder.entries.get('busybox') === undefined) return false;
  return !packagesReplacing(programName(process)).some((name) => system.host.originalImage?.hasPackage(system, name));
}

/** The word with which busybox or coreutils begin a refusal. */
export const cannot = (process: Process): string => (hasBusybox(process) ? "can't" : 'cannot');

/** Reports an error of a file, in busybox's or coreutils' words, and resolves with 1. Throws other errors again. */
export async function complainAbout(process: Process, path: string, error: unknown): Promise<number> {
  if (!(error instanceof FileError)) throw error;
  let what = path;
  if (error.code === 'ENOSPC') what = 'write error';
  else if (hasBusybox(process)) what = error.code === 'EISDIR' ? 'read error' : `can't open '${path}'`;
  return process.complain(`${programName(process)}: ${what}: ${error.message}`);
}

const networkTexts: Partial<Record<NetworkError['code'], string>> = {
  ECONNREFUSED: 'Connection refused',
  EHOSTUNREACH: 'No route to host',
  ETIMEDOUT: 'Operation timed out',
  ECONNRESET: 'Connection reset by peer',
  EACCES: 'Permission denied',
  EADDRNOTAVAIL: 'Cannot assign requested address',
  EADDRINUSE: 'Address already in use',
};

/** The text of strerror for a network error. */
export const errorText = ({ code }: NetworkError): string => networkTexts[code] ?? 'Name does not resolve';

/** Says in the log that a flag of a container's main program is not applied. Refusing it would stop a pod that works. */
export function warnOfFlag(process: Process, flag: string): void {
  reportDifference(process, programDifferences.ignoredFlag(programName(process), flag));
}

/** Refuses a command line that would change kube-proxy's rules, and names what works. */
export function refuseChange(process: Process, works: string): Promise<number> {
  return process.complain(
    serverText('{0}: in this lab, only kube-proxy changes the rules. To read them: {1}', programName(process), works),
  );
}

/** Linux' number for the error of a failed bind. */
export const bindErrno = ({ code }: NetworkError): number => (code === 'EACCES' ? 13 : code === 'EADDRINUSE' ? 98 : 99);
