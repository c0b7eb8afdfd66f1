import { type FileSystem, folderName } from '../../../linux/kernel/index.ts';
import type { MachineFile, MachineFolder } from '../../../platform/index.ts';
import type { TreeEntry } from './file-tree.ts';

/**
 * Syncs the symbolic links of a mounted folder, such as those of `node_modules/.bin`. Neither side follows the other's
 * links. A link takes only a free place or that of another link, so it never costs a file.
 */
export class BoundLinks {
  private readonly folder: MachineFolder;
  private readonly files: FileSystem;
  /** Each link's target, and its version in the user's folder, when both sides were last the same. */
  private readonly agreed = new Map<string, { readonly target: string; readonly version: string }>();

  constructor(folder: MachineFolder, files: FileSystem) {
    this.folder = folder;
    this.files = files;
  }

  /** Brings the user's changes into the container. Call it after the files and folders are there. */
  carryIn(listed: ReadonlyMap<string, MachineFile>): void {
    const { files, agreed } = this;
    for (const [path, { target }] of agreed) {
      if (listed.get(path)?.linkTarget !== undefined) continue;
      agreed.delete(path);
      if (this.targetInside(path) === target) files.remove(`/${path}`);
    }
    for (const [path, { linkTarget: target, version }] of listed) {
      if (target === undefined || agreed.get(path)?.version === version || !this.hasFolderFor(path)) continue;
      if (this.targetInside(path) !== undefined) files.remove(`/${path}`);
      if (files.find(`/${path}`, false) !== undefined) continue;
      files.makeLink(target, `/${path}`);
      agreed.set(path, { target, version });
    }
  }

  /** Removes the links that the container has removed or changed. Call it first, as a file may need the place. */
  async removeOutdated(): Promise<void> {
    for (const [path, { target, version }] of this.agreed) {
      if (this.targetInside(path) === target) continue;
      this.agreed.delete(path);
      await this.folder.remove(path, version);
    }
  }

  /** Creates the container's new links in the user's folder. Tries all, and rejects with the first failure. */
  async createMissing(tree: readonly TreeEntry[], isTaken: (path: string) => boolean): Promise<void> {
    const errors: unknown[] = [];
    for (const { path, node } of tree) {
      if (node?.kind !== 'link' || this.agreed.has(path) || isTaken(path)) continue;
      await this.folder.link(path, node.target).then(
        (version) => this.agreed.set(path, { target: node.target, version }),
        (error: unknown) => errors.push(error),
      );
    }
    if (errors.length > 0) throw errors[0];
  }

  private targetInside(path: string): string | undefined {
    const node = this.hasFolderFor(path) ? this.files.find(`/${path}`, false)?.node : undefined;
    return node?.kind === 'link' ? node.target : undefined;
  }

  /** False if the container has removed a folder on the way, or has put a file or a link in its place. */
  private hasFolderFor(path: string): boolean {
    const parent = folderName(`/${path}`);
    return (
      parent === '/' || (this.hasFolderFor(parent.slice(1)) && this.files.find(parent, false)?.node.kind === 'folder')
    );
  }
}
