import type { PlatformPath } from 'node:path';

/**
 * Converts a program's path to an absolute path of the container. Modules are loaded from codeFolder on the machine, so
 * `__dirname` begins with it: this folder stands for the root. On Windows, path.join('/data', 'a') gives \data\a, which
 * means the same as /data/a, and a drive means nothing.
 */
export function toContainerPath(
  path: Pick<PlatformPath, 'sep'>,
  codeFolder: string,
  workingFolder: string,
  value: string,
): string {
  const plain = (text: string) =>
    path.sep === '/' ? text : text.replace(/\\/g, '/').replace(/^(?:\/\/\?\/|\/)?[a-z]:(?=\/)/i, '');
  const [given, root] = [plain(value), plain(codeFolder)];
  if (`${given}/`.startsWith(`${root}/`)) return given.slice(root.length) || '/';
  return given.startsWith('/') ? given : `${workingFolder === '/' ? '' : workingFolder}/${given}`;
}
