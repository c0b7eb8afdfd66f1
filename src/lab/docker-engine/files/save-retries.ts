import { createMutex, type Disposable, messageOf } from '../../../base/index.ts';
import type { Clock, Reservation } from '../../../platform/index.ts';

const retryDelayMs = 5000;
/** Room for the last try of what no container can be refused: its log, and its state. */
const lastTryBytes = 2 * 1024 * 1024;

type Save = () => Promise<void>;

/** Repeats failed saves until they work. So what a container leaves on a full disk is saved once there is room. */
export class SaveRetries {
  private readonly clock: Clock;
  private readonly reservation: Reservation;
  /** What each one saves, in words for the user. */
  private readonly pending = new Map<Save, string>();
  private readonly mutex = createMutex();
  private timer: Disposable | undefined;

  constructor(clock: Clock, reservation: Reservation) {
    this.clock = clock;
    this.reservation = reservation;
  }

  /** Holds room for the last try, if the disk has it. Call it when a container starts. */
  reserveRoom(): void {
    this.reservation.request(lastTryBytes, true);
  }

  add(save: Save, description: string): void {
    this.pending.set(save, description);
    this.timer ??= this.clock.schedule(retryDelayMs, () => {
      this.timer = undefined;
      void this.retry();
    });
  }

  has(save: Save): boolean {
    return this.pending.has(save);
  }

  /** Resolves when this save is no longer being repeated. */
  cancel(save: Save): Promise<void> {
    return this.mutex(async () => {
      this.pending.delete(save);
    });
  }

  /** Tries all saves for the last time. Rejects with what is lost, and why. */
  async close(): Promise<void> {
    const errors = await this.retry((save) => this.reservation.spend(save));
    this.reservation.settle(0);
    this.timer?.dispose();
    if (errors.length === 0) return;
    const lost = [...new Set(this.pending.values())].join(', ');
    throw new Error(`the latest changes in Docker are lost (${lost}): ${messageOf(errors[0])}`);
  }

  /** Resolves with the errors. */
  private retry(run = (save: Save) => save()): Promise<readonly unknown[]> {
    return this.mutex(async () => {
      const errors: unknown[] = [];
      for (const [save, description] of [...this.pending]) {
        try {
          await run(save);
          this.pending.delete(save);
        } catch (error) {
          errors.push(error);
          this.add(save, description);
        }
      }
      return errors;
    });
  }
}
