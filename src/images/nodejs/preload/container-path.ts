import type nodePath from 'node:path';

/**
 * Converts a program's path to an absolute path of the container. Modules are loaded from codeFolder on the machine, so
 * `__dirname` begins with it: this folder stands for the root. On Windows, Node.js's own code may give \data\a, which
 * means the same as /data/a, and a drive means nothing.
 */
export function toContainerPath(
  path: Pick<typeof nodePath, 'sep'>,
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

/** A path of the machine as a program sees it. C:\a becomes /C:/a, as in a file URL. Other paths stay as they are. */
export function withSlashes(file: string): string {
  return /^[a-z]:\\/i.test(file) ? `/${file.replace(/\\/g, '/')}` : file;
}
