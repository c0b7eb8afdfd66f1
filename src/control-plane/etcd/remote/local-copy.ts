import { createDeferred } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ReviveValue } from '../commands.ts';
import { deleteEvent, putEvent } from '../mvcc/history.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { afterAllKeys, type KeyValue, StoreError, type StoreEvent } from '../store.ts';
import { WatchHub } from '../watch.ts';
import { enums, type Received, type Sent } from '../wire/index.ts';
import { answerMsMax, type Endpoint, type Endpoints, headers, requestMsMax, retryMs } from './endpoints.ts';
import { everyKey, keyValueOf, readRange } from './requests.ts';

/**
 * All keys of an etcd in this process. One watch keeps them up to date. It watches every key, so it gets every
 * revision: a gap or a repeat is noticed, and it needs no notes of progress.
 */
export class Copy {
  mvcc = new Mvcc();
  hub = new WatchHub(this.mvcc);
  private readonly endpoints: Endpoints;
  private readonly revive: ReviveValue;
  private readonly clock: Clock;
  private readonly waiting = new Set<{ readonly revision: number; resolve(): void }>();
  private watching = new AbortController();
  private isLost = false;

  constructor(endpoints: Endpoints, revive: ReviveValue, clock: Clock) {
    this.endpoints = endpoints;
    this.revive = revive;
    this.clock = clock;
    endpoints.onSwitch = () => this.watching.abort();
  }

  /** Reads all keys. The watchers of the older copy must then start again. */
  async load(onPage?: (items: readonly KeyValue[]) => void): Promise<void> {
    const all = { key: '', rangeEnd: afterAllKeys };
    const { items, revision } = await readRange(this.endpoints, all, this.revive, onPage);
    const older = this.hub;
    this.mvcc = new Mvcc(revision, revision === 1 ? 0 : revision);
    for (const item of items) this.mvcc.restore(item);
    this.hub = new WatchHub(this.mvcc);
    this.isLost = false;
    older.close(new StoreError('compacted'));
    this.release();
  }

  /** Says that the copy has revisions that etcd does not have: it was restored from a backup. */
  discard(): void {
    this.isLost = true;
    this.watching.abort();
  }

  /** Follows etcd until the endpoints are closed. */
  async follow(): Promise<void> {
    const { signal } = this.endpoints.closing;
    while (!signal.aborted) {
      const endpoint = this.endpoints.current;
      const watching = (this.watching = new AbortController());
      try {
        await (this.isLost ? this.load() : this.watch(endpoint, watching.signal));
      } catch (error) {
        if (!watching.signal.aborted) this.endpoints.leave(endpoint, error);
        await this.clock.sleep(retryMs, signal);
      }
      watching.abort();
    }
  }

  /** Resolves when the copy has a revision. Rejects with a StoreError if that takes too long. */
  async reach(revision: number): Promise<void> {
    if (revision <= this.mvcc.revision && !this.isLost) return;
    if (this.endpoints.closing.signal.aborted) throw new StoreError('closed');
    const { promise, resolve, reject } = createDeferred<void>();
    const wait = { revision, resolve };
    const before = this.mvcc.revision;
    const timers = [
      this.clock.schedule(answerMsMax, () => this.mvcc.revision === before && this.watching.abort()),
      this.clock.schedule(requestMsMax, () => reject(new StoreError('timed-out'))),
    ];
    this.waiting.add(wait);
    await promise.finally(() => {
      this.waiting.delete(wait);
      for (const timer of timers) timer.dispose();
    });
    if (this.endpoints.closing.signal.aborted) throw new StoreError('closed');
  }

  /** The endpoints must be closed first. */
  close(): void {
    this.watching.abort();
    this.hub.close(new StoreError('closed'));
    for (const wait of this.waiting) wait.resolve();
  }

  /** Returns if the changes after the copy's revision are gone. Else it ends only with an error. */
  private async watch({ client }: Endpoint, signal: AbortSignal): Promise<void> {
    const createRequest = { ...everyKey, startRevision: BigInt(this.mvcc.revision + 1) };
    for await (const answer of client.watch(onlyRequest({ createRequest }, signal), { headers, signal })) {
      if (signal.aborted) break;
      if (answer.compactRevision > 0n || !this.apply(answer.events)) return this.discard();
      if (answer.canceled) throw new Error(answer.cancelReason);
      this.release();
    }
    throw new Error('the watch has ended');
  }

  /** etcd sends only whole revisions. Returns false if the events don't fit to the copy. */
  private apply(received: readonly Received<'Event'>[]): boolean {
    const { mvcc } = this;
    let events: StoreEvent[] = [];
    for (const [index, { type, kv }] of received.entries()) {
      if (kv === undefined || Number(kv.modRevision) !== mvcc.revision + 1) return false;
      const { key, value, modRevision, lease } = keyValueOf(kv, this.revive);
      const previous = mvcc.head(key);
      if (enums.eventType[type] === 'put') events.push(putEvent(key, value, modRevision, previous, lease));
      else if (previous === undefined) return false;
      else events.push(deleteEvent(previous, modRevision));
      if (received[index + 1]?.kv?.modRevision === kv.modRevision) continue;
      for (const event of events) mvcc.stage(event);
      this.hub.publish(mvcc.commit(events));
      events = [];
    }
    return true;
  }

  private release(): void {
    for (const wait of this.waiting) if (wait.revision <= this.mvcc.revision) wait.resolve();
  }
}

/** The requests of a watch. They stay open, because their end may end the watch. */
async function* onlyRequest(request: Sent<'WatchRequest'>, signal: AbortSignal) {
  yield request;
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
}
