import type { Volume } from '../../../linux/kernel/index.ts';
import type { Reservation } from '../../../platform/index.ts';

/** Room for the next change itself, and for the tables that a save writes too. */
const spareBytes = 64 * 1024;

/** The room for a tree of files whose save may write all of them. */
export interface ReservedTree {
  /** Runs a save with that room. Saves must not overlap. */
  spend(save: () => Promise<void>): Promise<void>;
  /** Gives the room back, because the changes are dropped. */
  release(): void;
}

/** From now on, the volume refuses a change unless the reservation has room for the whole volume. */
export function reserveTree(volume: Volume, reservation: Reservation): ReservedTree {
  let changeCount = 0;
  const neededBytes = (moreBytes = 0): number => Math.max(0, volume.storedBytesMax + moreBytes) + spareBytes;

  volume.reserveRoom = (bytes) => {
    const isReserved = reservation.request(neededBytes(bytes), bytes < 0);
    if (isReserved) changeCount++;
    return isReserved;
  };
  return {
    async spend(save) {
      const savedCount = changeCount;
      await reservation.spend(save);
      reservation.settle(changeCount === savedCount ? 0 : neededBytes());
    },
    release: () => reservation.settle(0),
  };
}
