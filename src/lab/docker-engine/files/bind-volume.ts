import { codeOf, decodeEscaped, encodeEscaped } from '../../../base/index.ts';
import { createGeneratedFolder, DirectVolume, FileError, type OpenMode } from '../../../linux/kernel/index.ts';
import type { DirectEntry, DirectFile, DirectFolder, MachineFolder } from '../../../platform/index.ts';
import type { BindAttributes } from './bind-attributes.ts';
import { withRootRights } from './root-rights.ts';

/** On the computer, these bits would let its other users run a container's file as this user. */
const setIdBits = 0o6000;
/** What Docker Desktop shows for a file of Windows. */
const windowsMode = 0o777;
/** Each takes a descriptor of the lab's process, which the cluster needs too. */
const openFilesMax = 1024;
const linkBytesMax = 4096;

/**
 * A folder or a file of the user as a container's volume: `docker run -v ./site:/site`. Contents, times and modes are
 * the computer's. Owners, and what else the computer can't hold, are in `attributes`.
 */
export function createBindVolume(given: MachineFolder, attributes: BindAttributes): DirectVolume {
  const volume = new DirectVolume(withAttributes(withRootRights(given.folder), given.isPosix, attributes));
  const { onlyFile } = given;
  if (onlyFile === undefined) return volume;

  // The rest of the file's folder must stay out of reach.
  const file = volume.root.entries.get(onlyFile);
  volume.root = createGeneratedFolder(
    () => [onlyFile],
    (name) => (name === onlyFile ? file : undefined),
  );
  return volume;
}

/** The folder as a container sees it. */
function withAttributes(folder: DirectFolder, isPosix: boolean, attributes: BindAttributes): DirectFolder {
  const show = (entry: DirectEntry): DirectEntry => {
    const { uid, gid, mode: keptMode, isLink } = attributes.get(entry) ?? {};
    const mode = isPosix ? entry.mode | ((keptMode ?? 0) & setIdBits) : (keptMode ?? windowsMode);
    // No spread: on Windows, asking an entry for its mode opens the file.
    const { kind, otherType, sizeBytes, modifiedAtMs, identity, lastingIdentity, version, linkCount, owner } = entry;
    const same = { sizeBytes, modifiedAtMs, identity, lastingIdentity, version, linkCount, owner };
    return {
      ...same,
      ...(otherType && { otherType }),
      kind: isLink && kind === 'file' ? 'link' : kind,
      mode,
      uid,
      gid,
    };
  };
  const change = (path: string, changed: Parameters<BindAttributes['change']>[1]): void => {
    const entry = folder.stat(path);
    if (entry !== undefined) attributes.change(entry, changed);
  };
  const forgetRemoved = (entry: DirectEntry | undefined): void => {
    if (entry !== undefined && (entry.kind === 'folder' || entry.linkCount <= 1)) attributes.forget(entry);
  };

  const shown: DirectFolder = {
    ...folder,
    stat(path) {
      const entry = folder.stat(path);
      return entry && show(entry);
    },
    open: createOpener(folder, show),
    createFile(path, mode) {
      folder.createFile(path, isPosix ? mode & ~setIdBits : windowsMode);
      if (!isPosix || (mode & setIdBits) !== 0) change(path, { mode });
    },
    createFolder(path, mode) {
      folder.createFolder(path, isPosix ? mode : windowsMode);
      if (!isPosix) change(path, { mode });
    },
    createLink(path, target) {
      if (isPosix) return folder.createLink(path, target);
      if (!target.startsWith('/') && tryLink(folder, path, target)) return;
      folder.createFile(path, windowsMode);
      useFile(folder.open(path, 'write'), (file) => file.write(0, encodeEscaped(target)));
      change(path, { isLink: true });
    },
    linkTarget(path) {
      if (folder.stat(path)?.kind !== 'file') return folder.linkTarget(path);
      return decodeEscaped(useFile(folder.open(path, 'read'), (file) => file.read(0, linkBytesMax)));
    },
    remove(path) {
      const entry = folder.stat(path);
      folder.remove(path);
      forgetRemoved(entry);
    },
    rename(from, to, toFolder) {
      if (toFolder !== shown) throw new FileError('EXDEV'); // as in Linux, also if both mounts are on one disk
      const [moved, replaced] = [folder.stat(from), folder.stat(to)];
      folder.rename(from, to, folder);
      if (moved === undefined || replaced === undefined || moved.identity === replaced.identity) return;
      // `sed -i` and its like would give the new file to the old one's owner. The user has no id for that.
      if (attributes.get(replaced)?.uid === undefined) attributes.change(moved, { uid: undefined, gid: undefined });
      forgetRemoved(replaced);
    },
    setMode(path, mode) {
      const entry = folder.stat(path);
      const keptBits = isPosix ? (entry?.kind === 'file' ? setIdBits : 0) : 0o7777;
      if (isPosix) folder.setMode(path, mode & ~keptBits);
      const hasKeptMode = entry !== undefined && attributes.get(entry)?.mode !== undefined;
      if (!isPosix || hasKeptMode || (mode & keptBits) !== 0) change(path, { mode });
    },
    setOwner: change,
  };
  return shown;
}

/** Returns an `open` that has a limit, and whose files describe themselves through `show`. */
function createOpener(folder: DirectFolder, show: (entry: DirectEntry) => DirectEntry): DirectFolder['open'] {
  const opened = new Set<DirectFile>();
  return (path: string, mode: OpenMode) => {
    if (opened.size >= openFilesMax) throw new FileError('EMFILE');
    const file = folder.open(path, mode);
    opened.add(file);
    return {
      ...file,
      stat: () => show(file.stat()),
      close() {
        opened.delete(file);
        file.close();
      },
    };
  };
}

/** False if Windows refuses, as it does without Developer Mode. */
function tryLink(folder: DirectFolder, path: string, target: string): boolean {
  try {
    folder.createLink(path, target);
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST') throw error;
    return false;
  }
}

function useFile<T>(file: DirectFile, work: (file: DirectFile) => T): T {
  try {
    return work(file);
  } finally {
    file.close();
  }
}
