import { programDifferences } from '../../../base/index.ts';
import type { System } from '../../kernel/process/system.ts';
import { HttpProtocolError, type HttpReader } from './http-message.ts';

/** Bodies of requests are kept in memory. This is how much of them all servers of a container may hold. */
const heldBytesMax = 64 * 1024 * 1024;
const heldBytes = new WeakMap<System, number>();

/** What one request holds, from its first byte until it is answered or its client has left. */
export class RequestLife {
  /** Known only if somebody has called `whenOver`. */
  hasClientLeft = false;
  private readonly system: System;
  private readonly reader: HttpReader;
  private bytes = 0;
  private listeners: (() => void)[] | undefined;

  constructor(system: System, reader: HttpReader) {
    this.system = system;
    this.reader = reader;
  }

  /** Counts a part of the body. Throws HttpProtocolError if the container has no room for it. */
  hold(bytes: number): void {
    const held = (heldBytes.get(this.system) ?? 0) + bytes;
    if (held > heldBytesMax) {
      this.system.noteDifference(programDifferences.largeUploads(heldBytesMax / 2 ** 20).text);
      throw new HttpProtocolError(503);
    }
    heldBytes.set(this.system, held);
    this.bytes += bytes;
  }

  /** Calls the listener once: when the client leaves, or else after the response. */
  whenOver(listener: () => void): void {
    if (this.hasClientLeft) return listener();
    if (this.listeners !== undefined) return void this.listeners.push(listener);
    this.listeners = [listener];
    void this.reader.watchEnd(() => {
      this.hasClientLeft = true;
      this.tell();
    });
  }

  /** Gives everything back. */
  end(): void {
    if (this.bytes > 0) heldBytes.set(this.system, (heldBytes.get(this.system) ?? 0) - this.bytes);
    this.bytes = 0;
    this.reader.stopWatching();
    this.tell();
  }

  private tell(): void {
    for (const listener of this.listeners?.splice(0) ?? []) listener();
  }
}
