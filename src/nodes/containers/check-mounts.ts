import type { Container } from './container.ts';
import {
  baseName,
  FileError,
  FileSystem,
  type FileSystemNode,
  folderName,
  type Mount,
  mountsByPath,
  pathPrefixes,
  resolvePath,
  rootUser,
  Volume,
} from '../../linux/kernel/index.ts';

/**
 * Throws runc's error if a folder is mounted on a file, or a file on a folder. For plain mounts, such as the token of
 * every pod, it reads only the image, so that the container's files stay unmade. runc: rootfs_linux.go, mountToRootfs.
 */
export function checkMounts(container: Container): void {
  const { config, system } = container;
  const mounts = mountsByPath(system.spec.imageRoot, config.mounts);
  const etc = mounts.get('/etc');
  // The runtime mounts files of its own there, and can't create them in a ConfigMap's or Secret's volume.
  if (etc?.files !== undefined && etc.subPath === undefined)
    throw new Error(
      'error mounting "etc-hosts" to rootfs at "/etc/hosts": create mountpoint for /etc/hosts mount: read-only file system',
    );
  for (const [realPath, mount] of mounts) {
    if (mount.isNodeLogs) continue;
    const path = resolvePath('/', mount.containerPath);
    try {
      const covered = coveredKind(container, mounts, realPath);
      if (covered === undefined) continue;
      const isFolder = mount.subPath === undefined || system.files.asUser(rootUser).find(path)?.node.kind !== 'file';
      if (isFolder !== (covered === 'folder')) throw new FileError('ENOTDIR');
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const source = config.hostPathOf?.(mount.containerPath) ?? mount.source ?? 'tmpfs';
      const step =
        error.code === 'EROFS'
          ? `create mountpoint for ${path} mount: mkdirat ${realPath}`
          : `mount src=${source}, dst=${path}, dstFd=/proc/thread-self/fd/8, flags=MS_BIND|MS_REC`;
      throw new Error(`error mounting "${source}" to rootfs at "${path}": ${step}: ${error.message.toLowerCase()}`);
    }
  }
}

/** What is at a mount's path before it is mounted. Throws FileError if the path can't be made. */
function coveredKind(
  { system }: Container,
  mounts: ReadonlyMap<string, Mount>,
  path: string,
): FileSystemNode['kind'] | undefined {
  const outer = mounts.get(pathPrefixes(path).findLast((prefix) => prefix !== path && mounts.has(prefix)) ?? '');
  if (outer === undefined) return new FileSystem(new Volume(system.spec.imageRoot)).find(path)?.node.kind;
  if (outer.files === undefined || outer.subPath !== undefined) {
    const parent = system.files.asUser(rootUser).find(`${folderName(path)}/`)?.node;
    return parent?.kind === 'folder' ? parent.entries.get(baseName(path))?.kind : undefined;
  }
  // In a ConfigMap's or Secret's volume, the kubelet makes a folder for each mount point, but it does not know the
  // image's links. Kubernetes: MakeNestedMountpoints.
  const given = resolvePath('/', mounts.get(path)?.containerPath ?? '');
  if (given.startsWith(resolvePath('/', outer.containerPath))) return 'folder';
  throw new FileError('EROFS');
}
