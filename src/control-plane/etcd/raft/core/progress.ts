/** So many appends may be on their way to one follower. etcd: MaxInflightMsgs. */
const inFlightMax = 512;

/**
 * What the leader knows about one follower. etcd-io/raft: tracker.Progress.
 *
 * - probe: the leader looks for the place where their logs agree. It sends one append and waits.
 * - replicate: the place is found. The leader sends new entries without waiting for answers.
 * - snapshot: the entries that the follower needs are gone. The leader has sent a snapshot and waits.
 */
export class Progress {
  mode: 'probe' | 'replicate' | 'snapshot' = 'probe';
  /** The follower's disk has the leader's log up to here. */
  matchIndex = 0;
  /** The next entry to send. */
  nextIndex: number;
  /** The commit index in the last append. */
  sentCommitIndex = 0;
  /** The last round of heartbeats that it has answered. */
  round = 0;
  /** Ticks since its last message. */
  silentTicks = 0;
  /** Ticks until the leader stops waiting for the answer to a snapshot. */
  private snapshotTicks = 0;
  /** The last index of each append that has no answer yet. */
  private inFlight: number[] = [];

  constructor(nextIndex: number) {
    this.nextIndex = nextIndex;
  }

  /** True if the leader must wait for an answer before it sends more entries. */
  get isPaused(): boolean {
    return this.mode === 'snapshot' || this.inFlight.length >= (this.mode === 'probe' ? 1 : inFlightMax);
  }

  tick(): void {
    this.silentTicks++;
    if (this.mode === 'snapshot' && --this.snapshotTicks <= 0) this.enter('probe', this.nextIndex);
  }

  sentEntries(count: number): void {
    if (this.mode === 'probe') this.inFlight = [this.nextIndex - 1 + count];
    else if (count > 0) {
      this.nextIndex += count;
      this.inFlight.push(this.nextIndex - 1);
    }
  }

  sentSnapshot(index: number, waitTicks: number): void {
    this.enter('snapshot', index + 1);
    this.snapshotTicks = waitTicks;
  }

  accepted(index: number): void {
    this.matchIndex = Math.max(this.matchIndex, index);
    if (this.mode === 'replicate') {
      while ((this.inFlight[0] ?? Number.POSITIVE_INFINITY) <= index) this.inFlight.shift();
      this.nextIndex = Math.max(this.nextIndex, index + 1);
    } else if (index >= this.nextIndex - 1) this.enter('replicate', this.matchIndex + 1);
  }

  /** The follower does not have the entry at `index`. Their logs can agree at hintIndex or before. */
  refused(index: number, hintIndex: number): void {
    const isOutdated = this.mode === 'replicate' ? index <= this.matchIndex : index !== this.nextIndex - 1;
    if (!isOutdated) this.enter('probe', Math.max(this.matchIndex + 1, Math.min(index, hintIndex + 1)));
  }

  private enter(mode: Progress['mode'], nextIndex: number): void {
    this.mode = mode;
    this.nextIndex = nextIndex;
    this.inFlight = [];
  }
}
