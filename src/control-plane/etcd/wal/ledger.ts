import type { Contents, LeaseId } from '../commands.ts';
import type { Note, NoteRecord } from './record.ts';

/** The leases, the alarm and the last compaction, as the notes in the log have left them. */
export class Ledger {
  noteCount = 0;
  isAlarmRaised = false;
  compactRevision = 0;
  private readonly ttlSeconds = new Map<LeaseId, number>();

  get leases(): Contents['leases'] {
    return Array.from(this.ttlSeconds, ([id, ttlSeconds]) => ({ id, ttlSeconds }));
  }

  has(id: LeaseId): boolean {
    return this.ttlSeconds.has(id);
  }

  /** Takes over a record, also if some before it are lost. */
  follow({ noteCount, isWhole, notes }: NoteRecord): void {
    this.noteCount = noteCount;
    if (isWhole) this.ttlSeconds.clear();
    for (const note of notes) this.add(note);
  }

  add(note: Note): void {
    if (note.type === 'grant') this.ttlSeconds.set(note.lease, note.ttlSeconds);
    else if (note.type === 'revoke') this.ttlSeconds.delete(note.lease);
    else if (note.type === 'alarm') this.isAlarmRaised = note.isRaised;
    else this.compactRevision = note.revision;
  }

  /** Everything in one record. A new log starts with it, so that older logs can go. */
  whole(): NoteRecord {
    const notes: Note[] = [
      { type: 'alarm', isRaised: this.isAlarmRaised },
      { type: 'compact', revision: this.compactRevision },
      ...this.leases.map(({ id, ttlSeconds }) => ({ type: 'grant', lease: id, ttlSeconds }) as const),
    ];
    return { type: 'note', noteCount: this.noteCount, isWhole: true, notes };
  }
}
