import { createMutex, type Disposable } from '../../../base/index.ts';
import type { Inquiry } from './poll-checks.ts';

/** How often logs and other answers are asked for while a step waits for them, in ms. */
const inquiryPeriodMs = 700;

interface PollerOptions {
  create(): Inquiry;
  /** Must not reject. */
  ask(inquiry: Inquiry): Promise<unknown>;
  /** Called when answers have come, and when the next round may begin. */
  onDue(): void;
  schedule(delayMs: number, run: () => void): Disposable;
}

/** Paces the inquiry of the shown step. */
export class Poller implements Disposable {
  inquiry: Inquiry;
  private readonly options: PollerOptions;
  private mutex = createMutex();
  private hasAsked = false;
  private timer: Disposable | undefined;

  constructor(options: PollerOptions) {
    this.options = options;
    this.inquiry = options.create();
  }

  /** Begins a round if one is due. True once everything has been asked for at least once. */
  poll(): boolean {
    this.timer ??= this.options.schedule(0, () => void this.ask());
    return this.hasAsked;
  }

  /** Runs one more round, after the one in flight. */
  async refresh(): Promise<void> {
    const { inquiry } = this;
    await this.mutex(() => this.options.ask(inquiry));
  }

  /** Forgets all answers, also those that are still on their way. */
  reset(): void {
    this.inquiry = this.options.create();
    this.timer?.dispose();
    this.timer = undefined;
    this.hasAsked = false;
    this.mutex = createMutex();
  }

  dispose(): void {
    this.reset();
  }

  private async ask(): Promise<void> {
    const { inquiry, options } = this;
    await this.refresh();
    if (inquiry !== this.inquiry) return;
    this.hasAsked = true;
    this.timer = options.schedule(inquiryPeriodMs, () => {
      this.timer = undefined;
      options.onDue();
    });
    options.onDue();
  }
}
