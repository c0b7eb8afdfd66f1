import type { FileEvent } from './engine-events.ts';

/** The bytes in a data folder. The container and its child each count the same events. */
export class FolderSize {
  bytes = 0;
  /** All that was ever written. A change in place takes room on the computer's disk too, because a journal keeps it. */
  writtenBytes = 0;
  private readonly lengths = new Map<string, number>();

  of(path: string): number {
    return this.lengths.get(path) ?? 0;
  }

  /** What an event writes, with the zeros that make a file longer. */
  bytesWrittenBy(event: FileEvent, bytes?: Uint8Array): number {
    return 'at' in event ? Math.max(0, event.at - this.of(event.path)) + (bytes?.length ?? 0) : 0;
  }

  count(event: FileEvent, bytes?: Uint8Array): void {
    const { path } = event;
    this.writtenBytes += this.bytesWrittenBy(event, bytes);
    if (event.type === 'write') this.set(path, Math.max(this.of(path), event.at + (bytes?.length ?? 0)));
    else if (event.type === 'resize') this.set(path, event.at);
    else {
      if (event.type === 'rename') this.set(event.to, this.of(path));
      this.set(path, 0);
    }
  }

  private set(path: string, length: number): void {
    this.bytes += length - this.of(path);
    if (length === 0) this.lengths.delete(path);
    else this.lengths.set(path, length);
  }
}
