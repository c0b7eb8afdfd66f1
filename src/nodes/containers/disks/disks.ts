// Room on the disk is reserved before a write is accepted. That has these limits:
// - While more than 4 GiB are free, at most 16 MiB are reserved.
// - A save frees its reserved room just before it writes. A program that goes on filling the disk can take it in that
//   moment.
// - Nothing is reserved for a bind mount, which writes at once, or on the site. There, writes fail from the moment
//   the lab sees that the room is gone.
// - A Docker container's output is never refused. The logs and states of all containers share 2 MiB of the reserve.
import { type Disposable, Emitter, encodeText, messageOf, toDisposable } from '../../../base/index.ts';
import { type Disk, sha256 } from '../../../platform/index.ts';
import { FileError, Volume, type VolumePool } from '../../../linux/kernel/index.ts';
import { Journal, type JournalPlace } from './journal.ts';
import { NodeSecrets } from './node-secrets.ts';

/** The most that one disk holds, whatever its claim says, and all disks together. Their files are in memory. */
export const diskBytesMax = 256 * 1024 * 1024;
const allDisksBytesMax = 512 * 1024 * 1024;
/** What an empty disk counts, so that their number is limited too. */
const emptyDiskBytes = 16 * 1024;

/** Whose disk it is: that of a claim by its volumeHandle, of a node by its name, or of an NFS server by its address. */
export type DiskKind = 'claim' | 'node' | 'nfs';

/** Where the lab's disks are kept. */
export interface DisksPlace extends JournalPlace {
  /** Has an empty file for each disk that was saved, so that the loss of that disk's file is noticed. */
  readonly inventory?: Disk | undefined;
}

/** Files that outlive pods, and the lab. */
export class LabDisk {
  readonly volume: Volume;
  readonly journal: Journal | undefined;
  /** Saved with the files. A label is `=NAME VERSION VALUE`. */
  private readonly notes = new Set<string>();

  constructor(file: string, pool: VolumePool, place: JournalPlace | undefined) {
    this.volume = new Volume(undefined, { bytesMax: diskBytesMax, pool });
    this.journal = place && new Journal(this.volume, file, place, this.notes);
  }

  /** Calls the one listener in the middle of each change of the files. It must only schedule work. It gets the file if only a content has changed. */
  watch(listener: (file?: object) => void): Disposable {
    const { watcher } = this.volume;
    this.volume.watcher = {
      nodeChanged(node, name) {
        watcher?.nodeChanged(node, name);
        listener(node.kind === 'file' ? node : undefined);
      },
      bytesChanged(node, from, to) {
        watcher?.bytesChanged(node, from, to);
        listener(node);
      },
    };
    return toDisposable(() => {
      this.volume.watcher = watcher;
    });
  }

  /** A string that is saved in one step with the files, and that no program can see. */
  label(name: string): string | undefined {
    return this.labelNotes(name)
      .at(-1)
      ?.replace(/^\S+ \d+ /, '');
  }

  setLabel(name: string, value: string): void {
    const old = this.labelNotes(name);
    for (const note of old) this.notes.delete(note);
    this.notes.add(`=${name} ${Number(old.at(-1)?.split(' ')[1] ?? 0) + 1} ${value}`);
    this.journal?.changed();
  }

  /** The newest is last. Loading brings back earlier ones too; the version keeps a repeated value in its place. */
  private labelNotes(name: string): readonly string[] {
    return [...this.notes].filter((note) => note.startsWith(`=${name} `));
  }
}

/** The storage of the lab, which all nodes can reach. It reads nothing before the first disk is used. */
export class Disks {
  /** Fires with the volumeHandle of a claim's disk that was made larger. */
  readonly grown = new Emitter<string>();
  readonly nodeSecrets: NodeSecrets;
  private readonly place: DisksPlace | undefined;
  /** The files in the inventory. */
  private readonly saved = new Set<string>();
  private readonly pool: VolumePool = { usedBytes: 0, bytesMax: allDisksBytesMax };
  private readonly byFile = new Map<string, LabDisk>();
  /** What each opened disk is called in messages, by its file. */
  private readonly titles = new Map<string, string>();
  private loading: Promise<void> | undefined;

  /** Without a place, the files end with the lab. */
  constructor(place?: DisksPlace) {
    this.place = place && { ...place, onWritten: (file) => this.noteSaved(file) };
    this.nodeSecrets = new NodeSecrets(place?.disk, place?.onDamage);
  }

  /** Returns a disk. A new one is empty. Rejects with FileError ENOSPC if the lab's storage is full, or DiskError. */
  async open(kind: DiskKind, name: string): Promise<LabDisk> {
    await this.load();
    const file = diskFileOf(kind, name);
    this.titles.set(file, `${kind === 'claim' ? 'volume' : kind} ${name}`);
    const known = this.byFile.get(file);
    if (known !== undefined) return known;
    if (this.pool.usedBytes + emptyDiskBytes > this.pool.bytesMax) throw new FileError('ENOSPC');
    const disk = new LabDisk(file, this.pool, this.place);
    if (this.saved.has(file)) disk.journal?.reportMissing();
    return this.add(file, disk);
  }

  /** Deletes a disk with its files, if it exists. */
  async remove(kind: DiskKind, name: string): Promise<void> {
    await this.loading?.catch(() => undefined); // open() reports it
    const file = diskFileOf(kind, name);
    const disk = this.byFile.get(file);
    this.byFile.delete(file);
    this.titles.delete(file);
    if (disk !== undefined) this.pool.usedBytes -= emptyDiskBytes;
    disk?.volume.leavePool();
    await disk?.journal?.close();
    this.saved.delete(file);
    await this.place?.inventory?.remove(file); // first, so that a crash does not look like a loss
    await this.place?.disk.remove(file);
  }

  /** Saves all changes, and then no more. Rejects with the disks that can't be saved, and why. */
  async close(): Promise<void> {
    await this.nodeSecrets.idle();
    const failures = new Map<string, unknown>();
    for (const [file, { journal }] of this.byFile) {
      await journal?.saveLast().catch((error: unknown) => failures.set(this.titles.get(file) ?? file, error));
      await journal?.close();
    }
    if (failures.size === 0) return;
    const [cause] = failures.values();
    throw new Error(`the latest changes to files are lost (${[...failures.keys()].join(', ')}): ${messageOf(cause)}`);
  }

  /** All disks are read, because the limit is for all of them. */
  private load(): Promise<void> {
    const readAll = async () => {
      for (const file of (await this.place?.inventory?.list('')) ?? []) this.saved.add(file);
      for (const file of (await this.place?.disk.list('')) ?? []) {
        if (file.endsWith(`${fileEnd}.tmp`)) await this.place?.disk.remove(file); // a crash has left it
        if (!file.endsWith(fileEnd) || this.byFile.has(file)) continue;
        const disk = new LabDisk(file, this.pool, this.place);
        await disk.journal?.load();
        this.add(file, disk);
        await this.noteSaved(file); // a crash may have come between the file and its entry
      }
    };
    return (this.loading ??= readAll().catch((error: unknown) => {
      this.loading = undefined;
      throw error;
    }));
  }

  /** Never rejects: the disk's own file is safe, and the next start tries again. */
  private async noteSaved(file: string): Promise<void> {
    if (this.saved.has(file)) return;
    this.saved.add(file);
    await this.place?.inventory?.writeAtomic(file, new Uint8Array()).catch(() => this.saved.delete(file));
  }

  private add(file: string, disk: LabDisk): LabDisk {
    this.pool.usedBytes += emptyDiskBytes;
    this.byFile.set(file, disk);
    disk.journal?.watch();
    return disk;
  }
}

const fileEnd = '.journal';

/** Users choose the names, so a name never becomes a path of the machine. */
export const diskFileOf = (kind: DiskKind, name: string): string =>
  `${kind}-${sha256(encodeText(name)).slice(0, 32)}${fileEnd}`;
