import fs from 'node:fs';
import path from 'node:path';
import { codeOf, decodeEscaped, hasEscapedBytes } from '../../../base/index.ts';
import type { DirectFolder } from '../../direct-folder.ts';
import { windowsBusyCodes } from './busy-files.ts';
import { entryAt, fail, isOpen, openDirectFile, rawPath } from './direct-file.ts';
import { removeEntrySync, renameSync } from './retrying-fs.ts';

/** On Windows these names are errors, devices, streams, ways out of the folder, or second spellings of another name. */
const unsafeOnWindows =
  /[\\:*?"<>|]|[. ]$|^(?:con|prn|aux|nul|conin\$|conout\$|com[\d\xb9\xb2\xb3]|lpt[\d\xb9\xb2\xb3]) *(?:\.|$)/i;

/**
 * Opens a folder of the computer. `additions` are files and folders elsewhere, by the names that they have in this
 * folder. They can be changed, but not removed or renamed. With `isPinned`, the folder counts as missing while a link
 * leads its path to another place.
 */
export function openDirectFolder(
  folder: string,
  additions: ReadonlyMap<string, string> = new Map(),
  platform: NodeJS.Platform = process.platform,
  isPinned = false,
): DirectFolder {
  const isWindows = platform === 'win32';
  const partsOf = (file: string) => split(folder, additions, file, isWindows);
  const pinnedRoot = isPinned ? realPath(folder) : undefined;
  const at = (file: string) => locate(partsOf(file), pinnedRoot);
  const own = (file: string) => (file === '' || additions.has(file) ? fail('EBUSY') : at(file));
  const notLink = (file: string) => {
    const found = at(file);
    return fs.lstatSync(rawPath(found)).isSymbolicLink() ? fail('ELOOP') : found;
  };
  return {
    stat(file) {
      try {
        // A caller asks for each part of a path in turn, and so has just seen that no link is on the way.
        const parts = partsOf(file);
        const needsRoot = parts.length <= (isPinned ? 2 : 1);
        return entryAt(needsRoot ? locate(parts, pinnedRoot) : path.join(...parts), isWindows);
      } catch (error) {
        if (['ENOENT', 'ENOTDIR', 'EINVAL'].includes(codeOf(error))) return undefined;
        throw error;
      }
    },
    list: (file) => [
      ...fs.readdirSync(rawPath(notLink(file)), 'buffer').map(decodeEscaped),
      ...(file === '' ? [...additions].filter(([, source]) => fs.existsSync(source)).map(([name]) => name) : []),
    ],
    open: (file, mode) => openDirectFile(notLink(file), mode, isWindows),
    isOpen,
    createFile: (file, mode) => create(at(file), mode, (raw) => fs.closeSync(fs.openSync(raw, 'wx', mode))),
    createFolder: (file, mode) => create(at(file), mode, (raw) => fs.mkdirSync(raw, { mode })),
    createHardLink: (file, existing) =>
      additions.has(existing) ? fail('EXDEV') : fs.linkSync(rawPath(notLink(existing)), rawPath(own(file))),
    createLink(file, target, mountPath) {
      const isBelow = mountPath !== undefined && `${target}/`.startsWith(`${mountPath}/`) && additions.size === 0;
      fs.symlinkSync(rawPath(isBelow ? at('') + target.slice(mountPath.length) : target), rawPath(own(file)));
    },
    linkTarget: (file, mountPath) => targetOf(at(file), at(''), mountPath),
    uniqueName,
    remove: (file) => (isWindows ? removeOnWindows(own(file)) : removeEntrySync(rawPath(own(file)))),
    rename(from, to, toFolder) {
      const target = toFolder === this ? own(to) : toFolder.renameTarget(to);
      if (isWindows) renameOnWindows(own(from), target);
      else renameSync(rawPath(own(from)), rawPath(target));
    },
    renameTarget: (file) => (additions.has(file) ? fail('EXDEV') : own(file)),
    setMode: (file, mode) => fs.chmodSync(rawPath(notLink(file)), mode),
    setModified(file, modifiedAtMs) {
      // Node.js cuts off at microseconds, and takes a time before 1970 only as a string.
      const seconds = String(modifiedAtMs / 1000 + (modifiedAtMs % 1000 === 0 ? 0 : 5e-7));
      fs.lutimesSync(rawPath(at(file)), seconds, seconds);
    },
    computerPath: (file) => (hasEscapedBytes(file) ? fail('EILSEQ') : path.join(...partsOf(file))),
  };
}

let knownUmask: number | undefined;

/** The umask that this process was started with. Windows has none, and gets the usual one. */
export const computerUmask = (): number => (knownUmask ??= process.platform === 'win32' ? 0o022 : process.umask());

let nameCount = 0;
const uniqueName = (): string => `${process.pid}-${nameCount++}`;

/** Lets `make` create a file or a folder, and adds the bits that the computer's umask has taken away. */
function create(file: string, mode: number, make: (raw: fs.PathLike) => void): void {
  const raw = rawPath(file);
  make(raw);
  if ((mode & computerUmask()) === 0) return;
  try {
    fs.chmodSync(raw, (fs.statSync(raw).mode | mode) & 0o7777);
  } catch {
    // some disks have no modes
  }
}

function removeOnWindows(file: string): void {
  const isHeld = isOpen(entryAt(file, true)?.identity ?? '');
  const removed = isHeld ? moveAside(file) : file; // the name may stay in use until the file is closed
  removeEntrySync(removed, windowsBusyCodes);
}

/** Windows can't rename over an open or a read-only file, but it can rename that file. */
function renameOnWindows(from: string, to: string): void {
  const old = entryAt(to, true);
  const isInTheWay =
    old?.kind === 'file' &&
    old.identity !== entryAt(from, true)?.identity &&
    (isOpen(old.identity) || (old.mode & 0o200) === 0);
  const aside = isInTheWay ? moveAside(to) : undefined;
  try {
    renameSync(from, to, windowsBusyCodes);
  } catch (error) {
    if (aside !== undefined) renameSync(aside, to, windowsBusyCodes);
    throw error;
  }
  if (aside !== undefined) removeEntrySync(aside, windowsBusyCodes);
}

function moveAside(file: string): string {
  const aside = path.join(path.dirname(file), `.drydock-${uniqueName()}.old`);
  renameSync(file, aside, windowsBusyCodes);
  return aside;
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
  if (isWindows && hasEscapedBytes(file)) fail('EILSEQ');
  const addition = additions.get(names[0] ?? '');
  return addition === undefined ? [folder, ...names] : [addition, ...names.slice(1)];
}

/** The computer's path. A link may have taken the place of a folder on the way since the caller looked at it. */
function locate([top, ...names]: readonly [string, ...string[]], pinnedRoot: string | undefined): string {
  const name = names.pop();
  if (name === undefined && !fs.existsSync(top)) return top;
  const root = realPath(top);
  if (root !== (pinnedRoot ?? root)) fail('ENOENT');
  if (name === undefined) return root;
  const parent = names.length === 0 ? root : realPath(path.join(root, ...names));
  return isInside(root, parent) ? path.join(parent, name) : fail('EACCES');
}

/** The native call fails on some virtual drives of Windows. */
function realPath(file: string): string {
  try {
    return decodeEscaped(fs.realpathSync.native(rawPath(file), 'buffer'));
  } catch {
    return fs.realpathSync(file);
  }
}

function isInside(folder: string, file: string): boolean {
  const relative = path.relative(folder, file);
  return relative !== '..' && !relative.startsWith(`..${path.sep}`) && !path.isAbsolute(relative);
}

function targetOf(link: string, root: string, mountPath: string | undefined): string {
  const target = decodeEscaped(fs.readlinkSync(rawPath(link), 'buffer'));
  const withSlashes = (file: string): string => file.replaceAll(path.sep, '/');
  if (mountPath === undefined || !path.isAbsolute(target)) return withSlashes(target);
  if ((target + path.sep).startsWith(root + path.sep)) return mountPath + withSlashes(target.slice(root.length));
  // The folder may have a second path, as /tmp has on macOS.
  const real = fs.existsSync(rawPath(target)) ? realPath(target) : target;
  return isInside(root, real)
    ? path.posix.join(mountPath, withSlashes(path.relative(root, real)))
    : withSlashes(target);
}
