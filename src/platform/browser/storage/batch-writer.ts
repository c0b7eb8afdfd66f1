import { createDeferred, type Deferred, type Disposable, Emitter } from '../../../base/index.ts';
import type { Clock } from '../../world.ts';
import { FileError } from '../files/file-error.ts';
import type { RecordStore, RecordValue } from './records.ts';

/** How long a change waits if nobody flushes, and how long after a failed batch. */
export const writeDelaysMs = { usual: 100, afterFailure: 5000 } as const;

/** How storing goes. */
export type StorageState =
  | 'storing'
  /** The browser's quota is full. Changes stay in memory, and are stored once there is room. */
  | 'full'
  /** The database has failed for another reason. This is also tried again. */
  | 'failing'
  /** Another tab has taken over, or the site's data was deleted. Nothing is stored any more. */
  | 'stopped';

/**
 * Collects changes of records, and writes all that are waiting as one batch, one batch at a time. So the store always
 * has the state of one moment.
 */
export class BatchWriter {
  private readonly states = new Emitter<StorageState>();
  private readonly store: RecordStore;
  private readonly clock: Clock;
  /** A key that was never sent needs no deletion. So short-lived files leave nothing waiting while the quota is full. */
  private readonly sentKeys: Set<string>;
  private waiting = new Map<string, RecordValue | undefined>();
  private running: Promise<void> | undefined;
  /** The result of the next batch, if somebody waits for it. */
  private next: Deferred<void> | undefined;
  private timer: Disposable | undefined;
  private state: StorageState = 'storing';
  /** Fires when the state changes. It starts as `storing`. */
  readonly onState = this.states.event;

  constructor(store: RecordStore, storedKeys: Iterable<string>, clock: Clock) {
    this.store = store;
    this.sentKeys = new Set(storedKeys);
    this.clock = clock;
  }

  /** Puts a record, or deletes it for undefined. Bytes are copied only when their batch starts. */
  set(key: string, value: RecordValue | undefined): void {
    if (this.state === 'stopped') return;
    if (value === undefined && !this.sentKeys.has(key)) this.waiting.delete(key);
    else this.waiting.set(key, value);
    this.writeLater();
  }

  /** Resolves when all changes so far are durable. Rejects with ENOSPC, EIO, or EROFS after a stop. */
  flush(): Promise<void> {
    if (this.state === 'stopped') return Promise.reject(new FileError('EROFS'));
    if (this.waiting.size === 0) return this.running ?? Promise.resolve();
    if (this.running === undefined) return this.start();
    this.next ??= createDeferred();
    return this.next.promise;
  }

  /** Starts no more batches, and drops the changes that wait. */
  stop(): void {
    this.timer?.dispose();
    this.waiting.clear();
    this.next?.reject(new FileError('EROFS'));
    this.next = undefined;
    this.enter('stopped');
  }

  private writeLater(): void {
    if (this.timer !== undefined || this.running !== undefined || this.state === 'stopped') return;
    this.timer = this.clock.schedule(writeDelaysMs[this.state === 'storing' ? 'usual' : 'afterFailure'], () => {
      this.timer = undefined;
      this.flush().catch(() => undefined); // onState reports it
    });
  }

  private start(): Promise<void> {
    this.timer?.dispose();
    this.timer = undefined;
    this.running = this.writeWaiting().finally(() => {
      const { next } = this;
      this.running = undefined;
      this.next = undefined;
      if (next !== undefined) this.flush().then(next.resolve, next.reject);
      else if (this.waiting.size > 0) this.writeLater();
    });
    return this.running;
  }

  private async writeWaiting(): Promise<void> {
    const changes = this.waiting;
    this.waiting = new Map();
    const newKeys = [...changes.keys()].filter((key) => !this.sentKeys.has(key));
    for (const key of newKeys) this.sentKeys.add(key);
    const batch = new Map(
      [...changes].map(([key, value]) => [key, value instanceof Uint8Array ? value.slice() : value]),
    );

    try {
      await this.store.write(batch);
    } catch (error) {
      const code = error instanceof FileError ? error.code : 'EIO';
      const later = this.waiting;
      this.waiting = new Map();
      // Only a full quota tells for sure that nothing was written.
      if (code === 'ENOSPC') for (const key of newKeys) this.sentKeys.delete(key);
      for (const [key, value] of [...changes, ...later]) this.set(key, value);
      if (code === 'EROFS') this.stop();
      else this.enter(code === 'ENOSPC' ? 'full' : 'failing');
      throw error;
    }
    for (const [key, value] of changes) if (value === undefined) this.sentKeys.delete(key);
    this.enter('storing');
  }

  private enter(state: StorageState): void {
    if (this.state === state || this.state === 'stopped') return;
    this.state = state;
    this.states.fire(state);
  }
}
