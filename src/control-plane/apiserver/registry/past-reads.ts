import { newStatusError } from '../../../kubernetes/api/index.ts';
import type { Deadline } from '../call.ts';

/** So many revisions may wait. Each can need seconds, and a request has a minute. */
const waitingMax = 8;
const retryAfterSeconds = 5;

/**
 * The queue for reads of compacted revisions, which the store finds in its old files, one revision after the other. All
 * reads that wait for the same revision run together, because the graph asks for many resources at once.
 */
export class PastReads {
  /** The reads of each revision whose turn has not come yet, in order. */
  private readonly waiting = new Map<number, (() => Promise<unknown>)[]>();
  private isRunning = false;

  /**
   * Runs a read in its turn. Rejects with 429 if too many revisions wait, and with 504 if nobody waits for the answer
   * any more.
   */
  run<T>(revision: number, deadline: Omit<Deadline, 'atMs'> | undefined, read: () => Promise<T>): Promise<T> {
    const reads = this.waiting.get(revision) ?? [];
    if (reads.length === 0 && this.waiting.size >= waitingMax)
      return Promise.reject(
        newStatusError(429, 'TooManyRequests', 'too many old revisions are being read, please try again later', {
          retryAfterSeconds,
        }),
      );
    this.waiting.set(revision, reads);
    return new Promise((resolve, reject) => {
      reads.push(() => {
        const isWanted = deadline?.expired !== true && deadline?.isAbandoned?.() !== true;
        const result = isWanted
          ? read()
          : Promise.reject(newStatusError(504, 'Timeout', 'nobody waits for this request any more'));
        return result.then(resolve, reject);
      });
      if (!this.isRunning) void this.runAll();
    });
  }

  private async runAll(): Promise<void> {
    this.isRunning = true;
    for (const [revision, reads] of this.waiting) {
      this.waiting.delete(revision);
      await Promise.all(reads.map((read) => read()));
    }
    this.isRunning = false;
  }
}
