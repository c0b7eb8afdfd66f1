import type { Volume } from '../../../linux/kernel/index.ts';
import type { Reservation } from '../../../platform/index.ts';
import type { Pause } from '../engine-options.ts';

/** Room for the next change itself, and for the tables that a save writes too. */
const spareBytes = 64 * 1024;

/** The room for a tree of files whose save may write all of them. */
export interface ReservedTree {
  /** Runs a save with that room. Saves must not overlap. */
  spend(save: () => Promise<void>): Promise<void>;
  /** Makes a change that needs no save. It must use the pause that it gets, because containers write during a pause. */
  bypass(pause: Pause, change: (pause: Pause) => Promise<void>): Promise<void>;
  /** Gives the room back, because the changes are dropped. */
  release(): void;
}

/** From now on, the volume refuses a change unless each reservation has room for the whole volume. */
export function reserveTree(volume: Volume, reservations: readonly Reservation[]): ReservedTree {
  let changeCount = 0;
  let isBypassed = false;
  const neededBytes = (moreBytes = 0): number => Math.max(0, volume.storedBytesMax + moreBytes) + spareBytes;
  const settle = (bytes: number): void => {
    for (const reservation of reservations) reservation.settle(bytes);
  };

  volume.reserveRoom = (bytes) => {
    if (isBypassed) return true;
    const isReserved = reservations.every((each) => each.request(neededBytes(bytes), bytes < 0));
    if (isReserved) changeCount++;
    return isReserved;
  };
  return {
    async spend(save) {
      const savedCount = changeCount;
      const withAllRoom = reservations.reduce((inner, each) => () => each.spend(inner), save);
      await withAllRoom();
      settle(changeCount === savedCount ? 0 : neededBytes());
    },
    async bypass(pause, change) {
      isBypassed = true;
      try {
        await change(() => {
          const pausing = pause();
          isBypassed = pausing === undefined;
          return pausing?.then(() => {
            isBypassed = true;
          });
        });
      } finally {
        isBypassed = false;
      }
    },
    release: () => settle(0),
  };
}
