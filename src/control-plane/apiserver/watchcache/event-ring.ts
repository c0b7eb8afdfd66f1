import type { CacheEvent } from './cache-event.ts';

/** The latest events of one resource, in revision order. compaction.ts limits the events of all resources together. */
export class EventRing {
  private events: CacheEvent[] = [];
  /** All events after this revision are here. */
  private completeAfter: number;

  constructor(completeAfter: number) {
    this.completeAfter = completeAfter;
  }

  /** A watch may start after this revision or a later one. */
  get oldestRevision(): number {
    return this.completeAfter;
  }

  push(event: CacheEvent): void {
    this.events.push(event);
  }

  /** The events after revision, oldest first. */
  after(revision: number): readonly CacheEvent[] {
    const first = this.firstAfter(revision);
    return first === 0 ? this.events : this.events.slice(first);
  }

  /** Removes the events up to this revision, including it. */
  forget(revision: number): void {
    const first = this.firstAfter(revision);
    if (first === 0) return;
    this.completeAfter = (this.events[first - 1] as CacheEvent).revision;
    this.events = this.events.slice(first);
  }

  private firstAfter(revision: number): number {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.events[middle] as CacheEvent).revision <= revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
