import fs from 'node:fs';
import { encodeEscaped, hasEscapedBytes } from '../../../base/index.ts';
import type { DirectEntry, DirectFile } from '../../direct-folder.ts';

const { O_RDONLY, O_WRONLY, O_RDWR, O_APPEND } = fs.constants;
const openFlags = {
  read: O_RDONLY,
  write: O_WRONLY,
  update: O_WRONLY,
  append: O_WRONLY | O_APPEND,
  'read-write': O_RDWR,
  'read-append': O_RDWR | O_APPEND,
};

/** How often this process has each file open, by its identity. */
const openCounts = new Map<string, number>();

/** True if a result of openDirectFile with this identity has not been closed. */
export const isOpen = (identity: string): boolean => openCounts.has(identity);

/** Opens an existing file of the computer. */
export function openDirectFile(file: string, mode: keyof typeof openFlags, isWindows: boolean): DirectFile {
  let opened: number | undefined = fs.openSync(rawPath(file), openFlags[mode]);
  // After a close, the number may belong to another file.
  const descriptor = (): number => opened ?? fail('EBADF');
  const stat = (): DirectEntry => toEntry(file, fs.fstatSync(descriptor(), { bigint: true }), isWindows);
  const { identity } = stat();
  openCounts.set(identity, (openCounts.get(identity) ?? 0) + 1);
  return {
    stat,
    read(position, bytesMax) {
      const bytes = Buffer.alloc(Math.max(0, Math.min(bytesMax, fs.fstatSync(descriptor()).size - position)));
      let done = 0;
      for (let count = 1; count > 0 && done < bytes.length; done += count)
        count = fs.readSync(descriptor(), bytes, done, bytes.length - done, position + done);
      return bytes.subarray(0, done);
    },
    write(position, bytes) {
      for (let done = 0; done < bytes.length;)
        done += fs.writeSync(
          descriptor(),
          bytes,
          done,
          bytes.length - done,
          position === undefined ? null : position + done,
        );
    },
    truncate: (lengthBytes) => fs.ftruncateSync(descriptor(), lengthBytes),
    close() {
      const closing = descriptor();
      opened = undefined;
      const count = (openCounts.get(identity) ?? 1) - 1;
      if (count === 0) openCounts.delete(identity);
      else openCounts.set(identity, count);
      fs.closeSync(closing);
    },
  };
}

/** What is at a path of the computer. It does not follow a link at the end. */
export function entryAt(file: string, isWindows: boolean): DirectEntry | undefined {
  const facts = fs.lstatSync(rawPath(file), { bigint: true, throwIfNoEntry: false });
  return facts && toEntry(file, facts, isWindows);
}

/** A path as node:fs needs it: as bytes if it is not UTF-8. */
export const rawPath = (file: string): string | Buffer =>
  hasEscapedBytes(file) ? Buffer.from(encodeEscaped(file)) : file;

/** Throws an error like those of node:fs. */
export function fail(code: string): never {
  throw Object.assign(new Error(code), { code });
}

function toEntry(file: string, facts: fs.BigIntStats, isWindows: boolean): DirectEntry {
  const kind = facts.isFile() ? 'file' : facts.isDirectory() ? 'folder' : facts.isSymbolicLink() ? 'link' : 'other';
  const bits = Number(facts.mode) & 0o7777;
  const identity = identityOf(file, facts, isWindows);
  return {
    kind,
    ...(kind === 'other' && {
      otherType: facts.isFIFO() ? 'p' : facts.isSocket() ? 's' : facts.isBlockDevice() ? 'b' : 'c',
    }),
    sizeBytes: Number(facts.size),
    modifiedAtMs: Number(facts.mtimeMs),
    identity,
    // Linux gives the number of a removed file to the next one. Other systems don't, and let the time of birth change.
    lastingIdentity: process.platform === 'linux' ? `${identity}:${facts.birthtimeNs}` : identity,
    version: `${identity} ${facts.size} ${facts.mtimeNs} ${facts.ctimeNs}`,
    linkCount: Number(facts.nlink),
    owner: `${facts.uid}:${facts.gid}`,
    get mode() {
      if (!isWindows) return bits;
      return kind === 'folder' ? 0o755 : (bits & 0o644) | (kind === 'file' && isRunnable(file) ? 0o111 : 0);
    },
  };
}

function identityOf(file: string, { dev, ino }: fs.BigIntStats, isWindows: boolean): string {
  if (ino === 0n) return file.toLowerCase(); // some network drives have no numbers
  // On Windows, some versions of Node.js report different devices for a path and for its descriptor.
  return `${isWindows ? '' : dev}:${ino}`;
}

/** Windows has no bit for this. Git Bash decides it in the same way. */
function isRunnable(file: string): boolean {
  if (/\.(?:sh|exe|cmd|bat)$/i.test(file)) return true;
  let opened: DirectFile | undefined;
  try {
    opened = openDirectFile(file, 'read', true);
    return /^\uFEFF?#!/.test(Buffer.from(opened.read(0, 5)).toString());
  } catch {
    return false; // another program has locked it
  } finally {
    opened?.close();
  }
}
