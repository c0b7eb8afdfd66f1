import { FileError, type FileErrorCode } from '../files/file-error.ts';
import type { RecordStore, RecordValue } from './records.ts';

interface Request<T> {
  readonly result: T;
  readonly error: Error | null;
  onsuccess: (() => void) | null;
  onerror: (() => void) | null;
}

interface ObjectStore {
  get(key: string): Request<RecordValue | undefined>;
  getAll(): Request<RecordValue[]>;
  getAllKeys(): Request<string[]>;
  add(value: RecordValue, key: string | number): unknown;
  put(value: RecordValue, key: string | number): unknown;
  delete(key: string | number): unknown;
}

interface Transaction {
  readonly error: Error | null;
  objectStore(name: string): ObjectStore;
  commit(): void;
  abort(): void;
  oncomplete: (() => void) | null;
  onabort: (() => void) | null;
}

interface Database {
  createObjectStore(name: string): unknown;
  transaction(names: string[], mode: 'readonly' | 'readwrite', options: { durability: 'strict' }): Transaction;
  close(): void;
  onversionchange: (() => void) | null;
}

declare const indexedDB: {
  open(name: string): Request<Database> & { transaction: Transaction; onupgradeneeded: (() => void) | null };
};

/** A tab is fenced out for so many later starts. */
const fencesMax = 1000;

const codesByErrorName = new Map<string, FileErrorCode>([
  ['QuotaExceededError', 'ENOSPC'],
  ['ConstraintError', 'EROFS'],
]);

/**
 * The RecordStore in an IndexedDB database.
 *
 * Each claim gets the next epoch, and leaves a fence with the number of the one before. Each batch adds its own epoch's
 * fence and deletes it again, which aborts the batch if the fence is there. This needs no answer from the tab, so a tab
 * that hangs in the middle of a batch does not block the next one.
 */
export function openIndexedDb(name: string): RecordStore {
  let connection: Database | undefined;
  let hasRead = false;
  let epoch: number | undefined;

  async function transact<T>(mode: 'readonly' | 'readwrite', run: (transaction: Transaction) => T): Promise<T> {
    try {
      connection ??= await connect(name, !hasRead);
      return await completionOf(connection.transaction(['records', 'fences'], mode, { durability: 'strict' }), run);
    } catch (error) {
      connection?.close(); // the browser may have lost it
      connection = undefined;
      if (error instanceof FileError) throw error;
      throw Object.assign(new FileError(codesByErrorName.get((error as Error | null)?.name ?? '') ?? 'EIO'), {
        cause: error,
      });
    }
  }

  async function startEpoch(): Promise<number> {
    const last = await transact('readwrite', (transaction) => {
      const fences = transaction.objectStore('fences');
      const request = fences.get('epoch');
      request.onsuccess = () => {
        const before = Number(request.result ?? 0);
        fences.put(before + 1, 'epoch');
        fences.put(0, before);
        fences.delete(before - fencesMax);
      };
      return request;
    });
    return Number(last.result ?? 0) + 1;
  }

  return {
    get: async (key) =>
      (await transact('readonly', (transaction) => transaction.objectStore('records').get(key))).result,

    async claim() {
      // With a full quota the files must still load, so that the user can delete some. The first batch then fences.
      epoch = await startEpoch().catch((error: FileError) =>
        error.code === 'ENOSPC' ? undefined : Promise.reject(error),
      );
      const read = await transact('readonly', requestRecords);
      hasRead = true;
      return read();
    },

    async write(batch) {
      epoch ??= await startEpoch();
      const fence = epoch;
      await transact('readwrite', (transaction) => {
        transaction.objectStore('fences').add(0, fence);
        transaction.objectStore('fences').delete(fence);
        const records = transaction.objectStore('records');
        for (const [key, value] of batch) if (value === undefined) records.delete(key);
        for (const [key, value] of batch) if (value !== undefined) records.put(value, key);
        transaction.commit();
      });
    },
  };
}

/** Reads all records without a claim, so a tab that has the database goes on storing. */
export async function readIndexedDb(name: string): Promise<ReadonlyMap<string, RecordValue>> {
  const connection = await connect(name, true);
  const transaction = connection.transaction(['records'], 'readonly', { durability: 'strict' });
  const read = await completionOf(transaction, requestRecords).finally(() => connection.close());
  return read();
}

/** Returns a function that gives the records, once the transaction is complete. */
function requestRecords(transaction: Transaction): () => Map<string, RecordValue> {
  const records = transaction.objectStore('records');
  const keys = records.getAllKeys();
  const values = records.getAll();
  return () => {
    const names = keys.result;
    return new Map(values.result.map((value, index) => [names[index] as string, value]));
  };
}

/** If the database was deleted after it was read, later batches would make only a part of the files. So that is EROFS. */
function connect(name: string, mayCreate: boolean): Promise<Database> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name);
    request.onupgradeneeded = () => {
      if (mayCreate) for (const store of ['records', 'fences']) request.result.createObjectStore(store);
      else {
        reject(new FileError('EROFS'));
        request.transaction.abort();
      }
    };
    request.onerror = () => reject(request.error);
    request.onsuccess = () => {
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
  });
}

function completionOf<T>(transaction: Transaction, run: (transaction: Transaction) => T): Promise<T> {
  return new Promise((resolve, reject) => {
    transaction.onabort = () => reject(transaction.error);
    try {
      const result = run(transaction);
      transaction.oncomplete = () => resolve(result);
    } catch (error) {
      reject(error);
      transaction.abort(); // or else it would commit the requests so far
    }
  });
}
