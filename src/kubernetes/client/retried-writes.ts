import { type Disposable, messageOf } from '../../base/index.ts';
import { StatusError } from '../api/index.ts';
import type { Clock } from '../../platform/index.ts';

const retryMsInitial = 500;
const retryMsMax = 8000;

/** True if the API server works, and has refused this one request. A webhook may deny with any code. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof StatusError)) return false;
  const { code, reason, message } = error;
  if (reason === 'InternalError' || reason === 'StorageReadError') return true;
  return (code < 500 && code !== 429) || message.startsWith('admission webhook ');
}

/** Writes built-in objects. Users' webhooks, policies and quotas may refuse them, and must not stop the cluster. */
export class RetriedWrites implements Disposable {
  private readonly clock: Clock;
  private readonly report: (line: string) => void;
  private readonly timers = new Map<string, Disposable>();
  private isDisposed = false;

  constructor(clock: Clock, report: (line: string) => void) {
    this.clock = clock;
    this.report = report;
  }

  /**
   * Resolves after the first attempt. A refusal is reported once, and the write is repeated until it works, so it must
   * be idempotent. Rejects if the first attempt fails for another reason, such as a full disk.
   */
  async run(subject: string, write: () => Promise<unknown>): Promise<void> {
    if (this.isDisposed) return;
    try {
      await write();
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (this.isDisposed || this.timers.has(subject)) return;
      this.report(`${subject} is missing or wrong: ${messageOf(error)}`);
      this.retry(subject, write, retryMsInitial);
    }
  }

  dispose(): void {
    this.isDisposed = true;
    for (const timer of this.timers.values()) timer.dispose();
  }

  private retry(subject: string, write: () => Promise<unknown>, delayMs: number): void {
    if (this.isDisposed) return;
    const attempt = (): void =>
      void write().then(
        () => this.timers.delete(subject),
        () => this.retry(subject, write, Math.min(2 * delayMs, retryMsMax)),
      );
    this.timers.set(subject, this.clock.schedule(delayMs, attempt));
  }
}
