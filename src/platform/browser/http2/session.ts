// This is not HTTP/2 on the wire. Both ends are always this module, so its frames are the simplest that carry streams:
// a byte that says whether bytes or a signal in JSON follow, the stream's number, and the length.
import { EventEmitter } from 'node:events';
import type { HttpSocket } from '../http/incoming.ts';
import { codedError } from '../net/driver.ts';
import { type Headers, Http2Stream, type Signal, type StreamOwner } from './stream.ts';

const frameTypes = { bytes: 0xf0, signal: 0xf1 };
const headBytes = 9;
/** Larger writes take several frames. A signal has one, and the API server allows headers of 1 MiB. */
const bytesPerFrame = 64 * 1024;
const signalBytesMax = 4 * 1024 * 1024;
const methodsWithoutBody: readonly unknown[] = ['GET', 'HEAD', 'DELETE'];

/** Node.js' `ClientHttp2Session` and `ServerHttp2Session`. Settings and windows only tune the real protocol. */
export class Http2Session extends EventEmitter implements StreamOwner {
  readonly socket: HttpSocket;
  readonly isServer: boolean;
  connecting = false;
  closed = false;
  destroyed = false;
  /** A client has the server's address. */
  private readonly origin: URL | undefined;
  private readonly streams = new Map<number, Http2Stream>();
  private lastId = 0;
  private unread: Buffer = Buffer.alloc(0);

  constructor(socket: HttpSocket, origin?: URL) {
    super();
    this.socket = socket;
    this.origin = origin;
    this.isServer = origin === undefined;
    socket.on('data', (bytes: Buffer) => this.onData(bytes)).on('error', (error) => this.destroy(error));
    for (const event of ['end', 'close']) socket.on(event, () => this.destroy());
    socket.resume();
  }

  request(given: Headers = {}, options: { readonly endStream?: boolean; readonly signal?: AbortSignal } = {}) {
    if (this.closed || this.destroyed) throw codedError('ERR_HTTP2_INVALID_SESSION', 'The session has been destroyed');
    const scheme = this.origin?.protocol.slice(0, -1);
    const headers = { ':method': 'GET', ':path': '/', ':scheme': scheme, ':authority': this.origin?.host, ...given };
    const stream = this.add(this.lastId + 1);
    stream.sendHeaders(headers, options.endStream ?? methodsWithoutBody.includes(headers[':method']));
    const { signal } = options;
    const onAbort = () =>
      stream.destroy(Object.assign(codedError('ABORT_ERR', 'The operation was aborted'), { name: 'AbortError' }));
    if (signal?.aborted) onAbort();
    signal?.addEventListener('abort', onAbort);
    return stream.once('close', () => signal?.removeEventListener('abort', onAbort));
  }

  setLocalWindowSize(): void {}

  /** A connection in memory is never lost unnoticed, so nothing needs to be sent. */
  ping(answer: (error: Error | null, ms: number) => void): boolean {
    setImmediate(answer, this.destroyed ? codedError('ERR_HTTP2_PING_CANCEL', 'HTTP2 ping cancelled') : null, 0);
    return true;
  }

  ref(): void {
    this.socket.ref?.();
  }

  unref(): void {
    this.socket.unref?.();
  }

  /** Closes after the open streams. */
  close(onClose?: () => void): void {
    if (onClose !== undefined) this.once('close', onClose);
    this.closed = true;
    if (this.streams.size === 0) this.socket.end(() => this.destroy());
  }

  destroy(error?: Error): void {
    if (this.destroyed) return;
    this.destroyed = true;
    for (const stream of this.streams.values()) stream.abandon(error);
    this.socket.destroy();
    process.nextTick(() => {
      if (error !== undefined) this.emit('error', error);
      this.emit('close');
    });
  }

  send(id: number, content: Signal | Buffer): void {
    if (!(content instanceof Uint8Array)) this.sendFrame(frameTypes.signal, id, Buffer.from(JSON.stringify(content)));
    else
      for (let start = 0; start < content.length; start += bytesPerFrame)
        this.sendFrame(frameTypes.bytes, id, content.subarray(start, start + bytesPerFrame));
  }

  forget(id: number): void {
    this.streams.delete(id);
    if (this.closed && !this.destroyed) this.close();
  }

  private sendFrame(type: number, id: number, payload: Buffer): void {
    const head = Buffer.alloc(headBytes, type);
    head.writeUInt32BE(id, 1);
    head.writeUInt32BE(payload.length, 5);
    if (this.socket.writable) this.socket.write(Buffer.concat([head, payload]));
  }

  private add(id: number): Http2Stream {
    const stream = new Http2Stream(this, id);
    this.lastId = id;
    this.streams.set(id, stream);
    return stream;
  }

  private onData(bytes: Buffer): void {
    this.unread = this.unread.length === 0 ? bytes : Buffer.concat([this.unread, bytes]);
    while (this.unread.length >= headBytes && !this.destroyed) {
      const { unread } = this;
      const [type, id, length] = [unread[0], unread.readUInt32BE(1), unread.readUInt32BE(5)];
      const isOurs = (type === frameTypes.bytes || type === frameTypes.signal) && length <= signalBytesMax;
      if (isOurs && unread.length < headBytes + length) return;
      const payload = unread.subarray(headBytes, headBytes + length);
      this.unread = unread.subarray(headBytes + length);
      const content = type === frameTypes.bytes ? payload : readSignal(payload);
      if (isOurs && content !== undefined) this.deliver(id, content);
      else this.destroy(codedError('ERR_HTTP2_ERROR', 'Protocol error'));
    }
  }

  private deliver(id: number, content: Signal | Buffer): void {
    const isNew = this.isServer && id > this.lastId && !(content instanceof Uint8Array) && content.kind === 'headers';
    if (!isNew) return this.streams.get(id)?.receive(content);
    const stream = this.add(id);
    stream.endAfterHeaders = content.isLast;
    this.emit('stream', stream, content.headers, 0);
  }
}

function readSignal(payload: Buffer): Signal | undefined {
  try {
    return JSON.parse(payload.toString()) ?? undefined;
  } catch {
    return undefined;
  }
}
