import { assert } from '../../../../base/index.ts';
import type { Entry, Membership, Position, Snapshot } from './messages.ts';

/**
 * A member's log in memory. Each entry passes these marks, from right to left:
 *
 *   start ≤ appliedIndex ≤ commitIndex ≤ lastIndex      applied: in the keys; committed: on the disks of a quorum
 *           appliedIndex ≤ stableIndex ≤ writtenIndex   stable: on this member's disk; written: on its way there
 *
 * Only while a snapshot from the leader waits for the disk, `start` is ahead of the others.
 */
export class Log {
  appliedIndex: number;
  commitIndex: number;
  stableIndex: number;
  writtenIndex: number;
  /** The group as the newest entry about it says, committed or not. */
  membership: Membership;
  /** The index of that entry. */
  membershipIndex = 0;
  /** The entries up to here are only in a snapshot. */
  start: Omit<Snapshot, 'data'>;
  private entries: Entry[];

  /** Everything given here is on disk, and the snapshot is applied. */
  constructor({ index, term, membership }: Omit<Snapshot, 'data'>, entries: readonly Entry[], commitIndex: number) {
    this.start = { index, term, membership };
    this.entries = [...entries];
    this.appliedIndex = index;
    this.commitIndex = Math.max(index, commitIndex);
    this.stableIndex = this.lastIndex;
    this.writtenIndex = this.lastIndex;
    this.membership = membership;
    this.findMembership();
  }

  get lastIndex(): number {
    return this.start.index + this.entries.length;
  }

  get last(): Position {
    return { index: this.lastIndex, term: (this.entries.at(-1) ?? this.start).term };
  }

  /** Undefined: the entry is not there yet, or not any more. */
  termAt(index: number): number | undefined {
    return index === this.start.index ? this.start.term : this.entries[index - this.start.index - 1]?.term;
  }

  has({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  /** The entries with after < index ≤ until. */
  between(after: number, until: number): readonly Entry[] {
    return this.entries.slice(Math.max(0, after - this.start.index), Math.max(0, until - this.start.index));
  }

  /** The last index at which this log can agree with a log that has the position. Terms only grow along a log. */
  lastPossibleMatch({ index, term }: Position): number {
    let candidate = Math.min(index, this.lastIndex);
    while ((this.termAt(candidate) ?? 0) > term) candidate--;
    return candidate;
  }

  /** What a snapshot at the index must say about itself. */
  describe(index: number): Omit<Snapshot, 'data'> {
    const term = this.termAt(index);
    assert(term !== undefined, `the log has entry ${index}`);
    const { membership = this.start.membership } = this.lastChangeUntil(index) ?? {};
    return { index, term, membership };
  }

  append(entry: Entry): void {
    assert(entry.index === this.lastIndex + 1, `entry ${entry.index} follows ${this.lastIndex}`);
    this.entries.push(entry);
    if (entry.membership !== undefined) this.findMembership();
  }

  /** Drops the entries from an index on, because the leader has other ones. */
  dropFrom(index: number): void {
    assert(index > this.commitIndex, `entry ${index} is dropped, so it is not committed`);
    this.entries.length = index - this.start.index - 1;
    this.distrustDiskAfter(index - 1);
    this.findMembership();
  }

  commitTo(index: number): void {
    assert(index <= this.lastIndex, `the log has the committed entry ${index}`);
    this.commitIndex = Math.max(this.commitIndex, index);
  }

  /** Forgets applied entries up to an index. A follower that still needs them gets a snapshot. */
  forgetUntil(index: number): void {
    if (index <= this.start.index) return;
    assert(index <= this.appliedIndex, `entry ${index} is forgotten, so it is applied`);
    const start = this.describe(index);
    this.entries = this.entries.slice(index - this.start.index);
    this.start = start;
  }

  /** Replaces the whole log by the leader's snapshot. */
  restartAt({ index, term, membership }: Snapshot): void {
    this.start = { index, term, membership };
    this.entries = [];
    this.commitIndex = index;
    this.distrustDiskAfter(this.appliedIndex);
    this.findMembership();
  }

  private distrustDiskAfter(index: number): void {
    this.stableIndex = Math.min(this.stableIndex, index);
    this.writtenIndex = Math.min(this.writtenIndex, index);
  }

  private findMembership(): void {
    const { index, membership = this.start.membership } = this.lastChangeUntil(this.lastIndex) ?? this.start;
    this.membership = membership;
    this.membershipIndex = index;
  }

  private lastChangeUntil(index: number): Entry | undefined {
    return this.entries.findLast((entry) => entry.membership !== undefined && entry.index <= index);
  }
}
