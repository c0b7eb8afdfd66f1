import { createDeferred, type Deferred, messageOf } from '../base/index.ts';
import type { Disk } from '../world/index.ts';
import type { ReviveValue } from './commands.ts';
import { Machine } from './machine/machine.ts';
import { openPast, type PastOptions } from './past/past.ts';
import { firstRevision } from './past/segment.ts';
import { quotaBytes } from './quota.ts';
import { type Change, type Store, StoreError, type TxnResult } from './store.ts';
import { openLastRevision } from './wal/last-revision.ts';
import { openLog } from './wal/log.ts';
import { RecordWriter } from './wal/record.ts';
import { recover } from './wal/recovery.ts';
import { describeDamages, salvage } from './wal/salvage.ts';
import { WatchHub } from './watch.ts';

/** No snapshot is made before the log has this length. */
const logBytesMin = 4 * 1024 * 1024;

export interface DiskStoreOptions {
  readonly disk: Disk;
  /** Turns bytes read at recovery into values again. */
  readonly revive: ReviveValue;
  /** A snapshot is made when the log is longer than the last snapshot and longer than this. */
  readonly logBytesMin?: number;
  /** Beyond so many bytes of keys and values, writes that grow the store are refused. */
  readonly quotaBytes?: number;
  /** Called for each write that the quota refuses. */
  readonly onFull?: () => void;
  /** True if the store is known to have had data. If it is empty now, it is damaged. */
  readonly hadData?: boolean;
  /** If given, a damaged store opens with everything that can be read. Called with a description of what is lost. */
  readonly onSalvage?: (report: string) => void;
  /** Called once if the disk fails, with the cause. From then on, the store takes no writes. */
  readonly onFailure?: (cause: string) => void;
  /** Where old revisions are kept, for reads with `past`. Default: nowhere. */
  readonly past?: PastOptions;
}

/** A write that waits for its fdatasync. */
interface Pending {
  readonly change: Change;
  readonly result: TxnResult;
  readonly answer: Deferred<TxnResult>;
}

/**
 * The store on disk. A transaction is decided at once from the newest state. It goes into the log together with all
 * others that arrived during the last fdatasync (group commit). It is answered, readable and watched after its own
 * fdatasync. If the disk fails, every later write is refused: changes that are not on disk were never acknowledged.
 * Throws StoreError corrupt if the files are damaged and onSalvage is not given, and DiskError if the disk fails.
 */
export async function openDiskStore(options: DiskStoreOptions): Promise<Store> {
  const { disk, onSalvage } = options;
  let recovered = await recover(disk, options.revive, options.hadData);
  const { mvcc, damages } = recovered;
  if (damages.length > 0) {
    if (onSalvage === undefined) throw new StoreError('corrupt', describeDamages(damages));
    recovered = await salvage(disk, recovered);
    onSalvage(describeDamages(damages));
  }
  const past = options.past && openPast(options.past, disk, options.revive);
  const bytesMax = options.quotaBytes ?? quotaBytes;
  const machine = new Machine({ revive: options.revive, quotaBytes: bytesMax }, mvcc);
  const log = await openLog(disk, recovered, options.logBytesMin ?? logBytesMin, bytesMax, past?.takeReplaced);
  if (recovered.obsolete.length > 0) past?.takeReplaced();
  const lastRevision = await openLastRevision(disk);
  const hub = new WatchHub(mvcc);
  let durableRevision = mvcc.revision;
  lastRevision.note(durableRevision);
  let pending: Pending[] = [];
  /** The first one has the bytes of `pending`. The disk may still be writing the bytes of the second one. */
  let writers: readonly [RecordWriter, RecordWriter] = [new RecordWriter(disk.crc32), new RecordWriter(disk.crc32)];
  for (const writer of writers) writer.reserveDurable();
  let flushing: Promise<void> | undefined;
  let failure: StoreError | undefined;
  /** True once the store refuses new writes. */
  let closing = false;

  const fail = (error: unknown, waiting: readonly Pending[]) => {
    if (failure === undefined) options.onFailure?.(messageOf(error));
    failure = new StoreError('unavailable', `the store's disk failed: ${messageOf(error)}`);
    for (const { answer } of waiting) answer.reject(failure);
    for (const { answer } of pending) answer.reject(failure);
    pending = [];
  };

  const flush = async (): Promise<void> => {
    await Promise.resolve(); // puts all writes of this turn of the event loop into one batch
    while (pending.length > 0 && failure === undefined) {
      const group = pending;
      const [writer, other] = writers;
      [pending, writers] = [[], [other, writer]];
      writer.firstDurable(durableRevision);
      try {
        await log.write(writer.bytes());
      } catch (error) {
        fail(error, group);
        break;
      }
      writer.clear();
      writer.reserveDurable();
      for (const { change, result, answer } of group) {
        durableRevision = change.revision;
        hub.publish(change);
        answer.resolve(result);
      }
      lastRevision.note(durableRevision);
      await log.shorten(durableRevision);
    }
    flushing = undefined; // in the same turn as the last look at `pending`, so that no write is left waiting
  };

  /** A refusal shows the newest state, so it may be sent only after that state is on disk. */
  const refuseDurably = (refused: TxnResult): TxnResult => {
    if (failure !== undefined) throw failure;
    return refused;
  };

  return {
    range(request) {
      if (past !== undefined && request.past === true && (request.revision || durableRevision) < mvcc.compactRevision)
        return past.range(request).then((result) => ({ ...result, revision: durableRevision }));
      try {
        return Promise.resolve(
          mvcc.range({ ...request, revision: request.revision || durableRevision }, durableRevision),
        );
      } catch (error) {
        return Promise.reject(error);
      }
    },
    txn(request) {
      if (failure !== undefined) return Promise.reject(failure);
      if (closing) return Promise.reject(closedError());
      const { answer: result, change } = machine.txn(request);
      if (result instanceof StoreError) {
        options.onFull?.();
        return Promise.reject(result);
      }
      if (change === undefined)
        return flushing === undefined ? Promise.resolve(result) : flushing.then(() => refuseDurably(result));
      const answer = createDeferred<TxnResult>();
      try {
        writers[0].change(change);
      } catch (error) {
        fail(error, [{ change, result, answer }]); // the change is in the head but can't be written to the log
        return answer.promise;
      }
      pending.push({ change, result, answer });
      flushing ??= flush();
      return answer.promise;
    },
    watch: (request) => hub.watch(request, durableRevision),
    async compact(revision) {
      while (log.snapshotting !== undefined) await log.snapshotting;
      mvcc.compact(Math.min(revision, durableRevision));
    },
    status: () => ({
      revision: durableRevision,
      compactRevision: mvcc.compactRevision,
      earliestRevision: Math.max(
        firstRevision,
        Math.min(mvcc.compactRevision, past?.earliestRevision ?? mvcc.compactRevision),
      ),
      keyCount: mvcc.keyCount,
      diskBytes: log.diskBytes,
    }),
    async close() {
      closing = true;
      while (flushing !== undefined) await flushing;
      failure ??= closedError();
      hub.close(failure);
      await log.close();
      await past?.close();
      await lastRevision.close();
    },
  };
}

function closedError(): StoreError {
  return new StoreError('closed', 'the store is closed');
}
