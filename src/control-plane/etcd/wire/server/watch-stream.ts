import { createDeferred, type Deferred, type Disposable } from '../../../../base/index.ts';
import type { KeyRange } from '../../commands.ts';
import { StoreError, type StoreEvent } from '../../store.ts';
import { enums, type Received, type Sent } from '../messages.ts';
import { toEvent, weightOf } from './answers.ts';
import { toKeyRange } from './requests.ts';
import { smallBytes } from './room.ts';
import { headerOf, type Served } from './served.ts';

/** A stream's queue takes no more when it holds this much. Its values are the store's own, not copies. */
const queueBytesMax = 1024 * 1024;
/** What a response without events counts for. */
const responseBytes = 512;
/** etcd: --max-request-bytes and gRPC's overhead. */
const fragmentBytesMax = 2 * 1024 * 1024;
/** etcd: --experimental-watch-progress-notify-interval. */
const progressIntervalMs = 600_000;
/** How often a large response asks for room. */
const retryMs = 100;
/** The id in a response that is for no watcher, or for all. */
const noId = -1n;

interface Watcher {
  readonly id: bigint;
  readonly range: KeyRange;
  readonly request: Received<'WatchCreateRequest'>;
  /** While it is behind: the first revision that it has not got. */
  nextRevision: number;
  /** While it is not behind: its watch of the store. */
  live?: Disposable;
  /** True if it got no events since the last round of progress notifications. */
  isQuiet: boolean;
}

/** A response that waits. Its events are converted only when it is their turn. */
interface Waiting {
  readonly response: Sent<'WatchResponse'>;
  readonly bytes: number;
  readonly events?: readonly StoreEvent[];
  readonly watcher?: Watcher;
}

/**
 * The watchers of one client. If the client reads too slowly, a watcher falls behind: it stops listening, and later
 * pulls what it has missed from the history. etcd: api/v3rpc/watch.go, mvcc/watchable_store.go.
 */
export class WatchStream {
  private readonly served: Served;
  private readonly signal: AbortSignal;
  private readonly watchers = new Map<bigint, Watcher>();
  private readonly behind = new Set<Watcher>();
  private readonly queue: Waiting[] = [];
  private queuedBytes = 0;
  private nextId = 0n;
  private owesProgress = false;
  private isClosed = false;
  private failure: unknown;
  private change: Deferred<void> | undefined;
  private progressTimer: Disposable | undefined;

  constructor(served: Served, signal: AbortSignal) {
    this.served = served;
    this.signal = signal;
    signal.addEventListener('abort', () => this.close());
  }

  /** Goes on after the last request, until the signal aborts. */
  async *answer(requests: AsyncIterable<Received<'WatchRequest'>>): AsyncIterable<Sent<'WatchResponse'>> {
    if (this.signal.aborted) return;
    this.read(requests).catch((error: unknown) => this.close(error));
    this.notifyLater();
    try {
      while (!this.isClosed) {
        const waiting = this.queue.shift();
        if (waiting !== undefined) yield* this.send(waiting);
        else if (this.behind.size > 0) await this.catchUp();
        else if (this.owesProgress) this.reportProgress();
        else await this.changed();
      }
      if (this.failure !== undefined) throw this.failure;
    } finally {
      this.close();
    }
  }

  private async read(requests: AsyncIterable<Received<'WatchRequest'>>): Promise<void> {
    for await (const { createRequest, cancelRequest, progressRequest } of requests) {
      while (this.queuedBytes >= queueBytesMax && !this.isClosed) await this.changed();
      if (this.isClosed) return;
      if (createRequest !== undefined) this.create(createRequest);
      else if (cancelRequest !== undefined) this.cancel(cancelRequest.watchId);
      else if (progressRequest !== undefined) this.reportProgress();
    }
  }

  private create(request: Received<'WatchCreateRequest'>): void {
    const { served } = this;
    const range = toKeyRange({ ...request, key: request.key.length === 0 ? Uint8Array.of(0) : request.key });
    const refuse = (cancelReason: string) => this.tell({ watchId: noId, created: true, canceled: true, cancelReason });
    if (range.rangeEnd !== undefined && range.key >= range.rangeEnd) return refuse('mvcc: watcher range is empty');
    if (request.watchId !== 0n && this.watchers.has(request.watchId))
      return refuse('mvcc: duplicate watch ID provided on the WatchStream');
    if (!served.room.take('watchers')) return refuse(new StoreError('too-many-requests').message);
    while (request.watchId === 0n && this.watchers.has(this.nextId)) this.nextId++;
    const id = request.watchId === 0n ? this.nextId++ : request.watchId;
    const { revision } = served.member.etcd.status();
    const nextRevision = request.startRevision > 0n ? Number(request.startRevision) : revision + 1;
    const watcher = { id, range, request, nextRevision, isQuiet: true };
    this.watchers.set(id, watcher);
    this.tell({ watchId: id, created: true });
    this.follow(watcher);
  }

  private cancel(id: bigint): void {
    const watcher = this.watchers.get(id);
    if (watcher === undefined) return;
    this.remove(watcher);
    this.tell({ watchId: id, canceled: true });
  }

  /** Listens to the store, or gets in line to catch up. */
  private follow(watcher: Watcher): void {
    const { etcd } = this.served.member;
    if (watcher.nextRevision <= etcd.status().revision) return void this.behind.add(watcher);
    watcher.live = etcd.watch({
      ...watcher.range,
      startRevision: watcher.nextRevision,
      onEvents: (events, revision) => {
        if (this.queuedBytes < queueBytesMax) return this.deliver(watcher, events, revision);
        watcher.live?.dispose();
        watcher.nextRevision = revision;
        this.behind.add(watcher);
      },
      onClose: (error) => this.end(watcher, error),
    });
  }

  /** Gives the first watcher in line a part of what it has missed. */
  private async catchUp(): Promise<void> {
    await this.served.room.turn();
    const { etcd } = this.served.member;
    const [watcher] = this.behind;
    if (watcher === undefined) return;
    this.behind.delete(watcher);
    try {
      const { changes, nextRevision } = etcd.history(watcher.range, watcher.nextRevision);
      watcher.nextRevision = nextRevision;
      const events = changes.flatMap((change) => change.events);
      this.deliver(watcher, events, nextRevision - 1);
      this.follow(watcher);
    } catch (error) {
      this.end(watcher, error);
    }
  }

  /** As in etcd, a watcher whose revision was compacted keeps its id until the client cancels it. */
  private end({ id }: Watcher, error: unknown): void {
    if (!(error instanceof StoreError && error.code === 'compacted')) return this.close(error);
    const compactRevision = BigInt(this.served.member.etcd.status().compactRevision);
    this.tell({ header: headerOf(this.served, 0), watchId: id, canceled: true, compactRevision });
  }

  private deliver(watcher: Watcher, all: readonly StoreEvent[], revision: number): void {
    const { filters, prevKv } = watcher.request;
    const events = all.filter(({ type }) => !filters.includes(enums.eventType.indexOf(type)));
    if (events.length === 0) return;
    watcher.isQuiet = false;
    const bytes = events.reduce((sum, event) => sum + eventWeight(event, prevKv), responseBytes);
    this.push({ response: { header: headerOf(this.served, revision), watchId: watcher.id }, bytes, events, watcher });
  }

  /** The answer promises that all events up to its revision were sent. So it waits for watchers that are behind. */
  private reportProgress(): void {
    this.owesProgress = this.behind.size > 0;
    if (!this.owesProgress) this.tell({ watchId: noId });
  }

  private notifyLater(): void {
    this.progressTimer = this.served.clock.schedule(progressIntervalMs, () => {
      for (const watcher of this.watchers.values()) {
        const isUpToDate = watcher.live !== undefined && !this.behind.has(watcher) && this.queuedBytes < queueBytesMax;
        if (watcher.request.progressNotify && watcher.isQuiet && isUpToDate) this.tell({ watchId: watcher.id });
        watcher.isQuiet = true;
      }
      this.notifyLater();
    });
  }

  private async *send({ response, bytes, events = [], watcher }: Waiting): AsyncIterable<Sent<'WatchResponse'>> {
    const { room, clock } = this.served;
    this.queuedBytes -= bytes;
    this.wake();
    if (watcher === undefined) return yield response;
    const { prevKv, fragment } = watcher.request;
    const parts = split(events, prevKv, fragment ? fragmentBytesMax : Number.POSITIVE_INFINITY);
    for (const part of parts) {
      const heldBytes = part.bytes > smallBytes ? part.bytes : 0;
      if (!room.couldHave('eventBytes', heldBytes)) throw new StoreError('too-many-requests');
      if (heldBytes > 0) await room.turn();
      while (!room.take('eventBytes', heldBytes)) {
        await clock.sleep(retryMs, this.signal);
        if (this.isClosed) return;
      }
      try {
        const converted = part.events.map((event) => toEvent(event, prevKv));
        yield { ...response, events: converted, fragment: part !== parts.at(-1) };
      } finally {
        room.give('eventBytes', heldBytes);
      }
    }
  }

  private tell(response: Sent<'WatchResponse'>): void {
    this.push({ response: { header: headerOf(this.served), ...response }, bytes: responseBytes });
  }

  private push(waiting: Waiting): void {
    this.queue.push(waiting);
    this.queuedBytes += waiting.bytes;
    this.wake();
  }

  private remove(watcher: Watcher): void {
    watcher.live?.dispose();
    this.watchers.delete(watcher.id);
    this.behind.delete(watcher);
    this.served.room.give('watchers');
  }

  private close(failure?: unknown): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.failure = failure;
    this.progressTimer?.dispose();
    for (const watcher of this.watchers.values()) this.remove(watcher);
    this.wake();
  }

  private changed(): Promise<void> {
    this.change ??= createDeferred();
    return this.change.promise;
  }

  private wake(): void {
    this.change?.resolve();
    this.change = undefined;
  }
}

function eventWeight({ type, keyValue, previous }: StoreEvent, hasPrevious: boolean): number {
  return weightOf(keyValue, type === 'delete') + (hasPrevious && previous !== undefined ? weightOf(previous) : 0);
}

/** Each part has at least one event. */
function split(events: readonly StoreEvent[], hasPrevious: boolean, bytesMax: number) {
  const parts: { readonly events: StoreEvent[]; bytes: number }[] = [];
  for (const event of events) {
    const [last, bytes] = [parts.at(-1), eventWeight(event, hasPrevious)];
    if (last === undefined || last.bytes + bytes >= bytesMax) parts.push({ events: [event], bytes });
    else {
      last.events.push(event);
      last.bytes += bytes;
    }
  }
  return parts;
}
