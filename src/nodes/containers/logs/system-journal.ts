import { Emitter } from '../../../base/index.ts';

/** A node keeps between this many entries and twice as many. */
const entriesMin = 500;
const messageLengthMax = 2000;

/** One line that a service, or systemd on its behalf, has logged. */
export interface JournalEntry {
  readonly timeMs: number;
  /** The service's name without `.service`. */
  readonly unit: string;
  /** PID 1 is systemd. */
  readonly pid: number;
  readonly message: string;
  /** Set for a line in klog's format. */
  readonly severity?: 'I' | 'E';
  /** The host name when the line was logged. Undefined stands for the node's name. */
  readonly hostname?: string | undefined;
}

/** The log of a node's services since it booted, in memory. Linux: systemd-journald. */
export class SystemJournal {
  readonly appended = new Emitter<void>();
  /** Set once the node's host name can change. */
  kernel: { readonly hostname: string } | undefined;
  private entries: JournalEntry[] = [];
  private droppedCount = 0;

  /** The position of the next entry. */
  get end(): number {
    return this.droppedCount + this.entries.length;
  }

  append(entry: JournalEntry): void {
    if (this.entries.length >= 2 * entriesMin) this.droppedCount += this.entries.splice(0, entriesMin).length;
    this.entries.push({ ...entry, message: entry.message.slice(0, messageLengthMax), hostname: this.kernel?.hostname });
    this.appended.fire();
  }

  /** The entries from a position on, as far as they are still kept. */
  read(from = 0): readonly JournalEntry[] {
    return this.entries.slice(Math.max(0, from - this.droppedCount));
  }
}
