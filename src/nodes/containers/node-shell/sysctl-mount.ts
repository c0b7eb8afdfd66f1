import { decodeText, encodeText } from '../../../base/index.ts';
import {
  createFileNode,
  createGeneratedFolder,
  FileError,
  type FileNode,
  type FolderNode,
  type MountPoint,
  Volume,
} from '../../../linux/kernel/index.ts';
import type { KernelAccess } from './node-access.ts';

/** A node's /proc/sys. Writing a file changes the setting. */
export function sysctlMount(kernel: KernelAccess): MountPoint {
  const volume = new SysctlVolume(kernel);
  return { node: volume.root, volume, readOnly: false, source: 'proc' };
}

class SysctlVolume extends Volume {
  private readonly kernel: KernelAccess;

  constructor(kernel: KernelAccess) {
    super();
    this.kernel = kernel;
    this.root = this.folderAt('');
  }

  override writeAt({ identity = '' }: FileNode, _position: number, chunk: Uint8Array): void {
    const value = decodeText(chunk).trim();
    const error = value === '' ? undefined : this.kernel.writeSysctl(identity, value);
    if (error !== undefined) throw new FileError(error);
  }

  /** `prefix` is the folder's name with dots, and with one more at the end. */
  private folderAt(prefix: string): FolderNode {
    const { kernel } = this;
    const names = () => {
      const below = [...kernel.sysctls.keys()].filter((name) => name.startsWith(prefix));
      return [...new Set(below.flatMap((name) => name.slice(prefix.length).split('.', 1)))];
    };
    const get = (name: string): FileNode | FolderNode | undefined => {
      const identity = prefix + name;
      if (!names().includes(name)) return undefined;
      if (!kernel.sysctls.has(identity)) return this.folderAt(`${identity}.`);
      return {
        ...createFileNode(this),
        identity,
        generate: () => encodeText(`${kernel.sysctls.get(identity) ?? ''}\n`),
      };
    };
    return { ...createGeneratedFolder(names, get), owner: this };
  }
}
