import { encodeText } from '../../../base/index.ts';
import { fileBytes, type FileSystem, folderName, unlessFileError } from '../../../linux/kernel/index.ts';
import type { LabDisk } from '../../../nodes/containers/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { NodeFile } from './types.ts';

/** No default is larger, so a larger file needs no digest. */
const digestBytesMax = 128 * 1024;
const labelName = 'defaults';

/** What a path held when the lab wrote the defaults. isUsers: the user had a file there already. */
type Entry = readonly [path: string, digest: string | null, isUsers: boolean];

/** Writes a node's default files, and knows which have changed since. No program on the node can change that record. */
export class DefaultFiles {
  private readonly disk: LabDisk;
  private readonly files: FileSystem;
  private entries: ReadonlyMap<string, Entry>;

  constructor(disk: LabDisk, files: FileSystem) {
    this.disk = disk;
    this.files = files;
    this.entries = byPath(JSON.parse(disk.label(labelName) ?? '[]') as Entry[]);
  }

  get areWritten(): boolean {
    return this.entries.size > 0;
  }

  has(path: string): boolean {
    return this.entries.has(path);
  }

  isDefault(path: string): boolean {
    return this.entries.get(path)?.[1] === this.digestOf(path);
  }

  changed(): readonly string[] {
    return [...this.entries.keys()].filter((path) => !this.isDefault(path));
  }

  /** A file that exists stays, and counts as unchanged: what an older lab has left there must not stop the cluster. */
  writeMissing(defaults: readonly NodeFile[]): void {
    this.writeAll(defaults, (file) => {
      const isUsers = this.digestOf(file.path) !== null;
      if (!isUsers) unlessFileError(() => this.write(file));
      return isUsers && !file.path.endsWith('/');
    });
  }

  /** Moves the changed files, the `added` ones and whatever is in the way to a new folder, and writes the defaults. */
  restore(defaults: readonly NodeFile[], added: readonly string[], backupName: string): void {
    const { files, disk } = this;
    let backup = backupName;
    for (let count = 2; files.find(backup, false) !== undefined; count++) backup = `${backupName}-${count}`;
    const moveAway = (path: string) => {
      disk.noteWriters(backup, disk.writersAt(path));
      files.makeFolders(folderName(backup + path), 0o700);
      files.rename(path, backup + path);
    };
    disk.volume.beyondLimits(() => {
      for (const folder of [...defaults.map(({ path }) => path), ...added].flatMap(foldersAbove))
        if ((files.find(folder, false)?.node.kind ?? 'folder') !== 'folder') moveAway(folder);
      for (const path of added) if (files.find(path, false) !== undefined) moveAway(path);
    });
    this.writeAll(defaults, (file) => {
      const { path } = file;
      if (!path.endsWith('/') && files.find(path, false) !== undefined) {
        if (this.isDefault(path) && this.entries.get(path)?.[2] === false) files.remove(path);
        else moveAway(path);
      }
      this.write(file);
      return false;
    });
  }

  private writeAll(defaults: readonly NodeFile[], place: (file: NodeFile) => boolean): void {
    const areUsers = this.disk.volume.beyondLimits(() => defaults.map(place));
    const entries = defaults.map(({ path }, index): Entry => [path, this.digestOf(path), areUsers[index] === true]);
    this.entries = byPath(entries);
    this.disk.setLabel(labelName, JSON.stringify(entries));
  }

  private write({ path, text, mode, isLink }: NodeFile): void {
    const { files } = this;
    files.makeFolders(foldersAbove(path.replace(/\/$/, '')).at(-1) ?? '/');
    if (path.endsWith('/')) files.makeFolders(path.slice(0, -1), mode);
    else if (isLink === true) files.makeLink(text, path);
    else files.writeFile(path, encodeText(text), mode);
  }

  private digestOf(path: string): string | null {
    const node = unlessFileError(() => this.files.find(path.replace(/\/$/, ''), false))?.node;
    if (node === undefined) return null;
    if (node.kind === 'link') return `-> ${node.target}`;
    return node.kind === 'file' && node.lengthBytes <= digestBytesMax
      ? sha256(fileBytes(node)).slice(0, 24)
      : node.kind;
  }
}

const byPath = (entries: readonly Entry[]): ReadonlyMap<string, Entry> =>
  new Map(entries.map((entry) => [entry[0], entry]));

/** For /a/b/c and for /a/b/: /a and /a/b. */
const foldersAbove = (path: string): readonly string[] =>
  [...path.matchAll(/(?!^)\//g)].map(({ index }) => path.slice(0, index));
