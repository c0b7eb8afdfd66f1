import { serverText } from '../../base/index.ts';
import type { Mvcc } from './mvcc/mvcc.ts';
import { type Change, type KeyValue, StoreError } from './store.ts';

/**
 * How many bytes of keys and values the store on disk takes. etcd: --quota-backend-bytes. A snapshot holds the quota
 * and its reserve at most, and a log twice as much. That must stay below 2 GiB, because recovery reads whole files.
 */
export const quotaBytes = 768 * 1024 * 1024;

/** To clean up, keys must be able to grow a little. So smaller growth may go further beyond the quota. */
const reserves = [
  { growthBytes: 256, share: 1.25 }, // like the mark of a deletion, or a renewed Lease
  { growthBytes: 4096, share: 1.125 }, // like the last status of a pod
] as const;
/** About what a record needs besides its key and its value. */
const recordBytes = 48;

/** Counts the bytes of the newest state. It only asks for the length of values that the log encodes anyway. */
export class Quota {
  private readonly mvcc: Mvcc;
  private readonly bytesMax: number;
  private bytes = 0;

  constructor(mvcc: Mvcc, bytesMax: number) {
    this.mvcc = mvcc;
    this.bytesMax = bytesMax;
    for (const state of mvcc.statesFrom('', mvcc.revision)) this.bytes += sizeOf(state);
  }

  /** Call it with every change. */
  count({ events }: Change): void {
    for (const { type, keyValue, previous } of events)
      this.bytes += (type === 'put' ? sizeOf(keyValue) : 0) - (previous === undefined ? 0 : sizeOf(previous));
  }

  get isReached(): boolean {
    return this.bytes >= this.bytesMax;
  }

  /** Throws StoreError no-space if there is no room for a key's new value. */
  admit(key: string, valueBytes: number): void {
    if (!this.isReached) return;
    const previous = this.mvcc.head(key);
    if (previous === undefined || !this.hasRoomFor(valueBytes - previous.value.bytes().length)) throw this.refusal();
  }

  private hasRoomFor(growth: number): boolean {
    return (
      growth <= 0 ||
      reserves.some(({ growthBytes, share }) => growth <= growthBytes && this.bytes < share * this.bytesMax)
    );
  }

  refusal(): StoreError {
    return new StoreError(
      'no-space',
      serverText(
        "etcdserver: mvcc: database space exceeded: the lab stores at most {0} MiB of objects. Delete what you don't need, first the workload that makes so many or so large objects",
        Math.ceil(this.bytesMax / 2 ** 20),
      ),
    );
  }
}

const sizeOf = ({ key, value }: KeyValue): number => recordBytes + key.length + value.bytes().length;
