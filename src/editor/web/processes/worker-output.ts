import { type ByteReader, concatBytes, encodeText, serverText } from '../../../base/index.ts';

/** How much output may wait for its reader. Each write counts `writeBytes` more. */
const unreadBytesMax = 8 * 1024 * 1024;
const writeBytes = 64;

const droppedText = serverText(
  'drydock: Some output is left out here, because the program printed faster than it was read.',
);

/** What a Worker has printed. A Worker can't wait for a reader as a process does, so output beyond a limit is dropped. */
export class WorkerOutput implements ByteReader {
  private chunks: Uint8Array[] = [];
  private unreadBytes = 0;
  private isOver = false;
  private wakeReader: (() => void) | undefined;

  add(bytes: Uint8Array): void {
    if (this.isOver || bytes.length === 0 || this.unreadBytes === Number.POSITIVE_INFINITY) return;
    const isFull = this.unreadBytes > unreadBytesMax;
    this.chunks.push(isFull ? encodeText(`\n${droppedText}\n`) : bytes);
    this.unreadBytes += isFull ? Number.POSITIVE_INFINITY : bytes.length + writeBytes;
    this.wakeReader?.();
  }

  /** The reader still gets what was printed. */
  end(): void {
    this.isOver = true;
    this.wakeReader?.();
  }

  async read(): Promise<Uint8Array | undefined> {
    if (this.chunks.length === 0 && !this.isOver) await new Promise<void>((resolve) => (this.wakeReader = resolve));
    const { chunks } = this;
    this.chunks = [];
    this.unreadBytes = 0;
    return chunks.length > 1 ? concatBytes(chunks) : chunks[0];
  }

  cancel(): void {
    this.chunks = [];
    this.end();
  }
}
