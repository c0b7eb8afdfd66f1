import { lstatSync, statSync } from 'node:fs';
import path from 'node:path';

/** What Windows can start. A file without an ending, such as `npm` beside `npm.cmd`, is a script for another shell. */
const windowsEndings = ['.exe', '.cmd', '.bat'];

/** The path of a program on the computer's PATH. Relative folders don't count, so the working folder can't bring one. */
export function findOnPath(
  name: string,
  searchPath: string = process.env['PATH'] ?? '',
  platform: NodeJS.Platform = process.platform,
): string | undefined {
  if (/[\\/:\0]/.test(name)) return undefined;
  const isWindows = platform === 'win32';
  const hasEnding = windowsEndings.includes(path.extname(name).toLowerCase());
  const names = isWindows && !hasEnding ? windowsEndings.map((ending) => name + ending) : [name];
  return searchPath
    .split(isWindows ? ';' : ':')
    .map((folder) => folder.replace(/^"(.*)"$/, '$1')) // Windows allows quotes
    .filter((folder) => path.isAbsolute(folder))
    .flatMap((folder) => names.map((file) => path.join(folder, file)))
    .find((file) => isProgram(file, isWindows));
}

function isProgram(file: string, isWindows: boolean): boolean {
  try {
    const facts = statSync(file, { throwIfNoEntry: false });
    return facts?.isFile() === true && (isWindows || (facts.mode & 0o111) !== 0);
  } catch {
    return isWindows && isAppAlias(file);
  }
}

/** The Store's programs, such as winget, are links that Windows can start but stat can't follow. */
function isAppAlias(file: string): boolean {
  try {
    return !lstatSync(file).isDirectory();
  } catch {
    return false; // the folder can't be read
  }
}
