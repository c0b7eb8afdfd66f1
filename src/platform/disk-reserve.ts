import { codeOf } from '../base/index.ts';

/** The room on one disk. Both calls are synchronous, because a container's write is. They never throw. */
export interface DiskSpace {
  /** Infinity if the system does not tell. */
  freeBytes(): number;
  /**
   * Occupies so many bytes of the disk in all, in place of those of the last call. `full`: the disk has refused them.
   * `unsupported`: nothing can be occupied here. In both cases, nothing has changed.
   */
  occupy(bytes: number): 'occupied' | 'full' | 'unsupported';
}

/** The room for the unsaved changes of one tree of files. */
export interface Reservation {
  /** Asks for so many bytes in all. False: the disk is full. A change that `frees` room may use the last free bytes. */
  request(bytes: number, frees?: boolean): boolean;
  /** Says how many bytes are still needed, as after a save. */
  settle(bytes: number): void;
  /** Runs a save, and gives it the reserved room if it needs that. So `save` may be called again after ENOSPC. */
  spend(save: () => Promise<void>): Promise<void>;
  /** A save that writes in parts calls this before each one. The part before it is then on the disk. */
  beginPart(bytes: number): void;
}

const mebibyte = 1024 * 1024;
/** Containers leave this much free, so that the cluster can still store its objects. */
const marginBytes = 4 * mebibyte;
/** The reserve grows in such steps, so that few writes ask the system. */
const stepBytes = mebibyte / 4;
/** While so much is free, the reserve stays small. Otherwise each large write would be made twice. */
const plenty = { freeBytes: 4096 * mebibyte, occupiedBytesMax: 16 * mebibyte };

/**
 * Holds room on a disk for changes that were accepted in memory and are saved later. So another program that fills the
 * disk in between does not take it.
 */
export class DiskReserve {
  private readonly space: DiskSpace;
  /** The sum of all reservations, without what running saves have been given. */
  private reservedBytes = 0;
  /** What running saves have been given, and have not written yet. It only looks free. */
  private givenBytes = 0;
  private occupiedBytes = 0;
  /** Up to this sum, a request needs no look at the disk. */
  private checkedBytes = 0;
  /** After a refusal, the disk counts as full until it has so much room, or a change frees some. */
  private missedBytes = 0;
  /** The user's folders that have refused a change, by path. The function tells if it would still be refused. */
  private readonly fullFolders = new Map<string, () => boolean>();

  constructor(space: DiskSpace) {
    this.space = space;
  }

  /** True if the disk has too little room for a new change, or for the last one that was refused. */
  isFull(): boolean {
    const freeBytes = this.space.freeBytes();
    if (freeBytes + this.occupiedBytes >= this.missedBytes) this.missedBytes = 0;
    return freeBytes < marginBytes || this.missedBytes > 0;
  }

  /** How many more bytes can be reserved now, without the cluster's room. Infinity if the system does not tell. */
  availableBytes(): number {
    const takenBytes = this.reservedBytes + this.givenBytes + marginBytes + stepBytes;
    return Math.max(0, this.space.freeBytes() + this.occupiedBytes - takenBytes);
  }

  /** Starts with no bytes. Settle it at 0 when its files are dropped. */
  createReservation(): Reservation {
    let ownBytes = 0;
    let givenBytes = 0;
    let writtenBytes = 0;
    let partBytes = 0;
    const setSave = (given: number, written: number): void => {
      this.givenBytes += Math.max(0, given - written) - Math.max(0, givenBytes - writtenBytes);
      [givenBytes, writtenBytes] = [given, written];
    };
    const hold = (bytes: number): void => {
      this.reservedBytes += bytes - ownBytes;
      ownBytes = bytes;
    };
    /** Gives the reserved room back to the disk, for a save. False if there is none. */
    const give = (): boolean => {
      const bytes = ownBytes;
      setSave(givenBytes + bytes, writtenBytes);
      hold(0);
      if (bytes > 0) this.shrink(Math.min(this.reservedBytes, Math.max(0, this.occupiedBytes - bytes)));
      return bytes > 0;
    };
    const takeBack = (): void => {
      hold(ownBytes + givenBytes);
      setSave(0, 0);
    };
    /** A save that fills the disk even for a moment can end etcd. */
    const makeRoomFor = (bytes: number): void => {
      if (ownBytes > 0 && this.space.freeBytes() < bytes + marginBytes) give();
    };
    return {
      request: (bytes, frees = false) => {
        const growthBytes = Math.max(0, bytes - givenBytes - ownBytes);
        if (this.cover(this.reservedBytes + growthBytes, frees)) {
          hold(ownBytes + growthBytes);
          if (frees) this.missedBytes = 0;
          return true;
        }
        // A running save has its bytes on the disk twice. The room that its end gives back must not end the report.
        if (!frees) this.missedBytes = 2 * marginBytes + growthBytes + this.reservedBytes + this.givenBytes;
        return false;
      },
      settle: (bytes) => {
        hold(Math.max(0, bytes - givenBytes));
        this.shrink(Math.max(this.reservedBytes, plenty.occupiedBytesMax));
        this.cover(this.reservedBytes, true); // changes during a save may count on the room that it was given
      },
      spend: async (save) => {
        makeRoomFor(ownBytes);
        try {
          await repeatWhileFull(() => {
            partBytes = 0;
            setSave(givenBytes, 0); // a failed try may have removed what it has written
            return save();
          }, give);
        } catch (error) {
          takeBack();
          this.cover(this.reservedBytes, true);
          throw error;
        }
        takeBack();
      },
      beginPart: (bytes) => {
        setSave(givenBytes, writtenBytes + partBytes);
        partBytes = bytes;
        makeRoomFor(bytes);
      },
    };
  }

  /** True if a folder of the user can grow by so many bytes now. It leaves the cluster's room, as it may share its disk. */
  hasRoomIn(path: string, { freeBytes }: Pick<DiskSpace, 'freeBytes'>, bytes: number): boolean {
    const isFull = (): boolean => freeBytes() < bytes + this.givenBytes + marginBytes;
    if (!isFull()) return true;
    this.fullFolders.set(path, isFull);
    return false;
  }

  /** The paths of the user's folders that have refused a change, and are still full. */
  listFullFolders(): readonly string[] {
    for (const [path, isFull] of this.fullFolders) if (!isFull()) this.fullFolders.delete(path);
    return [...this.fullFolders.keys()];
  }

  /** Gives all room back. Call it when the lab has stopped. */
  release(): void {
    this.shrink(0);
  }

  /** Makes sure that the disk has so many bytes for all reservations together. */
  private cover(bytes: number, frees: boolean): boolean {
    if (bytes <= this.checkedBytes) return true;
    const wantedBytes = frees ? bytes : Math.ceil(bytes / stepBytes) * stepBytes;
    const neededBytes = wantedBytes + this.givenBytes + (frees ? 0 : marginBytes);
    const spareBytes = this.space.freeBytes() + this.occupiedBytes - neededBytes;
    const occupiedBytes = spareBytes > plenty.freeBytes ? Math.min(wantedBytes, plenty.occupiedBytesMax) : wantedBytes;
    if (spareBytes < 0 || !this.grow(occupiedBytes)) return false;
    this.checkedBytes = wantedBytes;
    return true;
  }

  private grow(bytes: number): boolean {
    if (bytes <= this.occupiedBytes) return true;
    const outcome = this.space.occupy(bytes);
    if (outcome === 'occupied') this.occupiedBytes = bytes;
    return outcome !== 'full';
  }

  private shrink(bytes: number): void {
    if (bytes < this.occupiedBytes && this.space.occupy(bytes) === 'occupied') this.occupiedBytes = bytes;
    this.checkedBytes = this.occupiedBytes;
  }
}

async function repeatWhileFull(save: () => Promise<void>, makeRoom: () => boolean): Promise<void> {
  while (true) {
    try {
      return await save();
    } catch (error) {
      if (!isDiskFull(error) || !makeRoom()) throw error;
    }
  }
}

/** True if a write to the machine's disk has failed for lack of space. */
export const isDiskFull = (error: unknown): boolean => codeOf(error) === 'ENOSPC' || codeOf(error) === 'EDQUOT';
