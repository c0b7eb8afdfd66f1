import type { Readable, Writable } from 'node:stream';
import { type EmscriptenModule, type StreamOperations, errnoError, openFlags, statOf, viewOf } from './emscripten.ts';
import { wake } from './waiting.ts';

/** Reading stops when so much waits to be read. */
const inboxBytesMax = 256 * 1024;

/** ioctl(2): FIONBIO. */
const setNonBlocking = 0x5421;

/** The bits of Endpoint.state(). lib/_drydock/descriptors.py has the same. */
export const readable = 1;
const writable = 2;

/**
 * What is behind a descriptor that is no file: a socket, a pipe, or a standard stream. Nothing here blocks. Python asks
 * for the state, and waits until the endpoint wakes it.
 */
export class Endpoint {
  /** The code of an error, such as ECONNREFUSED. */
  error: string | undefined;
  /** False while a socket is not connected. */
  isOpen = true;
  referenceCount = 1;
  readonly mode: number = 0o140666;
  protected source: Readable | undefined;
  protected sink: Writable | undefined;
  private readonly inbox: Buffer[] = [];
  private inboxBytes = 0;
  private isReading = false;
  private hasEnded = false;

  /** Connects the endpoint. It starts to read when Python first asks, so a child can take the source instead. */
  attach(source: Readable | undefined, sink: Writable | undefined): this {
    this.source = source;
    this.sink = sink;
    for (const stream of new Set([source, sink]))
      stream?.on('error', (error: NodeJS.ErrnoException) => this.fail(error.code));
    sink?.on('drain', () => wake(this));
    return this;
  }

  get streams(): { readonly source: Readable | undefined; readonly sink: Writable | undefined } {
    return { source: this.source, sink: this.sink };
  }

  /** Which of the wanted bits are set. */
  state(wanted: number): number {
    if (this.error !== undefined) return wanted;
    if (wanted & readable) this.startReading();
    const canRead = this.inbox.length > 0 || this.hasEnded;
    return wanted & ((canRead ? readable : 0) | (this.isOpen && this.sink?.writableNeedDrain !== true ? writable : 0));
  }

  /** Returns the number of bytes, or the code of an error. */
  read(target: Buffer): number | string {
    this.startReading();
    if (this.inbox.length === 0) return this.error ?? (this.hasEnded ? 0 : 'EAGAIN');
    let filled = 0;
    for (let chunk = this.inbox[0]; chunk !== undefined && filled < target.length; chunk = this.inbox[0]) {
      const count = chunk.copy(target, filled);
      filled += count;
      if (count < chunk.length) this.inbox[0] = chunk.subarray(count);
      else this.inbox.shift();
    }
    this.inboxBytes -= filled;
    if (this.inboxBytes < inboxBytesMax) this.source?.resume();
    return filled;
  }

  /** The next bytes, which stay to be read. */
  peek(length: number): Uint8Array {
    return Buffer.concat(this.inbox, Math.min(length, this.inboxBytes));
  }

  /** Returns the number of bytes, or the code of an error. */
  write(bytes: Buffer): number | string {
    if (this.error !== undefined) return this.error;
    if (this.sink?.writable !== true) return this.sink === undefined ? 'ENOTCONN' : 'EPIPE';
    this.sink.write(Buffer.from(bytes));
    return bytes.length;
  }

  /** Drops one reference. The last one closes the endpoint. */
  release(): void {
    if (--this.referenceCount > 0) return;
    this.close();
    this.fail('EBADF');
  }

  fail(code: string | undefined): void {
    this.error ??= code ?? 'EIO';
    wake(this);
  }

  protected close(): void {
    this.sink?.end();
    this.source?.destroy();
  }

  private startReading(): void {
    const { source } = this;
    if (this.isReading || source === undefined) return;
    this.isReading = true;
    this.hasEnded = source.readableEnded;
    source.on('data', (chunk: Buffer) => {
      this.inbox.push(chunk);
      this.inboxBytes += chunk.length;
      if (this.inboxBytes >= inboxBytesMax) source.pause();
      wake(this);
    });
    source.on('end', () => {
      this.hasEnded = true;
      wake(this);
    });
  }
}

/** Gives an endpoint a descriptor of the interpreter: the lowest free one, or the named one. */
export function openEndpoint(
  module: EmscriptenModule,
  node: Endpoint,
  descriptor?: number,
  fields: object = {},
): number {
  const orThrow = (result: number | string) => {
    if (typeof result === 'string') throw errnoError(module, result);
    return result;
  };
  const operations: StreamOperations<Endpoint> = {
    read: (_, heap, offset, length) => orThrow(node.read(viewOf(heap, offset, length))),
    write: (_, heap, offset, length) => orThrow(node.write(viewOf(heap, offset, length))),
    getattr: () => statOf({ mode: node.mode }),
    ioctl(stream, request, pointer) {
      if (request !== setNonBlocking) throw errnoError(module, 'ENOTTY');
      stream.flags = (stream.flags & ~openFlags.nonBlocking) | (module.HEAP32[pointer / 4] ? openFlags.nonBlocking : 0);
      return 0;
    },
    dup: () => void node.referenceCount++,
    close: () => node.release(),
  };
  const stream = { node, path: '', flags: openFlags.readWrite, position: 0, seekable: false, stream_ops: operations };
  return module.FS.createStream({ ...stream, ...fields }, descriptor).fd;
}

/** Undefined for a file, and for a descriptor that is not open. */
export function endpointOf({ FS }: EmscriptenModule, descriptor: number): Endpoint | undefined {
  const node = FS.streams[descriptor]?.node;
  return node instanceof Endpoint ? node : undefined;
}
