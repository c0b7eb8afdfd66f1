import { encodeText } from '../../base/index.ts';
import type { Mount } from '../cri.ts';
import {
  type DeviceName,
  type FileSystemNode,
  type FolderEntries,
  type FolderNode,
  FileError,
  createFileNode,
  createFolderNode,
  setOwner,
} from './nodes.ts';
import type { MountPoint } from './file-system.ts';
import { Volume } from './volume.ts';

type MountedFiles = Pick<Mount, 'files' | 'fileMode' | 'group'>;

const noFiles: ReadonlyMap<string, Uint8Array> = new Map();

/** Shows files of a live map as folders. Reads the map each time, so that updates of a ConfigMap are visible. */
class ValueFolder implements FolderEntries {
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly fileMode: (path: string) => number;
  readonly group: number;
  private readonly prefix: string;
  private readonly changedAtMs: number;

  constructor(
    { files = noFiles, fileMode = () => 0o644, group = 0 }: MountedFiles,
    prefix: string,
    changedAtMs: number,
  ) {
    this.files = files;
    this.fileMode = fileMode;
    this.group = group;
    this.prefix = prefix;
    this.changedAtMs = changedAtMs;
  }

  get(name: string): FileSystemNode | undefined {
    const bytes = this.files.get(this.prefix + name);
    if (bytes !== undefined) {
      // The group of fsGroup may read every file. Kubernetes: volume_linux.go, roMask.
      const mode = this.fileMode(this.prefix + name) | (this.group === 0 ? 0 : 0o440);
      const node = createFileNode(undefined, bytes, mode, this.changedAtMs);
      setOwner(node, 0, this.group);
      return node;
    }
    const below = `${this.prefix}${name}/`;
    for (const path of this.files.keys()) if (path.startsWith(below)) return valueFolder(this, below, this.changedAtMs);
    return undefined;
  }

  *keys(): Iterable<string> {
    const seen = new Set<string>();
    for (const path of this.files.keys()) {
      if (!path.startsWith(this.prefix)) continue;
      const name = path.slice(this.prefix.length).split('/', 1)[0] as string;
      if (!seen.has(name)) yield name;
      seen.add(name);
    }
  }

  get size(): number {
    return [...this.keys()].length;
  }

  set(): never {
    throw new FileError('EROFS');
  }

  delete(): never {
    throw new FileError('EROFS');
  }
}

function valueFolder(files: MountedFiles, prefix: string, changedAtMs: number): FolderNode {
  return {
    kind: 'folder',
    mode: 0o755,
    modifiedAtMs: changedAtMs,
    entries: new ValueFolder(files, prefix, changedAtMs),
    owner: undefined,
  };
}

const readOnlyVolume = new Volume(createFolderNode(undefined), { readOnly: true });

/**
 * Makes the mount point of a CRI mount. sharedFolder returns the pod's folder with a name. Throws FileError ENOENT if
 * the subPath does not exist.
 */
export function toMountPoint(mount: Mount, sharedFolder: (name: string) => Volume, nowMs: number): MountPoint {
  const volume = mount.sharedFolder === undefined ? mount.volume : sharedFolder(mount.sharedFolder);
  if (volume !== undefined) {
    volume.bytesMax = Math.min(volume.bytesMax, mount.sharedBytesMax ?? volume.bytesMax);
    if (mount.group !== undefined) {
      setOwner(volume.root, 0, mount.group);
      volume.root.mode |= 0o2000; // everything below gets the same group
    }
    const node = mount.subPath === undefined ? volume.root : ownedSubFolder(volume, mount.subPath, nowMs);
    return { node, volume, readOnly: mount.readOnly, source: mount.source ?? 'tmpfs' };
  }
  // upstream: configMap, secret, downwardAPI and projected volumes are always read-only
  return readOnlyPart(valueFolder(mount, '', nowMs), mount.subPath, 'tmpfs');
}

/** Mounts a tree, or a part of it, for reading. Throws FileError ENOENT. */
export function readOnlyPart(root: FolderNode, subPath: string | undefined, source: string): MountPoint {
  let node: FileSystemNode | undefined = root;
  for (const part of subPath?.split('/') ?? [])
    if (part !== '') node = node?.kind === 'folder' ? node.entries.get(part) : undefined;
  if (node === undefined) throw new FileError('ENOENT');
  return { node, volume: readOnlyVolume, readOnly: true, source };
}

/** Finds a folder of a volume. A missing one is made like the folder above it, as the kubelet does for subPath. */
function ownedSubFolder(volume: Volume, path: string, nowMs: number): FileSystemNode {
  let node: FileSystemNode = volume.root;
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (node.kind !== 'folder' || part === '..') throw new FileError('ENOTDIR');
    let next: FileSystemNode | undefined = node.entries.get(part);
    if (next === undefined) {
      volume.countNode();
      next = createFolderNode(volume, node.mode, nowMs);
      setOwner(next, 0, node.gid ?? 0);
      node.entries.set(part, next);
      volume.watcher?.nodeChanged(node, part);
    }
    if (next.kind === 'link') throw new FileError('ELOOP');
    node = next;
  }
  return node;
}

const devices: readonly DeviceName[] = ['null', 'zero', 'full', 'urandom', 'stdin', 'stdout', 'stderr', 'tty'];

/** /dev, which all containers share. It can't be changed, except by mounts. */
export const deviceMount: MountPoint = {
  node: {
    kind: 'folder',
    mode: 0o755,
    modifiedAtMs: 0,
    owner: undefined,
    entries: new Map<string, FileSystemNode>([
      ...devices.map((device) => [device, { kind: 'device', device }] as const),
      ['random', { kind: 'device', device: 'urandom' }],
      ['fd', { kind: 'link', target: '/proc/self/fd', modifiedAtMs: 0 }],
      ['shm', createFolderNode(undefined, 0o1777)],
    ]),
  },
  volume: readOnlyVolume,
  readOnly: true,
  source: 'tmpfs',
};

/** A file that the runtime writes into a container, such as /etc/hosts. */
export function fileMount(
  text: string,
  options: { readonly readOnly: boolean; readonly source: string; readonly bytesMax?: number; readonly mode?: number },
): MountPoint {
  const volume = new Volume(undefined, { bytesMax: options.bytesMax ?? 1024 * 1024 });
  return {
    node: createFileNode(volume, encodeText(text), options.mode),
    volume,
    readOnly: options.readOnly,
    source: options.source,
  };
}

/** Mounts a folder that can't be written. */
export function readOnlyFolder(entries: FolderEntries, source: string): MountPoint {
  return {
    node: { kind: 'folder', mode: 0o555, modifiedAtMs: 0, entries, owner: undefined },
    volume: readOnlyVolume,
    readOnly: true,
    source,
  };
}
