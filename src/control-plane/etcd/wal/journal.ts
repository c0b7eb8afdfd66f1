import type { Disk } from '../../../platform/index.ts';
import type { Change } from '../store.ts';
import type { LastPosition } from './last-position.ts';
import type { Ledger } from './ledger.ts';
import type { Log } from './log.ts';
import type { Note, NoteRecord, Position } from './record.ts';
import { RecordWriter } from './record-writer.ts';

/** What a request has done, and who waits for it. With neither change nor note, it waits for the entries before it. */
export interface Entry {
  readonly change: Change | undefined;
  readonly note: Note | undefined;
  readonly onDurable: () => void;
  readonly onFailure: () => void;
}

export interface JournalOptions {
  readonly disk: Disk;
  readonly log: Log;
  readonly lastPosition: LastPosition;
  readonly revision: number;
  /** The journal keeps it at what is durable. */
  readonly ledger: Ledger;
  /** Called before the entries hear of it. Add no entries afterwards. */
  readonly onFailure: (error: unknown) => void;
}

/** Writes entries to the log, in order. All that arrive during one fdatasync share the next one (group commit). */
export class Journal {
  /** The last revision on disk. */
  revision: number;
  private readonly options: JournalOptions;
  /** Counts also the notes that wait. */
  private noteCount: number;
  private waiting: Entry[] = [];
  /** The first one has the bytes of `waiting`. The disk may still be writing the bytes of the second one. */
  private writers: readonly [RecordWriter, RecordWriter];
  private flushing: Promise<void> | undefined;

  constructor(options: JournalOptions) {
    this.options = options;
    this.revision = options.revision;
    this.noteCount = options.ledger.noteCount;
    this.writers = [new RecordWriter(), new RecordWriter()];
    for (const writer of this.writers) writer.reserveDurable();
    options.lastPosition.note(this.position);
  }

  add(entry: Entry): void {
    const { change, note } = entry;
    if (change === undefined && note === undefined && this.flushing === undefined) return entry.onDurable();
    this.waiting.push(entry);
    try {
      if (change !== undefined) this.writers[0].change(change);
      if (note !== undefined) this.writers[0].note(recordOf(note, ++this.noteCount));
    } catch (error) {
      return this.fail(error, []); // the change is in the newest state, but it can't be written
    }
    this.flushing ??= this.flush();
  }

  /** Resolves when no entry waits any more. */
  async drain(): Promise<void> {
    while (this.flushing !== undefined) await this.flushing;
  }

  private get position(): Position {
    return { revision: this.revision, noteCount: this.options.ledger.noteCount };
  }

  private async flush(): Promise<void> {
    const { log, ledger, lastPosition } = this.options;
    await Promise.resolve(); // puts all writes of this turn of the event loop into one batch
    while (this.waiting.length > 0) {
      const group = this.waiting;
      const [writer, other] = this.writers;
      [this.waiting, this.writers] = [[], [other, writer]];
      try {
        if (writer.firstDurable(this.position)) await log.write(writer.bytes());
      } catch (error) {
        this.fail(error, group);
        break;
      }
      writer.clear();
      writer.reserveDurable();
      for (const { change, note, onDurable } of group) {
        if (change !== undefined) this.revision = change.revision;
        if (note !== undefined) ledger.follow(recordOf(note, ledger.noteCount + 1));
        onDurable();
      }
      lastPosition.note(this.position);
      await log.shorten(this.revision).catch((error: unknown) => this.fail(error, []));
    }
    this.flushing = undefined; // in the same turn as the last look at `waiting`, so that no entry is left behind
  }

  private fail(error: unknown, group: readonly Entry[]): void {
    this.options.onFailure(error);
    for (const { onFailure } of [...group, ...this.waiting.splice(0)]) onFailure();
  }
}

const recordOf = (note: Note, noteCount: number): NoteRecord => ({
  type: 'note',
  noteCount,
  isWhole: false,
  notes: [note],
});
