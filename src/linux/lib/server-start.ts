// The steps that servers and the entrypoints of their official images take before they listen.
import { programDifferences } from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { reportDifference } from '../kernel/process/difference-warning.ts';
import type { Process } from '../kernel/process/process.ts';
import { may, namedUser } from '../kernel/process/user.ts';
import { giveWay } from './cpu-and-memory.ts';
import { cannot, hasBusybox } from './error-messages.ts';

/** A server refuses to start. The message is what the original prints. */
export class StartFailure extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Prints a StartFailure, and resolves with its exit code. Throws other errors again. */
export function reportStartFailure(process: Process, error: unknown): Promise<number> {
  if (!(error instanceof StartFailure)) throw error;
  return process.complain(error.message, error.exitCode);
}

/** True if the image's docker-entrypoint.sh has started this server, which then does that script's work. */
export const isFromEntrypoint = (process: Process): boolean => process.variable('DRYDOCK_ENTRYPOINT') === '1';

/** The FileError that the work throws, if any. */
export function fileErrorOf(work: () => void): FileError | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error;
  }
}

/** Why the process can't create a file in a folder. Undefined if it can. */
export function writeErrorIn(process: Process, folder: string): FileError | undefined {
  return fileErrorOf(() => process.system.files.checkAccess(`${process.path(folder)}/`, 2));
}

/** Linux' number for an error of opening a file. */
export function errnoOf({ code }: FileError): number {
  const numbers: Readonly<Record<string, number>> = {
    ENOENT: 2,
    EACCES: 13,
    ENOTDIR: 20,
    EISDIR: 21,
    ENOSPC: 28,
    EROFS: 30,
  };
  return numbers[code] ?? 5;
}

/** `mkdir -p`. Throws StartFailure. */
export function requireFolder(process: Process, path: string): void {
  const error = fileErrorOf(() => process.system.files.makeFolders(process.path(path)));
  if (error) throw new StartFailure(`mkdir: ${cannot(process)} create directory '${path}': ${error.message}`);
}

/** The line of a failed chmod or chown. */
export function changeErrorText(process: Process, command: 'chmod' | 'chown', path: string, error: FileError): string {
  const what = `changing ${command === 'chmod' ? 'permissions' : 'ownership'} of '${path}'`;
  return `${command}: ${hasBusybox(process) ? path : what}: ${error.message}`;
}

/** True if the process is root, and may become another user. */
export function maySwitchUser({ system: { spec } }: Process): boolean {
  return may(spec.user, 'SETUID') && may(spec.user, 'SETGID');
}

/** If the process is root, gives the folders to a user with all they contain, and becomes that user. Throws StartFailure. */
export async function dropRoot(
  process: Process,
  name: string,
  folders: readonly string[],
  { ignoresChownErrors = false } = {},
): Promise<void> {
  const { files, spec } = process.system;
  if (spec.user.uid !== 0) return;
  const user = namedUser(files.rootVolume.root, name);
  const todo = [...folders].reverse();
  for (let shown = todo.pop(); shown !== undefined; shown = todo.pop()) {
    const path = process.path(shown);
    const error = fileErrorOf(() => {
      const node = files.find(path, false)?.node;
      if (node !== undefined && node.uid !== user.uid) files.changeOwner(path, user.uid, undefined, false);
      // Without DAC_OVERRIDE, root can't look into a private folder that the server's user has got.
      if (node?.kind !== 'folder' || fileErrorOf(() => files.checkAccess(path, 5))) return;
      for (const child of files.list(path)) todo.push(`${shown}/${child}`);
    });
    if (error && !ignoresChownErrors) throw new StartFailure(changeErrorText(process, 'chown', shown, error));
    await giveWay(process);
  }
  if (!maySwitchUser(process)) throw new StartFailure(`error: failed switching to "${name}": operation not permitted`);
  process.system = process.system.asUser(user);
}

/** Warns if the memory limit, which does not count for this server, is below a rough minimum of the original. */
export function warnOfMemoryLimit(process: Process, name: string, mebibytesMin: number): void {
  if ((process.system.spec.memoryLimitBytes ?? Infinity) >= mebibytesMin * 1024 ** 2) return;
  reportDifference(process, programDifferences.lowMemoryLimit(name, mebibytesMin));
}
