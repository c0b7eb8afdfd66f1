import type { Disposable } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';

const batchMs = 250;
/** 2 MB a second, which the terminal of a small laptop can draw. VS Code itself would queue without limit. */
const batchLengthMax = 500_000;

/** Joins the chunks of a followed log, so that a busy log does not redraw the window for each line. */
export class LogBatcher implements Disposable {
  private readonly clock: Clock;
  private readonly onBatch: (text: string, hasSkipped: boolean) => void;
  private pending = '';
  private hasSkipped = false;
  private timer: Disposable | undefined;

  /** `hasSkipped` is true if older text was dropped because the log is too fast to show. */
  constructor(clock: Clock, onBatch: (text: string, hasSkipped: boolean) => void) {
    this.clock = clock;
    this.onBatch = onBatch;
  }

  add(text: string): void {
    this.pending += text;
    if (this.pending.length > batchLengthMax) {
      this.pending = this.pending.slice(-batchLengthMax / 2);
      this.hasSkipped = true;
    }
    this.timer ??= this.clock.schedule(batchMs, () => this.flush());
  }

  /** Passes on the pending text now. */
  flush(): void {
    const { pending, hasSkipped } = this;
    this.timer?.dispose();
    this.timer = undefined;
    this.pending = '';
    this.hasSkipped = false;
    if (pending !== '') this.onBatch(pending, hasSkipped);
  }

  dispose(): void {
    this.timer?.dispose();
  }
}
