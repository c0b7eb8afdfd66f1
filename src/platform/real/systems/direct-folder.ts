import fs from 'node:fs';
import path from 'node:path';
import { codeOf } from '../../../base/index.ts';
import type { DirectEntry, DirectFolder } from '../../direct-folder.ts';

/** On Windows these names are errors, devices, streams, ways out of the folder, or second spellings of another name. */
const unsafeOnWindows = /[\\:*?"<>|]|[. ]$|^(?:con|prn|aux|nul|conin\$|conout\$|com[\d¹²³]|lpt[\d¹²³]) *(?:\.|$)/i;
/** On Windows, an antivirus program or an indexer may have opened a file for a moment. */
const busy = { codes: ['EPERM', 'EACCES', 'EBUSY'], triesMax: 10, waitMs: 20 };

/**
 * Opens a folder of the computer. `additions` are files and folders elsewhere, by the names that they have in this
 * folder. They can be changed, but not removed or renamed.
 */
export function openDirectFolder(
  folder: string,
  additions: ReadonlyMap<string, string> = new Map(),
  platform: NodeJS.Platform = process.platform,
): DirectFolder {
  const isWindows = platform === 'win32';
  const partsOf = (file: string) => split(folder, additions, file, isWindows);
  const at = (file: string) => locate(partsOf(file));
  const own = (file: string) => (file === '' || additions.has(file) ? fail('EBUSY') : at(file));
  const notLink = (file: string) => {
    const found = at(file);
    return fs.lstatSync(found).isSymbolicLink() ? fail('ELOOP') : found;
  };
  const patiently = (work: () => void) => (isWindows ? retryWhileBusy(work) : work());
  return {
    stat(file) {
      try {
        // A caller asks for each part of a path in turn, and so has just seen that no link is on the way.
        const parts = partsOf(file);
        return entryAt(parts.length === 1 ? locate(parts) : path.join(...parts), isWindows);
      } catch (error) {
        if (['ENOENT', 'ENOTDIR', 'EINVAL'].includes(codeOf(error))) return undefined;
        throw error;
      }
    },
    list: (file) => [
      ...fs.readdirSync(notLink(file)),
      ...(file === '' ? [...additions].filter(([, source]) => fs.existsSync(source)).map(([name]) => name) : []),
    ],
    read: (file, position, bytesMax) => readPart(notLink(file), position, bytesMax),
    write: (file, position, bytes) =>
      withFile(notLink(file), 'r+', (descriptor) => {
        for (let done = 0; done < bytes.length; )
          done += fs.writeSync(descriptor, bytes, done, bytes.length - done, position + done);
      }),
    append: (file, bytes) => fs.appendFileSync(notLink(file), bytes),
    truncate: (file, lengthBytes) => fs.truncateSync(notLink(file), lengthBytes),
    createFile: (file, mode) => fs.closeSync(fs.openSync(at(file), 'wx', mode)),
    createFolder: (file, mode) => fs.mkdirSync(at(file), { mode }),
    createLink: (file, target) => fs.symlinkSync(target, at(file)),
    linkTarget: (file) => targetOf(at(file), at('')),
    remove: (file) =>
      patiently(() => (fs.lstatSync(own(file)).isDirectory() ? fs.rmdirSync(own(file)) : fs.unlinkSync(own(file)))),
    rename: (from, to) => patiently(() => fs.renameSync(own(from), own(to))),
    setMode: (file, mode) => fs.chmodSync(notLink(file), mode),
    setModified: (file, modifiedAtMs) => fs.utimesSync(notLink(file), modifiedAtMs / 1000, modifiedAtMs / 1000),
    computerPath: (file) => path.join(...partsOf(file)),
  };
}

/** The top folder or addition that a path belongs to, and the names below it. */
function split(
  folder: string,
  additions: ReadonlyMap<string, string>,
  file: string,
  isWindows: boolean,
): [string, ...string[]] {
  const names = file === '' ? [] : file.split('/');
  if (names.some((name) => /^\.{0,2}$|\0/.test(name) || (isWindows && unsafeOnWindows.test(name)))) fail('EINVAL');
  const addition = additions.get(names[0] ?? '');
  return addition === undefined ? [folder, ...names] : [addition, ...names.slice(1)];
}

/** The computer's path. A link may have taken the place of a folder on the way since the caller looked at it. */
function locate([top, ...names]: readonly [string, ...string[]]): string {
  const name = names.pop();
  if (name === undefined) return fs.existsSync(top) ? realPath(top) : top;
  const root = realPath(top);
  const parent = names.length === 0 ? root : realPath(path.join(root, ...names));
  return isInside(root, parent) ? path.join(parent, name) : fail('EACCES');
}

/** The native call fails on some virtual drives of Windows. */
function realPath(file: string): string {
  try {
    return fs.realpathSync.native(file);
  } catch {
    return fs.realpathSync(file);
  }
}

function isInside(folder: string, file: string): boolean {
  const relative = path.relative(folder, file);
  return relative !== '..' && !relative.startsWith(`..${path.sep}`) && !path.isAbsolute(relative);
}

function entryAt(file: string, isWindows: boolean): DirectEntry | undefined {
  const facts = fs.lstatSync(file, { bigint: true, throwIfNoEntry: false });
  if (facts === undefined) return undefined;
  const kind = facts.isFile() ? 'file' : facts.isDirectory() ? 'folder' : facts.isSymbolicLink() ? 'link' : 'other';
  const bits = Number(facts.mode) & 0o7777;
  return {
    kind,
    sizeBytes: Number(facts.size),
    modifiedAtMs: Number(facts.mtimeMs),
    identity: facts.ino === 0n ? file : `${facts.dev}:${facts.ino}`, // some network drives have no numbers
    get mode() {
      if (!isWindows) return bits;
      return kind === 'folder' ? 0o755 : (bits & 0o644) | (kind === 'file' && isRunnable(file) ? 0o111 : 0);
    },
  };
}

/** Windows has no bit for this. Git Bash decides it in the same way. */
function isRunnable(file: string): boolean {
  if (/\.(?:sh|exe|cmd|bat)$/i.test(file)) return true;
  try {
    return /^\uFEFF?#!/.test(readPart(file, 0, 5).toString());
  } catch {
    return false; // another program has locked it
  }
}

function targetOf(link: string, root: string): string {
  const target = fs.readlinkSync(link);
  const real = path.isAbsolute(target) && fs.existsSync(target) ? realPath(target) : undefined;
  const shown = real !== undefined && isInside(root, real) ? path.relative(path.dirname(link), real) || '.' : target;
  return shown.replaceAll(path.sep, '/');
}

function readPart(file: string, position: number, bytesMax: number): Buffer {
  return withFile(file, 'r', (descriptor) => {
    const bytes = Buffer.alloc(Math.max(0, Math.min(bytesMax, fs.fstatSync(descriptor).size - position)));
    let done = 0;
    for (let count = 1; count > 0 && done < bytes.length; done += count)
      count = fs.readSync(descriptor, bytes, done, bytes.length - done, position + done);
    return bytes.subarray(0, done);
  });
}

/** No file stays open, because Windows could then not rename its folder. */
function withFile<T>(file: string, flags: string, work: (descriptor: number) => T): T {
  const descriptor = fs.openSync(file, flags);
  try {
    return work(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

function retryWhileBusy(work: () => void): void {
  for (let tries = 1; ; tries++) {
    try {
      return work();
    } catch (error) {
      if (tries === busy.triesMax || !busy.codes.includes(codeOf(error))) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, busy.waitMs);
    }
  }
}

function fail(code: string): never {
  throw Object.assign(new Error(code), { code });
}
