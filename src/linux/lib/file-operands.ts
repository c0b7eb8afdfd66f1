import { FileError, type FileSystemNode } from '../kernel/files/inodes.ts';
import type { Process } from '../kernel/process/process.ts';
import { programName } from './error-messages.ts';

/** Something failed for one file. The message is complete, except for the program's name. */
export class OperandError extends Error {}

/** Turns a FileError of the work into an OperandError that begins with `action`, such as "cannot stat 'a'". */
export function attempt<T>(action: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof FileError ? new OperandError(`${action}: ${error.message}`) : error;
  }
}

/** Reports an OperandError, or a FileError after `action`, and resolves with 1. Throws other errors again. */
export function reportFailure(process: Process, action: string, error: unknown): Promise<number> {
  if (!(error instanceof FileError) && !(error instanceof OperandError)) throw error;
  return process.complain(
    `${programName(process)}: ${error instanceof FileError ? `${action}: ` : ''}${error.message}`,
  );
}

/** Calls a function for each operand. Reports a FileError and continues. The function may also return an exit code. */
export async function forEachOperand(
  process: Process,
  operands: readonly string[],
  run: (path: string) => Promise<number | void> | number | void,
  wording: (path: string) => string = (path) => path,
): Promise<number> {
  let status = 0;
  if (operands.length === 0) return process.complain(`${programName(process)}: missing operand`);
  for (const path of operands) {
    const pause = process.step();
    if (pause !== undefined) await pause;
    try {
      status = (await run(path)) || status;
    } catch (error) {
      status = await reportFailure(process, wording(path), error);
    }
  }
  return status;
}

/** The size that ls shows, in bytes. */
export function sizeOf(node: FileSystemNode): number {
  if (node.kind === 'file') return node.generate === undefined ? node.lengthBytes : 0;
  if (node.kind === 'link') return node.target.length;
  return node.kind === 'folder' ? 4096 : 0;
}

/** The permission bits that stat and tar show. */
export function modeOf(node: FileSystemNode): number {
  return node.kind === 'file' || node.kind === 'folder' ? node.mode & 0o7777 : 0o777;
}

/** When a node was last changed, in ms. */
export function modifiedAt(node: FileSystemNode): number {
  return node.kind === 'device' ? 0 : node.modifiedAtMs;
}

/** The type of a node as `find -type` names it. */
export function typeLetter(node: FileSystemNode): string {
  return node.kind === 'device' ? (node.type ?? 'c') : { file: 'f', folder: 'd', link: 'l' }[node.kind];
}

/** The type and the rights of a node, such as `drwxr-xr-x`. */
export function modeText(node: FileSystemNode): string {
  const mode = node.kind === 'device' ? 0o666 : modeOf(node);
  const type = node.kind === 'file' ? '-' : typeLetter(node);
  const letters = [...'rwxrwxrwx'].map((letter, index) => ((mode >> (8 - index)) & 1 ? letter : '-'));
  const special = (bit: number, at: number, letter: string) => {
    if ((mode & bit) !== 0) letters[at] = letters[at] === 'x' ? letter : letter.toUpperCase();
  };
  special(0o4000, 2, 's');
  special(0o2000, 5, 's');
  special(0o1000, 8, 't');
  return type + letters.join('');
}
