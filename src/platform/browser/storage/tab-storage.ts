import { codeOf, Emitter, type Listen } from '../../../base/index.ts';
import { realClock } from '../../real/clock.ts';
import { tabFiles } from '../files/tab-files.ts';
import type { StorageState } from './batch-writer.ts';
import { openIndexedDb } from './indexed-db.ts';
import type { RecordStore } from './records.ts';
import { storeTree, type TreeStorage } from './store-tree.ts';
import { acquireTabLock, type TabLockOptions, takeOverTabLock } from './tab-lock.ts';

/** What `openTabStorage` stores, and how it gets the lock. */
export interface TabStorageOptions {
  /** The folders to store, such as /home. None is below another. */
  readonly roots: readonly string[];
  /** The name of the database and of the Web Lock. Default: drydock. */
  readonly name?: string;
  /** True to take over from another tab. */
  readonly takeOver?: boolean;
  /** How long the other tab may take to hand over. Default: 5 seconds. */
  readonly handOverMs?: number;
  /** Runs when another tab takes over, before the last flush. It can save editors and stop the lab. */
  readonly beforeHandOver?: () => Promise<void>;
  /** Runs when the quota is full. If it resolves with true, it has deleted something, and the write is tried again. */
  readonly makeRoom?: () => Promise<boolean>;
}

const states = new Emitter<StorageState>();
let storage: TreeStorage | undefined;
let isLockLost = false;

/** Fires when storing fails, works again, or has stopped for good. After `stopped`, the tab needs a reload. */
export const onStorageState: Listen<StorageState> = states.event;

/** True once another tab takes over. If storing stops without that, the site's data was deleted. */
export const isTakenOver = (): boolean => isLockLost;

/**
 * Gets the Web Lock, loads the stored files into the tab's file system, and stores their changes from then on. Call it
 * before anything uses the roots. After `open-elsewhere`, call it again with `takeOver`. Rejects if IndexedDB fails.
 */
export async function openTabStorage(
  options: TabStorageOptions,
): Promise<'opened' | 'open-elsewhere' | 'newer-format'> {
  if (storage !== undefined) throw new Error('the storage of this tab was opened before');
  const { roots, name = 'drydock', takeOver = false, handOverMs = 5000, beforeHandOver, makeRoom } = options;
  let opening: Promise<unknown> | undefined;
  const lockOptions: TabLockOptions = {
    name,
    clock: realClock,
    async handOver() {
      isLockLost = true;
      await opening;
      try {
        await Promise.resolve().then(beforeHandOver).finally(flush);
      } finally {
        storage?.stop();
      }
    },
    onStolen() {
      isLockLost = true;
      const stop = () => storage?.stop();
      opening?.then(stop, stop);
    },
  };
  const lock = await (takeOver ? takeOverTabLock(lockOptions, handOverMs) : acquireTabLock(lockOptions));
  if (lock === undefined) return 'open-elsewhere';

  const store = retryWithRoom(openIndexedDb(name), makeRoom);
  const opened = storeTree(tabFiles, roots, store, realClock).then((result) => {
    if (result === 'newer-format') return result;
    storage = result;
    storage.onState((state) => states.fire(state));
    return 'opened' as const;
  });
  opening = opened;
  try {
    return await opened;
  } finally {
    if (storage === undefined) lock.dispose();
  }
}

function retryWithRoom(store: RecordStore, makeRoom: TabStorageOptions['makeRoom']): RecordStore {
  return {
    ...store,
    write: (batch) =>
      store.write(batch).catch(async (error: unknown) => {
        if (codeOf(error) !== 'ENOSPC' || (await makeRoom?.().catch(() => false)) !== true) throw error;
        await store.write(batch);
      }),
  };
}

/**
 * Resolves when all changes so far are durable, and at once if there are none or no storage is open. Rejects with the
 * code ENOSPC if the quota is full, EROFS if storing has stopped, and EIO otherwise.
 */
export const flush = (): Promise<void> => storage?.flush() ?? Promise.resolve();
