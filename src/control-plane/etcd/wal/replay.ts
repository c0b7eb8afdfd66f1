import { assert } from '../../../base/index.ts';
import type { ReviveValue } from '../commands.ts';
import { deleteEvent, putEvent } from '../mvcc/history.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import type { StoreEvent } from '../store.ts';
import type { StoreFile } from './file-names.ts';
import type { Ledger } from './ledger.ts';
import type { FileEntry } from './read-file.ts';
import type { ChangeRecord, KeyValueRecord, NoteRecord, Position } from './record.ts';

/** Bytes that were on disk and can't be read any more. */
export interface Damage {
  readonly file: string;
  /** The first damaged byte. Undefined if the file is missing. */
  readonly offset: number | undefined;
  readonly unit: 'object' | 'write';
  /** How many units are lost. Undefined if this is unknown. 0: the bytes only said how far the store had come. */
  readonly lost: number | undefined;
  /** The keys that could be read in the damaged bytes. */
  readonly keys?: readonly string[];
}

/** What stands in a file. */
export interface ReadFile extends StoreFile {
  readonly entries: Iterable<FileEntry>;
  readonly bytes: number;
}

/** What is made from the files. */
export interface Rebuilt {
  readonly mvcc: Mvcc;
  readonly ledger: Ledger;
  readonly revive: ReviveValue;
}

/** Puts the keys of a snapshot into `mvcc`. */
export function loadSnapshot(file: ReadFile, { mvcc, revive }: Rebuilt): Damage | undefined {
  let keyCount = 0;
  let wantedCount: number | undefined;
  let damagedAt: number | undefined;
  const keys: string[] = [];
  for (const entry of file.entries) {
    if (entry.type === 'gap') {
      damagedAt ??= entry.offset;
      keys.push(...entry.keys);
    } else if (entry.record.type === 'end') wantedCount = entry.record.keyCount;
    else if (entry.record.type === 'key-value') {
      restore(entry.record, mvcc, revive);
      keyCount++;
    }
  }
  if (wantedCount === keyCount) return undefined;
  const lost = wantedCount === undefined ? undefined : wantedCount - keyCount;
  return { file: file.name, offset: damagedAt ?? file.bytes, unit: 'object', lost, keys };
}

/**
 * Repeats the writes of one log. If one is missing, those after it wait. When a later record shows that the missing one
 * was acknowledged, the file is damaged. Otherwise a crash interrupted the write.
 */
export class LogReplay {
  readonly damages: Damage[] = [];
  private readonly file: ReadFile;
  private readonly rebuilt: Rebuilt;
  private readonly changes: ChangeRecord[] = [];
  private readonly notes: NoteRecord[] = [];
  /** Damaged bytes that nothing has explained yet. */
  private gap: { readonly offset: number; readonly keys: string[] } | undefined;

  constructor(file: ReadFile, rebuilt: Rebuilt) {
    this.file = file;
    this.rebuilt = rebuilt;
  }

  /** False if the file ends with an interrupted write. */
  get isWhole(): boolean {
    return this.gap === undefined && this.changes.length === 0 && this.notes.length === 0;
  }

  /** The file must reach `end`. Only the last log counts beyond it: in the others, an interrupted write may follow. */
  run(end: Position, isLast: boolean): void {
    const { mvcc, ledger } = this.rebuilt;
    const revisionMax = isLast ? Number.POSITIVE_INFINITY : end.revision;
    let isGapBeforeEnd = false;
    for (const entry of this.file.entries) {
      if (entry.type === 'gap') {
        this.gap ??= { offset: entry.offset, keys: [] };
        this.gap.keys.push(...entry.keys);
        continue;
      }
      const { record, offset } = entry;
      if (record.type === 'durable')
        this.acknowledge({ revision: Math.min(record.revision, revisionMax), noteCount: record.noteCount }, offset);
      else if (record.type === 'note') {
        if (record.isWhole) ledger.follow(record);
        else if (record.noteCount > ledger.noteCount) this.notes.push(record);
        isGapBeforeEnd = this.gap !== undefined && record.noteCount <= end.noteCount;
      } else if (record.type === 'change' && record.revision > mvcc.revision) {
        if (record.revision > revisionMax) break;
        // The first format has no durable records.
        if (this.file.format === 1) this.acknowledge({ revision: record.revision - 1, noteCount: 0 }, offset);
        this.changes.push(record);
        isGapBeforeEnd = this.gap !== undefined && record.revision <= end.revision;
      }
      this.takeWaiting();
    }
    if (isGapBeforeEnd || end.revision > mvcc.revision || end.noteCount > ledger.noteCount)
      this.acknowledge(end, this.file.bytes);
  }

  /** A note also waits behind a gap: the deletions of a lease that it revokes may have been there. */
  private takeWaiting(): void {
    const { mvcc, ledger, revive } = this.rebuilt;
    while (this.changes[0]?.revision === mvcc.revision + 1) replay(this.changes.shift() as ChangeRecord, mvcc, revive);
    while (this.gap === undefined && this.notes[0]?.noteCount === ledger.noteCount + 1)
      ledger.follow(this.notes.shift() as NoteRecord);
  }

  /** Everything up to a position was acknowledged, so that what is missing is lost. */
  private acknowledge({ revision, noteCount }: Position, offset: number): void {
    const { mvcc, ledger } = this.rebuilt;
    const { gap } = this;
    const countBefore = this.damages.length;
    const report = (lost: number) => this.damages.push({ file: this.file.name, offset, ...gap, unit: 'write', lost });
    this.gap = undefined;
    for (this.takeWaiting(); mvcc.revision < revision; this.takeWaiting()) {
      const last = Math.min((this.changes[0]?.revision ?? Number.POSITIVE_INFINITY) - 1, revision);
      report(last - mvcc.revision);
      mvcc.skipTo(last);
    }
    for (; ledger.noteCount < noteCount; this.takeWaiting()) {
      const last = Math.min((this.notes[0]?.noteCount ?? Number.POSITIVE_INFINITY) - 1, noteCount);
      report(last - ledger.noteCount);
      ledger.noteCount = last;
    }
    if (gap !== undefined && this.damages.length === countBefore) report(0);
  }
}

/** Repeats a change from the log. `mvcc` must be at the revision before. */
export function replay({ revision, operations }: ChangeRecord, mvcc: Mvcc, revive: ReviveValue): void {
  assert(revision === mvcc.revision + 1, 'a change follows the revision before it');
  const events: StoreEvent[] = [];
  for (const { key, value, lease } of operations) {
    const previous = mvcc.head(key);
    const event =
      value === undefined
        ? previous && deleteEvent(previous, revision)
        : putEvent(key, revive(value, revision), revision, previous, lease);
    if (event === undefined) continue;
    mvcc.stage(event);
    events.push(event);
  }
  mvcc.commit(events.slice());
}

/** Puts a key from a snapshot into `mvcc`. */
export function restore(record: KeyValueRecord, mvcc: Mvcc, revive: ReviveValue): void {
  const { key, createRevision, modRevision, version, lease } = record;
  const state = { key, value: revive(record.value, modRevision), createRevision, modRevision, version };
  mvcc.restore(lease === undefined ? state : { ...state, lease });
}
