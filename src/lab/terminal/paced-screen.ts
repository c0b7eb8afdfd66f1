import type { ByteWriter, Disposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

/** About 2 MB a second, which the terminal of a small laptop can draw. VS Code itself would queue without limit. */
const bytesPerMs = 2048;
/** A writer waits only if the screen is behind by more than this, so short output is never late. */
const behindMsMax = 8;
/** Writes up to this size are paced apart from larger ones, so that a prompt never waits for a flood's large write. */
const smallBytesMax = 2048;

/** Passes a terminal's output on as text. It joins small writes, and slows down a program that writes without end. */
export class PacedScreen implements Pick<ByteWriter, 'write'> {
  private readonly clock: Clock;
  private readonly show: (text: string) => void;
  private readonly decoder = new TextDecoder();
  private text = '';
  private flushing: Disposable | undefined;
  /** When the screen will have drawn all writes of each size. */
  private readonly drawnAtMs = { small: 0, large: 0 };

  constructor(clock: Clock, show: (text: string) => void) {
    this.clock = clock;
    this.show = show;
  }

  async write(chunk: Uint8Array): Promise<void> {
    this.text += this.decoder.decode(chunk, { stream: true });
    this.flushing ??= this.clock.schedule(0, () => this.flush());
    const nowMs = this.clock.elapsedMs();
    const size = chunk.length <= smallBytesMax ? 'small' : 'large';
    this.drawnAtMs[size] = Math.max(this.drawnAtMs[size], nowMs) + chunk.length / bytesPerMs;
    const waitMs = this.drawnAtMs[size] - nowMs - behindMsMax;
    if (waitMs > 0) await this.clock.sleep(waitMs);
  }

  /** Passes on all text now. */
  flush(): void {
    const { text } = this;
    this.flushing?.dispose();
    [this.text, this.flushing] = ['', undefined];
    if (text !== '') this.show(text);
  }
}
