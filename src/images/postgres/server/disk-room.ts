import type { Volume } from '../../../linux/kernel/index.ts';
import type { DiskReserve, Reservation } from '../../../platform/index.ts';

const mebibyte = 1024 * 1024;
/** Room for what the engine can't refuse: its log, a checkpoint, a rollback and DROP TABLE. */
const spareBytesMax = 8 * mebibyte;
/** What a saved change takes on the disk, compared with its bytes. */
const savedFactor = 1.1;
/** With less room, it matters that a running save counts twice. */
const tightBytes = 64 * mebibyte;

/** A server's room on the computer's disk. It never includes the room that containers leave to the cluster. */
export class DiskRoom {
  private readonly reserve: DiskReserve;
  private readonly spare: Reservation;
  private spareBytes = 0;
  private isClosed = false;

  constructor(reserve: DiskReserve) {
    this.reserve = reserve;
    this.spare = reserve.createReservation();
  }

  /** How much statements may write now. Infinity for a volume that is only in memory. */
  async writableBytes(volume: Volume): Promise<number> {
    if (volume.reserveRoom === undefined) return Infinity;
    if (this.reserve.availableBytes() < tightBytes) await awaitSave(volume);
    if (this.isClosed || !volume.reserveRoom(0) || !this.spare.request(spareBytesMax)) return 0;
    this.spareBytes = spareBytesMax;
    return this.reserve.availableBytes() / savedFactor;
  }

  /** For a write that the volume has refused: reserves its room, from the spare room if need be. False: there is none. */
  async makeRoom(volume: Volume, bytes: number): Promise<boolean> {
    await awaitSave(volume);
    while (volume.reserveRoom?.(bytes) === false) {
      if (this.spareBytes === 0) return false;
      this.spareBytes -= mebibyte;
      this.spare.settle(this.spareBytes);
    }
    return true;
  }

  dispose(): void {
    this.isClosed = true;
    this.spareBytes = 0;
    this.spare.settle(0);
  }
}

/** A failure is left to the sync before the next answer to a client. */
const awaitSave = async (volume: Volume): Promise<void> => volume.sync?.().catch(() => undefined);
