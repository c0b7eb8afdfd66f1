import type { CoveredFile } from '../../../kubernetes/api/index.ts';
import { type FileSystemNode, type FolderNode, nodeBelow, unlessFileError } from '../../../linux/kernel/index.ts';

const filesMax = 48;
/** Of a folder of the base image, or of packages. */
const entriesMax = 500;
/** Larger files are compared only by their sizes. */
const comparedBytesMax = 65_536;

/**
 * Compares an image with what its mounts have in the same places: all files that a build has added, and the first level
 * of the base image's folders. mounts: their roots, by path.
 */
export function findCoveredFiles(
  image: FolderNode,
  builtFiles: readonly string[],
  mounts: ReadonlyMap<string, FileSystemNode>,
): readonly CoveredFile[] {
  const innerFirst = [...mounts].sort(([a], [b]) => b.length - a.length);
  const built = builtFiles.flatMap((path) => (path.endsWith('/') ? packagesIn(path.slice(0, -1)) : path));
  const ofBase = [...mounts.keys()].flatMap(entriesOf);
  const covered = new Map<string, CoveredFile>();
  for (const [index, path] of [...built, ...ofBase].entries()) {
    if (covered.size === filesMax) break;
    const [mountPath, root] = innerFirst.find(([each]) => `${path}/`.startsWith(`${each}/`)) ?? [];
    if (mountPath === undefined || root === undefined || covered.has(path)) continue;
    // The computer may refuse a file of a bind mount.
    const state = unlessFileError(() => compare(nodeBelow(image, path), nodeIn(root, path.slice(mountPath.length))));
    const isBuilt = index < built.length;
    if (state === 'absent' || (state && isBuilt)) covered.set(path, { path, mountPath, state, isBuilt });
  }
  return [...covered.values()];

  function entriesOf(folder: string): readonly string[] {
    const node = nodeBelow(image, folder);
    const names = node?.kind === 'folder' ? [...node.entries.keys()] : [];
    return names.slice(0, entriesMax).map((name) => `${folder}/${name}`);
  }

  /** A folder that a mount hides as a whole is one entry. */
  function packagesIn(folder: string): readonly string[] {
    const [mountPath = '', root] = innerFirst.find(([each]) => `${folder}/`.startsWith(`${each}/`)) ?? [];
    return root && unlessFileError(() => nodeIn(root, folder.slice(mountPath.length))) ? entriesOf(folder) : [folder];
  }
}

const nodeIn = (root: FileSystemNode, path: string): FileSystemNode | undefined =>
  root.kind === 'folder' ? nodeBelow(root, path) : path === '' ? root : undefined;

function compare(
  original: FileSystemNode | undefined,
  mounted: FileSystemNode | undefined,
): CoveredFile['state'] | undefined {
  if (mounted === undefined) return original && 'absent';
  if (original?.kind !== 'file' || mounted.kind !== 'file') return undefined;
  const { lengthBytes } = original;
  if (lengthBytes === mounted.lengthBytes) {
    if (lengthBytes > comparedBytesMax) return undefined;
    const { data } = mounted;
    if (original.data.subarray(0, lengthBytes).every((byte, at) => byte === data[at])) return undefined;
  }
  return mounted.modifiedAtMs <= original.modifiedAtMs ? 'older' : 'different';
}
