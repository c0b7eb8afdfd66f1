import fs from 'node:fs';
import path from 'node:path';
import { codeOf } from '../../base/index.ts';
import { realRandom } from './random.ts';
import { platform, removeFileSync, system } from './systems/index.ts';

/** Names of open descriptors and of Windows' devices. They may look like files, but must not be renamed over. */
const streamPath = /^\/dev\/(std(in|out|err)$|fd\/)|^\/proc\/|^\\\\\.\\|\\(nul|con)$/i;

/**
 * Creates or replaces a file of the user, given its absolute path. After a full disk or a kill, the old file is whole.
 * Where a rename is refused or would break a hard link, it writes in place, and only a kill can leave a mix.
 *
 * `content` ends like `> file`: it follows a link, needs a writable file, and uses `mode` only for a new one. `name`
 * ends like `mv new file`: it replaces a link or a read-only file, and sets `mode` if there is one.
 */
export async function writeUserFile(
  file: string,
  data: string | Uint8Array,
  mode?: number,
  replaces: 'content' | 'name' = 'content',
): Promise<void> {
  if (streamPath.test(file)) return fs.writeFileSync(file, data);
  const keepsFile = replaces === 'content';
  const found = (keepsFile ? fs.statSync : fs.lstatSync)(file, { throwIfNoEntry: false });
  const old = found?.isSymbolicLink() ? undefined : found;
  if (old?.isFile() === false) return fs.writeFileSync(file, data); // a device or a pipe; a folder throws
  if (keepsFile && old !== undefined) {
    fs.accessSync(file, fs.constants.W_OK);
    if (old.nlink > 1) return overwrite(file, data);
  }
  const target = keepsFile ? followLinks(file) : file;
  const exactMode = (keepsFile ? undefined : mode) ?? old?.mode;
  const temporary = path.join(path.dirname(target), `.drydock-${realRandom.uuid()}`);
  try {
    fs.writeFileSync(temporary, data, { flag: 'wx', mode: exactMode ?? mode ?? 0o666, flush: old !== undefined });
    if (keepsFile && old !== undefined) copyOwner(old, temporary);
    if (exactMode !== undefined) trySetMode(temporary, exactMode);
    await renameOver(temporary, target, old);
  } catch (error) {
    // The folder is read-only, the file is another user's or a mount point, or a program of Windows has it open.
    if (old === undefined || !['EACCES', 'EPERM', 'EBUSY', 'EROFS'].includes(codeOf(error))) throw error;
    overwrite(target, data);
  } finally {
    if (fs.existsSync(temporary)) removeFileSync(temporary);
  }
}

/** Creates a file of the user. Throws if it exists. After a full disk, there is no file. */
export function createUserFile(
  file: string,
  data: string | Uint8Array,
  options: { readonly mode?: number; readonly flush?: boolean } = {},
): void {
  try {
    fs.writeFileSync(file, data, { ...options, flag: 'wx' });
  } catch (error) {
    if (codeOf(error) !== 'EEXIST' && fs.existsSync(file)) removeFileSync(file);
    throw error;
  }
}

/** Windows refuses to rename over a read-only file. */
async function renameOver(temporary: string, target: string, old: fs.Stats | undefined): Promise<void> {
  if (platform !== 'win32' || old === undefined) return system.replaceFile(temporary, target);
  trySetMode(target, 0o666);
  try {
    await system.replaceFile(temporary, target);
  } catch (error) {
    trySetMode(target, old.mode);
    throw error;
  }
}

/** Unlike realpath, it follows a link whose target does not exist yet. The caller's stat has ruled out a cycle. */
function followLinks(file: string): string {
  if (fs.lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return file;
  return followLinks(path.resolve(fs.realpathSync(path.dirname(file)), fs.readlinkSync(file)));
}

function copyOwner({ uid, gid }: fs.Stats, file: string): void {
  const own = fs.statSync(file);
  if (own.uid !== uid || own.gid !== gid) fs.chownSync(file, uid, gid);
}

function trySetMode(file: string, mode: number): void {
  try {
    fs.chmodSync(file, mode & 0o777);
  } catch {
    // Some disks have no modes.
  }
}

/** Grows the file first, so that a full disk fails before an old byte has changed. */
function overwrite(file: string, data: string | Uint8Array): void {
  const bytes = typeof data === 'string' ? Buffer.from(data) : data;
  const { size } = fs.statSync(file);
  try {
    fs.appendFileSync(file, bytes.subarray(size));
  } catch (error) {
    fs.truncateSync(file, size);
    throw error;
  }
  fs.writeFileSync(file, bytes.subarray(0, size), { flag: 'r+' });
  fs.truncateSync(file, bytes.length);
}
