import { sha256 } from '../../platform/index.ts';
import type { FileFacts, Machine } from '../../tools/shared/index.ts';

/** The coarsest tick of a file's time, which FAT has. Git: Documentation/technical/racy-git. */
const tickMs = 2000;

interface KnownFile {
  readonly stamp: string;
  readonly digest: string;
}

/** The checksums of files. A file is read again only if its size or times have changed. */
export class FileDigests {
  private readonly machine: Pick<Machine, 'files' | 'clock'>;
  private known = new Map<string, KnownFile>();
  private earlier = new Map<string, KnownFile>();

  constructor(machine: Pick<Machine, 'files' | 'clock'>) {
    this.machine = machine;
  }

  /** Begins a new round, and forgets the files that the last one has not asked for. */
  nextRound(): void {
    this.earlier = this.known;
    this.known = new Map();
  }

  async digestOf(path: string, { sizeBytes, modifiedMs, changedMs = modifiedMs }: FileFacts): Promise<string> {
    const stamp = `${sizeBytes} ${modifiedMs} ${changedMs}`;
    const known = this.known.get(path) ?? this.earlier.get(path);
    if (known?.stamp === stamp) {
      this.known.set(path, known);
      return known.digest;
    }

    // A second edit in the tick of the first would have the same stamp.
    const isSettled = this.machine.clock.nowMs() - Math.max(modifiedMs, changedMs) > tickMs;
    const digest = sha256(await this.machine.files.read(path));
    if (isSettled) this.known.set(path, { stamp, digest });
    return digest;
  }
}
