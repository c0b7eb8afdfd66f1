import { type Disposable, toDisposable } from '../../base/index.ts';
import type { History, KeyRange } from './commands.ts';
import type { Mvcc } from './mvcc/mvcc.ts';
import { RangeIndex } from './range-index.ts';
import { type Change, isInRange, StoreError, type StoreEvent, type WatchRequest } from './store.ts';

/** A part of the history ends with the revision that reaches one of these. */
const batch = { revisionsMax: 10_000, eventsMax: 1000, bytesMax: 1024 * 1024 };

interface Watcher {
  readonly request: WatchRequest;
  /** It gets no published change before this revision. */
  readonly firstRevision: number;
}

/** Hands changes to watchers in revision order. A listener may write or watch from inside its callback. */
export class WatchHub {
  private readonly mvcc: Mvcc;
  private readonly watchers = new RangeIndex<Watcher>();
  private readonly queue: Change[] = [];
  private isDelivering = false;

  constructor(mvcc: Mvcc) {
    this.mvcc = mvcc;
  }

  /** Sends what the watcher has missed before it returns. current: the newest revision that has been published. */
  watch(request: WatchRequest, current: number): Disposable {
    const startRevision = request.startRevision === 0 ? current + 1 : request.startRevision;
    if (startRevision < this.mvcc.firstWatchable) {
      request.onClose(new StoreError('compacted'));
      return toDisposable(() => undefined);
    }
    const missed = [...this.changes(request, startRevision, current)];
    const added = this.watchers.add(request, { request, firstRevision: Math.max(startRevision, current + 1) });
    this.inOrder(() => {
      for (const { events, revision } of missed) request.onEvents(events, revision);
    });
    return added;
  }

  /** See Etcd.history. current: the newest revision that has been published. */
  history(range: KeyRange, startRevision: number, current: number): History {
    if (startRevision < this.mvcc.firstWatchable) throw new StoreError('compacted');
    const changes: Change[] = [];
    const last = Math.min(current, startRevision + batch.revisionsMax - 1);
    let [eventCount, bytes] = [0, 0];
    for (const change of this.changes(range, startRevision, last)) {
      changes.push(change);
      eventCount += change.events.length;
      for (const { keyValue } of change.events) bytes += keyValue.value.bytes().length;
      if (eventCount >= batch.eventsMax || bytes >= batch.bytesMax)
        return { changes, nextRevision: change.revision + 1 };
    }
    return { changes, nextRevision: Math.max(startRevision, last + 1) };
  }

  publish(change: Change): void {
    if (this.watchers.isEmpty) return;
    this.queue.push(change);
    this.inOrder();
  }

  close(error: StoreError): void {
    for (const { request } of this.watchers.takeAll()) request.onClose(error);
  }

  /** If a listener writes, its change is sent after all watchers have seen the one before. */
  private inOrder(first?: () => void): void {
    if (this.isDelivering) return first?.();
    this.isDelivering = true;
    try {
      first?.();
      for (let next = this.queue.shift(); next !== undefined; next = this.queue.shift()) this.deliver(next);
    } finally {
      this.isDelivering = false;
    }
  }

  private deliver({ events, revision }: Change): void {
    const [only] = events;
    if (only !== undefined && events.length === 1) {
      for (const group of this.watchers.find(only.key)) send(group, events, revision);
      return;
    }
    const shares = new Map<ReadonlySet<Watcher>, StoreEvent[]>();
    for (const event of events)
      for (const group of this.watchers.find(event.key))
        if (shares.get(group)?.push(event) === undefined) shares.set(group, [event]);
    for (const [group, share] of shares) send(group, share, revision);
  }

  /** The changes in a range from one revision to another, including both. */
  private *changes(range: KeyRange, first: number, last: number): Generator<Change, void, undefined> {
    for (let revision = first; revision <= last; revision++) {
      const events = this.mvcc.changeAt(revision)?.events.filter(({ key }) => isInRange(range, key)) ?? [];
      if (events.length > 0) yield { revision, events };
    }
  }
}

function send(watchers: ReadonlySet<Watcher>, events: readonly StoreEvent[], revision: number): void {
  for (const { request, firstRevision } of watchers) if (revision >= firstRevision) request.onEvents(events, revision);
}
