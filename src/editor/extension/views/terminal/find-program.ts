import { open } from 'node:fs/promises';
import path from 'node:path';
import { platform } from '../../../../platform/real/systems/index.ts';

/**
 * Finds the first program of a name, such as kubectl, on a PATH. Returns undefined if there is none.
 * Ignores scripts, because a script may use another cluster than it is told.
 */
export async function findProgram(
  name: string,
  searchPath: string,
  system: NodeJS.Platform = platform,
): Promise<string | undefined> {
  const windows = system === 'win32';
  const { delimiter, isAbsolute } = windows ? path.win32 : path.posix;
  for (const folder of searchPath.split(delimiter)) {
    const file = path.join(folder, windows ? `${name}.exe` : name);
    if (isAbsolute(folder) && (await isProgram(file, windows))) return file;
  }
  return undefined;
}

async function isProgram(file: string, windows: boolean): Promise<boolean> {
  try {
    const handle = await open(file);
    try {
      const { mode } = await handle.stat();
      const { buffer } = await handle.read(Buffer.alloc(2), 0, 2, 0);
      return buffer.toString('latin1') !== '#!' && (windows || (mode & 0o111) !== 0);
    } finally {
      await handle.close();
    }
  } catch {
    return false; // it is not in this folder
  }
}
