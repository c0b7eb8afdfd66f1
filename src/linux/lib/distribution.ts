import { decodeText } from '../../base/index.ts';
import { fileBytes, unlessFileError } from '../kernel/files/inodes.ts';
import type { Process } from '../kernel/process/process.ts';

/** The start of a file of the container, or undefined if it is no file. */
export function readSetting({ system }: Pick<Process, 'system'>, path: string): string | undefined {
  const node = unlessFileError(() => system.files.find(path))?.node;
  return node?.kind === 'file' ? decodeText(node.readAt?.(0, 4096) ?? fileBytes(node).subarray(0, 4096)) : undefined;
}

/** What /etc/os-release says. The release 3.21 is 321, 24.04 is 2404, and 12 is 1200. */
export function distributionOf(process: Pick<Process, 'system'>): { readonly id: string; readonly release: number } {
  const text = readSetting(process, '/etc/os-release') ?? '';
  const [, major = 0, minor = 0] = /^VERSION_ID="?(\d+)(?:\.(\d+))?/m.exec(text) ?? [];
  return { id: /^ID=(\w+)/m.exec(text)?.[1] ?? '', release: Number(major) * 100 + Number(minor) };
}
