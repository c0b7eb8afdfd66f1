import type { User } from '../process/capabilities.ts';
import type { FileSystemNode } from './inodes.ts';

/** A file operation that was refused for a lack of rights, or because its place is read-only. */
export interface FileRefusal {
  readonly operation: 'read' | 'write' | 'create' | 'remove' | 'chown' | 'chmod' | 'execute' | 'lookup';
  readonly path: string;
  readonly uid: number;
  /** The file whose rights have decided. For `create` and `remove` it is the folder, for `lookup` one above. */
  readonly file: { readonly path: string; readonly uid: number; readonly gid: number; readonly mode: number };
  /** Present if it was refused for this reason: the container's own files are read-only, or those of a mount. */
  readonly readOnly?: 'root' | 'mount';
}

/** Describes a refusal. Undefined for a link or a device, which have no rights of their own. */
export function describeRefusal(
  attempt: Pick<FileRefusal, 'operation' | 'path' | 'readOnly'>,
  user: User,
  { node, path }: { readonly node: FileSystemNode; readonly path: string },
): FileRefusal | undefined {
  if (node.kind !== 'file' && node.kind !== 'folder') return undefined;
  return {
    ...attempt,
    uid: user.uid,
    file: { path, uid: node.uid ?? 0, gid: node.gid ?? 0, mode: node.mode & 0o7777 },
  };
}
