import type { EntryItem, MessageItem } from './raft-items.ts';

/** While nothing happens, heartbeats and the entries of leases are shown only so often. Motion costs the page much. */
const restMs = 4000;
/** After a vote or a change of the user, they are all shown for so long. */
const livelyMs = 6000;
/** One that has waited longer is dropped. Its sender may have stopped meanwhile. */
const freshMs = 500;

const isVote = ({ topic }: MessageItem) => topic === 'vote' || topic === 'preVote';

/** Picks the messages that are worth drawing. Of many alike it keeps the latest, so it never grows. */
export class RaftSieve {
  private readonly waiting = new Map<string, { item: MessageItem; sequence: number; atMs: number }>();
  private ownIndex: number | undefined;
  private livelyUntilMs = -Infinity;
  private restUntilMs = -Infinity;

  /** sequence: its place among the messages of all members. */
  add(item: MessageItem, sequence: number, nowMs: number): void {
    this.waiting.set([item.from, item.to, item.topic, item.answer].join(), { item, sequence, atMs: nowMs });
    if (isVote(item)) this.livelyUntilMs = nowMs + livelyMs;
  }

  /** The messages to draw now, in their order. entries: the log, if it has changed. */
  take(entries: readonly EntryItem[] | undefined, nowMs: number): readonly MessageItem[] {
    const own = entries?.findLast(({ command }) => command !== undefined);
    if (own !== undefined && own.index !== this.ownIndex)
      [this.ownIndex, this.livelyUntilMs] = [own.index, nowMs + livelyMs];
    if (nowMs >= this.livelyUntilMs && nowMs < this.restUntilMs) return [];
    const taken = [...this.waiting.values()].filter(({ item, atMs }) => isVote(item) || nowMs - atMs <= freshMs);
    this.waiting.clear();
    if (taken.length > 0) this.restUntilMs = nowMs + restMs;
    return taken.sort((a, b) => a.sequence - b.sequence).map(({ item }) => item);
  }
}
