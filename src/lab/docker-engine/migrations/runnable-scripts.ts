import { decodeText } from '../../../base/index.ts';
import type { DirectFolder, MachineFolder } from '../../../platform/index.ts';

/**
 * Shows `x` for each script of a bind mount. Earlier releases let every file there run, and kept a container's
 * `chmod +x` from the computer. So a container that they have created may start with a script that lacks it.
 */
export function withRunnableScripts(given: MachineFolder): MachineFolder {
  if (!given.isPosix) return given;
  const { folder } = given;
  // A caller asks for one file several times in a row.
  let last = { version: '', isScript: false };
  const stat: DirectFolder['stat'] = (path) => {
    const entry = folder.stat(path);
    if (entry?.kind !== 'file' || (entry.mode & 0o111) !== 0) return entry;
    if (entry.version !== last.version) last = { version: entry.version, isScript: isScript(folder, path) };
    return last.isScript ? { ...entry, mode: entry.mode | 0o111 } : entry;
  };
  const rename: DirectFolder['rename'] = (from, to) => folder.rename(from, to, folder);
  return { ...given, folder: { ...folder, stat, rename } };
}

/** A shell also runs a script that lacks `#!`. */
function isScript(folder: DirectFolder, path: string): boolean {
  if (path.endsWith('.sh')) return true;
  try {
    const file = folder.open(path, 'read');
    try {
      return decodeText(file.read(0, 2)) === '#!';
    } finally {
      file.close();
    }
  } catch {
    return false; // the user may not read it
  }
}
