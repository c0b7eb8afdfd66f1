import { FileError, type FileSystemNode } from '../files/inodes.ts';
import type { Process } from '../process/process.ts';
import { programName } from './parse-options.ts';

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
      if (!(error instanceof FileError)) throw error;
      status = await process.complain(`${programName(process)}: ${wording(path)}: ${error.message}`);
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

/** The type and the rights of a node, such as `drwxr-xr-x`. */
export function modeText(node: FileSystemNode): string {
  const mode = node.kind === 'device' ? 0o666 : modeOf(node);
  const type = { file: '-', folder: 'd', link: 'l', device: 'c' }[node.kind];
  const letters = [...'rwxrwxrwx'].map((letter, index) => ((mode >> (8 - index)) & 1 ? letter : '-'));
  const special = (bit: number, at: number, letter: string) => {
    if ((mode & bit) !== 0) letters[at] = letters[at] === 'x' ? letter : letter.toUpperCase();
  };
  special(0o4000, 2, 's');
  special(0o2000, 5, 's');
  special(0o1000, 8, 't');
  return type + letters.join('');
}
