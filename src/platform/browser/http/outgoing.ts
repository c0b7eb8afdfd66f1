import { Writable } from 'node:stream';
import { codedError } from '../net/driver.ts';
import { type HttpSocket, lists } from './incoming.ts';
import { forbiddenInValue, token } from './parser.ts';

type HeaderValue = string | number | readonly string[];
/** An object, or a list of names and values in turn, or a list of pairs. */
export type OutgoingHeaders = Readonly<Record<string, HeaderValue | undefined>> | readonly (string | string[])[];
type Done = (error?: Error | null) => void;

/** Throws if HTTP does not allow this name. */
export function validateHeaderName(name: string): void {
  if (typeof name !== 'string' || !token.test(name))
    throw codedError('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`, TypeError);
}

/** Throws if HTTP does not allow this value. */
export function validateHeaderValue(name: string, value: unknown): void {
  if (value === undefined)
    throw codedError('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`, TypeError);
  if (forbiddenInValue.test(String(value)))
    throw codedError('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`, TypeError);
}

/** It throws before the head is made, so that the program can still send an error. */
function checkChunk(chunk: unknown): void {
  if (typeof chunk === 'string' || chunk instanceof Uint8Array) return;
  if (chunk === null) throw codedError('ERR_STREAM_NULL_VALUES', 'May not write null values to stream', TypeError);
  const received =
    typeof chunk === 'object' ? `an instance of ${chunk.constructor?.name}` : `type ${typeof chunk} (${String(chunk)})`;
  const wanted = 'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array.';
  throw codedError('ERR_INVALID_ARG_TYPE', `${wanted} Received ${received}`, TypeError);
}

/** What a client's request and a server's response share: headers, and a body that waits for its socket. */
export abstract class OutgoingMessage extends Writable {
  socket: HttpSocket | null = null;
  headersSent = false;
  shouldKeepAlive = true;
  chunkedEncoding = false;
  protected hasBody = true;
  /** Known if the whole body is given to `end`. */
  protected bodyBytes: number | undefined;
  private readonly fields = new Map<string, readonly [name: string, value: HeaderValue]>();
  /** It goes out with the first part of the body. */
  private unsentHead = '';
  private trailerLines = '';
  /** The write that waits for the socket. */
  private waiting: (() => void) | undefined;
  private written: Done | undefined;

  constructor(autoDestroy: boolean) {
    super({ autoDestroy, highWaterMark: 64 * 1024 });
  }

  get connection(): HttpSocket | null {
    return this.socket;
  }
  get finished(): boolean {
    return this.writableEnded;
  }

  setHeader(name: string, value: HeaderValue): this {
    this.checkHeadIsOpen('set');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this.fields.set(name.toLowerCase(), [name, value]);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const before = this.getHeader(name);
    return this.setHeader(name, before === undefined ? value : [before, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.fields.get(name.toLowerCase())?.[1];
  }

  getHeaders(): Record<string, HeaderValue> {
    return Object.fromEntries([...this.fields].map(([name, [, value]]) => [name, value]));
  }

  getHeaderNames(): string[] {
    return [...this.fields.keys()];
  }

  hasHeader(name: string): boolean {
    return this.fields.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.checkHeadIsOpen('remove');
    this.fields.delete(name.toLowerCase());
  }

  addTrailers(trailers: Readonly<Record<string, HeaderValue>>): void {
    for (const [name, value] of Object.entries(trailers)) {
      validateHeaderName(name);
      validateHeaderValue(name, value);
      this.trailerLines += linesOf([name, value]);
    }
  }

  flushHeaders(): void {
    if (!this.writableEnded) this.write('');
  }

  override write(chunk: unknown, ...rest: unknown[]): boolean {
    checkChunk(chunk);
    if (this.writableEnded) return this.refuseAfterEnd(rest);
    if (!this.headersSent) this.makeHead();
    return super.write(chunk, ...(rest as [Done]));
  }

  override end(...args: unknown[]): this {
    const [chunk, encoding] = args;
    const hasChunk = Boolean(chunk) && typeof chunk !== 'function';
    if (hasChunk && this.writableEnded) {
      if (!this.destroyed) this.refuseAfterEnd(args);
      return this;
    }
    if (hasChunk) checkChunk(chunk);
    if (!this.headersSent) {
      if (typeof chunk !== 'string') this.bodyBytes = chunk instanceof Uint8Array ? chunk.length : 0;
      else this.bodyBytes = Buffer.byteLength(chunk, typeof encoding === 'string' ? (encoding as 'utf8') : 'utf8');
      this.makeHead();
    }
    // Node.js takes a falsy value for no text, also after the end.
    return super.end(...((chunk ? args : [undefined, ...args.slice(1)]) as []));
  }

  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), 'buffer', done);
  }

  override _write(bytes: Buffer, _encoding: string, done: Done): void {
    if (!this.hasBody || bytes.length === 0) this.send([], done);
    else this.send(this.chunkedEncoding ? [`${bytes.length.toString(16)}\r\n`, bytes, '\r\n'] : [bytes], done);
  }

  override _final(done: Done): void {
    this.send(this.hasBody && this.chunkedEncoding ? [`0\r\n${this.trailerLines}\r\n`] : [], done);
  }

  override _destroy(error: Error | null, done: Done): void {
    done(error);
    process.nextTick(() => this.endWrite(codedError('ERR_STREAM_DESTROYED', 'The connection has closed')));
  }

  /** Unlike another stream, it is not destroyed by this error. So what was written before still goes out. */
  private refuseAfterEnd(args: readonly unknown[]): false {
    const isReported = !this.destroyed;
    const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end');
    const done = args.find((argument): argument is Done => typeof argument === 'function');
    process.nextTick(() => {
      done?.(error);
      if (isReported) this.emit('error', error);
    });
    return false;
  }

  /** Calls `storeHead`, because the body begins. */
  protected abstract makeHead(): void;

  protected takeHeaders(headers: OutgoingHeaders = {}): void {
    if (!Array.isArray(headers)) {
      for (const [name, value] of Object.entries(headers ?? {})) this.setHeader(name, value as HeaderValue);
      return;
    }
    const flat = Array.isArray(headers[0]) ? headers.flat() : headers;
    for (let at = 0; at < flat.length; at += 2) this.removeHeader(flat[at]);
    for (let at = 0; at < flat.length; at += 2) this.appendHeader(flat[at], flat[at + 1]);
  }

  /**
   * Ends the head, with the headers that say how the message and the connection end. `unsized` says how to send a
   * body whose length no header gives.
   */
  protected storeHead(start: string, unsized: 'chunked' | 'until-end' | 'none', keepAliveLines = ''): void {
    let lines = [...this.fields.values()].map(linesOf).join('');
    const isSized = this.hasHeader('content-length') || this.hasHeader('transfer-encoding');
    if (!isSized && unsized === 'until-end') this.shouldKeepAlive = false;
    if (this.hasHeader('connection')) this.shouldKeepAlive &&= !lists(this.getHeader('connection'), 'close');
    else lines += this.shouldKeepAlive ? `Connection: keep-alive\r\n${keepAliveLines}` : 'Connection: close\r\n';
    this.chunkedEncoding = lists(this.getHeader('transfer-encoding'), 'chunked');
    if (!isSized && unsized === 'chunked') {
      this.chunkedEncoding = this.bodyBytes === undefined || this.hasHeader('trailer');
      lines += this.chunkedEncoding ? 'Transfer-Encoding: chunked\r\n' : `Content-Length: ${this.bodyBytes}\r\n`;
    }
    this.unsentHead = `${start}\r\n${lines}\r\n`;
    this.headersSent = true;
  }

  protected useSocket(socket: HttpSocket): void {
    this.socket = socket;
    this.emit('socket', socket);
    this.waiting?.();
  }

  protected checkHeadIsOpen(verb: string): void {
    if (this.headersSent)
      throw codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);
  }

  private send(parts: readonly (string | Buffer)[], done: Done): void {
    const { socket } = this;
    this.written = done;
    this.waiting = socket === null ? () => this.send(parts, done) : undefined;
    if (socket === null) return;
    const all = [this.unsentHead, ...parts];
    const bytes = Buffer.concat(all.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
    this.unsentHead = '';
    // If the socket fails, its closing destroys this message, and that ends the write.
    if (bytes.length === 0) this.endWrite();
    else if (socket.writable) socket.write(bytes, (error) => error || this.endWrite());
  }

  private endWrite(error?: Error): void {
    const { written } = this;
    this.written = undefined;
    written?.(error);
  }
}

function linesOf([name, value]: readonly [string, HeaderValue]): string {
  const values = name.toLowerCase() === 'cookie' ? [[value].flat().join('; ')] : [value].flat();
  return values.map((one) => `${name}: ${one}\r\n`).join('');
}
