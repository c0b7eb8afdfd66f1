import { type Duplex, Readable } from 'node:stream';
import { codedError } from '../net/driver.ts';
import type { Socket } from '../net/socket.ts';
import { type Framing, type Head, type Parser, parseError } from './parser.ts';

/** HTTP runs on any duplex stream. Only a real socket has these methods. */
export type HttpSocket = Duplex & Partial<Pick<Socket, 'setTimeout' | 'ref' | 'unref' | 'timeout'>>;

/** By their names in lower case. Only `set-cookie` is a list. */
export type IncomingHeaders = Record<string, string | undefined> & { 'set-cookie'?: string[] };

/** Of these, Node.js keeps only the first. */
const singleHeaders = new Set(
  `age authorization content-length content-type etag expires from host if-modified-since if-unmodified-since
  last-modified location max-forwards proxy-authorization referer retry-after server user-agent`.split(/\s+/),
);

/** Whether a header's list, such as "keep-alive, Upgrade", has this word in lower case. */
export function lists(value: unknown, word: string): boolean {
  return String(value ?? '')
    .split(',')
    .some((item) => item.trim().toLowerCase() === word);
}

/** Node.js' `IncomingMessage`: a request on the server, or a response on the client. */
export class IncomingMessage extends Readable {
  /** Streams' `pipeline` and `for await` set it to null, to destroy a request and keep its connection. */
  socket: HttpSocket | null;
  method: string | undefined;
  url = '';
  statusCode: number | undefined;
  statusMessage: string | undefined;
  httpVersion = '1.1';
  rawHeaders: string[] = [];
  headers: IncomingHeaders = {};
  rawTrailers: string[] = [];
  trailers: IncomingHeaders = {};
  complete = false;
  aborted = false;
  /** The request of a response. */
  req: object | undefined;
  /** Streams know a server's request by these two. */
  _consuming = false;
  _dumped = false;

  constructor(socket: HttpSocket, head?: Head) {
    super({ highWaterMark: 64 * 1024 });
    this.socket = socket;
    Object.assign(this, head);
    this.headers = joinFields(this.rawHeaders);
  }

  get connection(): HttpSocket | null {
    return this.socket;
  }
  get httpVersionMajor(): number {
    return 1;
  }
  get httpVersionMinor(): number {
    return this.httpVersion === '1.0' ? 0 : 1;
  }
  get headersDistinct(): Record<string, string[]> {
    return Object.fromEntries(groupFields(this.rawHeaders));
  }

  /** Not in Node.js: whether the sender would use the connection again. */
  get keepsAlive(): boolean {
    const { connection } = this.headers;
    return this.httpVersion === '1.0' ? lists(connection, 'keep-alive') : !lists(connection, 'close');
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    if (onTimeout !== undefined) this.on('timeout', onTimeout);
    this.socket?.setTimeout?.(ms);
    return this;
  }

  /** Not in Node.js: what the headers say about the body's end. Throws if they contradict each other. */
  framing(): Framing | undefined {
    const { 'content-length': lengths, 'transfer-encoding': codings } = this.headersDistinct;
    if (lengths !== undefined && (codings !== undefined || !/^\d{1,15}$/.test(lengths.join())))
      throw parseError('INVALID_CONTENT_LENGTH', 'Invalid Content-Length');
    if (codings === undefined) return lengths && Number(lengths[0]);
    if (lists(codings.join().split(',').at(-1), 'chunked')) return 'chunked';
    if (this.method === undefined) return 'until-end';
    throw parseError('INVALID_TRANSFER_ENCODING', 'Request has invalid `Transfer-Encoding`');
  }

  /** Not in Node.js: takes a result of the parser's `readBody`. It pauses the socket while the reader lags. */
  receive(part: Buffer | null, parser: Parser): void {
    if (part === null) {
      this.complete = true;
      this.rawTrailers = parser.rawTrailers;
      this.trailers = joinFields(this.rawTrailers);
      this.push(null);
    } else if (!this._dumped && !this.destroyed && !this.push(part)) this.socket?.pause();
  }

  /** Not in Node.js: the connection has gone. */
  abort(): void {
    this.destroy(codedError('ECONNRESET', 'aborted'));
  }

  override _read(): void {
    this._consuming = true;
    if (!this.complete) this.socket?.resume();
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (!this.complete || !this.readableEnded) {
      this.aborted = true;
      this.emit('aborted');
    }
    if (!this.complete) this.socket?.destroy();
    done(this.listenerCount('error') > 0 ? error : null);
  }
}

function groupFields(raw: readonly string[]): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (let at = 0; at < raw.length; at += 2) {
    const name = raw[at]?.toLowerCase() ?? '';
    const values = groups.get(name) ?? [];
    values.push(raw[at + 1] ?? '');
    groups.set(name, values);
  }
  return groups;
}

function joinFields(raw: readonly string[]): IncomingHeaders {
  return Object.fromEntries(
    [...groupFields(raw)].map(([name, values]) => {
      if (name === 'set-cookie') return [name, values];
      return [name, singleHeaders.has(name) ? values[0] : values.join(name === 'cookie' ? '; ' : ', ')];
    }),
  );
}
