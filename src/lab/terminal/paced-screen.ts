import type { ByteWriter, Disposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

/** About 2 MB a second, which the terminal of a small laptop can draw. VS Code itself would queue without limit. */
const bytesPerMs = 2048;
/** A writer waits only if the screen is behind by more than this, so short output is never late. */
const behindMsMax = 8;
/** A write of at most so many bytes is an echo or a prompt. It does not wait for a flood. */
const echoBytesMax = 16;

/** Passes a terminal's output on as text. It joins small writes, and slows down a program that writes without end. */
export class PacedScreen implements Pick<ByteWriter, 'write'> {
  private readonly clock: Clock;
  private readonly show: (text: string) => void;
  private readonly decoder = new TextDecoder();
  private text = '';
  private flushing: Disposable | undefined;
  /** When the screen will have drawn all that was written. */
  private drawnAtMs = 0;

  constructor(clock: Clock, show: (text: string) => void) {
    this.clock = clock;
    this.show = show;
  }

  async write(chunk: Uint8Array): Promise<void> {
    this.text += this.decoder.decode(chunk, { stream: true });
    this.flushing ??= this.clock.schedule(0, () => this.flush());
    const nowMs = this.clock.elapsedMs();
    this.drawnAtMs = Math.max(this.drawnAtMs, nowMs) + chunk.length / bytesPerMs;
    const waitMs = this.drawnAtMs - nowMs - behindMsMax;
    if (waitMs > 0 && chunk.length > echoBytesMax) await this.clock.sleep(waitMs);
  }

  /** Passes on all text now. */
  flush(): void {
    const { text } = this;
    this.flushing?.dispose();
    [this.text, this.flushing] = ['', undefined];
    if (text !== '') this.show(text);
  }
}
