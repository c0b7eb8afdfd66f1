import { Duplex } from 'node:stream';
import { codedError } from '../net/driver.ts';

/** The error codes that Connect and the lab use. RFC 9113, 7. */
export const constants = { NGHTTP2_NO_ERROR: 0, NGHTTP2_INTERNAL_ERROR: 2, NGHTTP2_CANCEL: 8 } as const;

/** With the pseudo-headers, such as `:path`. */
export type Headers = Readonly<Record<string, string | number | readonly string[] | undefined>>;

/** What the two ends of a stream tell each other, apart from its bytes. */
export type Signal =
  | { readonly kind: 'headers'; readonly headers: Headers; readonly isLast: boolean }
  | { readonly kind: 'end'; readonly trailers?: Headers | undefined }
  | { readonly kind: 'read'; readonly bytes: number }
  | { readonly kind: 'reset'; readonly code: number };

/** What a stream needs of its session. */
export interface StreamOwner {
  readonly isServer: boolean;
  send(id: number, content: Signal | Buffer): void;
  forget(id: number): void;
}

type Done = (error?: Error | null) => void;

/** A writer waits while the other end has not read this much. */
const windowBytes = 256 * 1024;

/** Node.js' `ClientHttp2Stream` and `ServerHttp2Stream`. The end of the response ends the whole stream. */
export class Http2Stream extends Duplex {
  readonly id: number;
  readonly session: StreamOwner;
  readonly state = { remoteClose: 0 };
  rstCode: number = constants.NGHTTP2_NO_ERROR;
  sentHeaders: Headers | undefined;
  endAfterHeaders = false;
  aborted = false;
  private idleTimer: NodeJS.Timeout | undefined;
  /** Whether the other end needs to hear nothing more. */
  private isSettled = false;
  private waitsForTrailers = false;
  private trailersSent: Done | undefined;
  private written: Done | undefined;
  private unconfirmedBytes = 0;
  private bytesToConfirm = 0;

  constructor(session: StreamOwner, id: number) {
    super({ highWaterMark: 64 * 1024 });
    this.session = session;
    this.id = id;
    this.once(session.isServer ? 'finish' : 'end', () => process.nextTick(() => this.destroy()));
  }

  get headersSent(): boolean {
    return this.sentHeaders !== undefined;
  }

  respond(headers: Headers = {}, { endStream = false, waitForTrailers = false } = {}): void {
    if (this.destroyed) throw codedError('ERR_HTTP2_INVALID_STREAM', 'The stream has been destroyed');
    if (this.headersSent) throw codedError('ERR_HTTP2_HEADERS_SENT', 'Response has already been initiated.');
    this.waitsForTrailers = waitForTrailers;
    this.sendHeaders({ ...headers, ':status': Number(headers[':status'] ?? 200) }, endStream);
  }

  /** Not in Node.js: begins a request or a response. */
  sendHeaders(headers: Headers, isLast: boolean): void {
    this.sentHeaders = headers;
    this.send({ kind: 'headers', headers: asReceived(headers), isLast });
    if (isLast) this.end();
  }

  sendTrailers(trailers?: Headers): void {
    this.send({ kind: 'end', trailers: trailers && asReceived(trailers) });
    if (this.session.isServer) this.isSettled = true;
    this.trailersSent?.();
  }

  setTimeout(ms: number, onTimeout?: () => void): void {
    clearTimeout(this.idleTimer);
    this.idleTimer = ms > 0 && !this.destroyed ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    if (onTimeout !== undefined) this.once('timeout', onTimeout);
  }

  close(code: number = constants.NGHTTP2_NO_ERROR): void {
    if (this.destroyed) return;
    this.rstCode = code;
    const isFault = code !== constants.NGHTTP2_NO_ERROR && code !== constants.NGHTTP2_CANCEL;
    this.destroy(isFault ? codedError('ERR_HTTP2_STREAM_ERROR', `Stream closed with error code ${code}`) : undefined);
  }

  /** Not in Node.js: the connection has gone. A response that has arrived whole can still be read. */
  abandon(error: Error | undefined): void {
    if (this.isSettled) return;
    this.isSettled = true;
    if (error === undefined) this.close(constants.NGHTTP2_CANCEL);
    else this.destroy(error);
  }

  /** Not in Node.js: takes what the other end has sent. */
  receive(content: Signal | Buffer): void {
    this.idleTimer?.refresh();
    if (content instanceof Uint8Array) {
      this.bytesToConfirm += content.length;
      if (this.push(content)) this._read();
    } else if (content.kind === 'headers') this.emit('response', content.headers, 0);
    else if (content.kind === 'end') this.onEnd(content.trailers);
    else if (content.kind === 'read') {
      this.unconfirmedBytes -= content.bytes;
      this.endWriteIfRoom();
    } else {
      this.isSettled = true;
      this.close(content.code);
    }
  }

  override _read(): void {
    if (this.bytesToConfirm < windowBytes / 4) return;
    this.send({ kind: 'read', bytes: this.bytesToConfirm });
    this.bytesToConfirm = 0;
  }

  override _write(bytes: Buffer, _encoding: string, done: Done): void {
    if (!this.headersSent) this.respond();
    if (bytes.length > 0) this.send(bytes);
    this.unconfirmedBytes += bytes.length;
    this.written = done;
    this.endWriteIfRoom();
  }

  override _final(done: Done): void {
    if (!this.headersSent) this.respond();
    this.trailersSent = done;
    if (!this.waitsForTrailers || !this.emit('wantTrailers')) this.sendTrailers();
  }

  override _destroy(error: Error | null, done: Done): void {
    if (error !== null) this.rstCode ||= constants.NGHTTP2_INTERNAL_ERROR;
    this.send({ kind: 'reset', code: this.rstCode });
    this.isSettled = true;
    this.session.forget(this.id);
    this.setTimeout(0);
    this.aborted = !this.writableEnded && (this.session.isServer || this.state.remoteClose === 0);
    if (this.aborted) this.emit('aborted');
    done(error);
    process.nextTick(() =>
      this.endWriteIfRoom(codedError('ERR_HTTP2_INVALID_STREAM', 'The stream has been destroyed')),
    );
  }

  private onEnd(trailers: Headers | undefined): void {
    this.state.remoteClose = 1;
    if (!this.session.isServer) this.isSettled = true;
    if (trailers !== undefined) this.emit('trailers', trailers, 0);
    this.push(null);
    this.read(0);
    this.endWriteIfRoom();
  }

  private endWriteIfRoom(error?: Error): void {
    if (this.unconfirmedBytes > windowBytes && !this.isSettled) return;
    const { written } = this;
    this.written = undefined;
    written?.(error);
  }

  private send(content: Signal | Buffer): void {
    this.idleTimer?.refresh();
    if (!this.isSettled) this.session.send(this.id, content);
  }
}

function asReceived(headers: Headers): Headers {
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) => {
      if (value === undefined) return [];
      if (name === ':status') return [[name, value]];
      const [key, values] = [name.toLowerCase(), [value].flat().map(String)];
      return [[key, key === 'set-cookie' ? values : values.join(', ')]];
    }),
  );
}
