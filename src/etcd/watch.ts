import { type Disposable, toDisposable } from '../base/index.ts';
import type { History, KeyRange } from './commands.ts';
import type { Mvcc } from './mvcc/mvcc.ts';
import { type Change, isInRange, StoreError, type StoreEvent, type WatchRequest } from './store.ts';

/** A part of the history ends with the revision that reaches one of these. */
const batch = { revisionsMax: 10_000, eventsMax: 1000, bytesMax: 1024 * 1024 };

interface Watcher {
  readonly request: WatchRequest;
  /** The next revision to send to this watcher. */
  nextRevision: number;
}

/** Hands changes to watchers in revision order. A listener may write or watch from inside its callback. */
export class WatchHub {
  private readonly mvcc: Mvcc;
  private readonly watchers = new Set<Watcher>();
  private readonly queue: Change[] = [];
  private publishing = false;

  constructor(mvcc: Mvcc) {
    this.mvcc = mvcc;
  }

  /** current: the newest revision that has been published. */
  watch(request: WatchRequest, current: number): Disposable {
    const watcher: Watcher = {
      request,
      nextRevision: request.startRevision === 0 ? current + 1 : request.startRevision,
    };
    if (watcher.nextRevision < this.mvcc.firstWatchable) {
      request.onClose(new StoreError('compacted'));
      return toDisposable(() => undefined);
    }
    for (let revision = watcher.nextRevision; revision <= current; revision++) {
      const change = this.mvcc.changeAt(revision);
      if (change !== undefined) deliver(watcher, change);
    }
    this.watchers.add(watcher);
    return toDisposable(() => this.watchers.delete(watcher));
  }

  /** See Etcd.history. current: the newest revision that has been published. */
  history(range: KeyRange, startRevision: number, current: number): History {
    if (startRevision < this.mvcc.firstWatchable) throw new StoreError('compacted');
    const changes: Change[] = [];
    const last = Math.min(current, startRevision + batch.revisionsMax - 1);
    let [revision, eventCount, bytes] = [startRevision, 0, 0];
    for (; revision <= last && eventCount < batch.eventsMax && bytes < batch.bytesMax; revision++) {
      const events = this.mvcc.changeAt(revision)?.events.filter(({ key }) => isInRange(range, key)) ?? [];
      if (events.length > 0) changes.push({ revision, events });
      eventCount += events.length;
      for (const { keyValue } of events) bytes += keyValue.value.bytes().length;
    }
    return { changes, nextRevision: revision };
  }

  publish(change: Change): void {
    this.queue.push(change);
    if (this.publishing) return; // a listener wrote: the loop below sends this change after all watchers have seen the one before
    this.publishing = true;
    try {
      for (let next = this.queue.shift(); next !== undefined; next = this.queue.shift()) {
        for (const watcher of this.watchers) deliver(watcher, next);
      }
    } finally {
      this.publishing = false;
    }
  }

  close(error: StoreError): void {
    const watchers = [...this.watchers];
    this.watchers.clear();
    for (const watcher of watchers) watcher.request.onClose(error);
  }
}

function deliver(watcher: Watcher, change: Change): void {
  if (change.revision < watcher.nextRevision) return;
  watcher.nextRevision = change.revision + 1;
  const { request } = watcher;
  let events: readonly StoreEvent[];
  if (change.events.length === 1) {
    if (!isInRange(request, (change.events[0] as StoreEvent).key)) return;
    events = change.events;
  } else {
    events = change.events.filter((event) => isInRange(request, event.key));
    if (events.length === 0) return;
  }
  request.onEvents(events, change.revision);
}
