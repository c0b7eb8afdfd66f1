import type nodePath from 'node:path';
import { pathToFileURL } from 'node:url';

/** What stack traces show in place of the preload's path. */
export const ownCodeName = 'node:drydock';

/** The marks around the code that module-paths.ts puts before the first line of a module. */
export const preludeStart = '/*<drydock*/';
export const preludeEnd = '/*drydock>*/';

/**
 * Converts a program's path to an absolute path of the container. Modules are loaded from codeFolder on the machine, so
 * Node.js's own paths begin with it: this folder stands for the root. On Windows, Node.js's own code may give \data\a, which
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

/** Returns a function that removes the machine's folder of modules, and the path of our own code, from a text. */
export function withoutHostPaths(codeFolder: string, entryPath: string): (text: string) => string {
  const replacements = [
    [entryPath, ownCodeName],
    [pathToFileURL(codeFolder).href, 'file://'],
    [withSlashes(codeFolder), ''],
  ] as const;
  return (text) => {
    const replaced = replacements.reduce((result, [from, to]) => result.split(from).join(to), text);
    // Only a path of Windows is left: as it is, or as console.log shows it in an object.
    return withoutFolder(withoutFolder(replaced, codeFolder), codeFolder.replace(/\\/g, '\\\\'));
  };
}

function withoutFolder(text: string, folder: string): string {
  const [before = '', ...rests] = text.split(folder);
  return (
    before + rests.map((rest) => rest.replace(/^[^\s'":]*[^\s'":\\]/, (file) => file.replace(/\\+/g, '/'))).join('')
  );
}
