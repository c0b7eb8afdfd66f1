import { codedError } from '../net/driver.ts';

/** A request has `method` and `url`, and a response has the status. */
export interface Head {
  readonly method?: string;
  readonly url?: string;
  readonly statusCode?: number;
  readonly statusMessage?: string;
  readonly httpVersion: string;
  /** Names and values in turn. */
  readonly rawHeaders: string[];
}

/** How a body ends: after so many bytes, with an empty chunk, or with the connection. */
export type Framing = number | 'chunked' | 'until-end';

/** Node.js' default limit for a head. */
export const maxHeaderSize = 16 * 1024;
/** A method, or the name of a header. RFC 9110, 5.6.2. */
export const token = /^[\w!#$%&'*+.^`|~-]+$/;
/** What the value of a header may not hold. */
export const forbiddenInValue = /[^\t\x20-\x7e\x80-\xff]/;

const requestLine = /^([A-Z-]+) ([\x21-\xff]+) HTTP\/(1\.[01])$/;
const statusLine = /^HTTP\/(1\.[01]) (\d{3})(?: (.*))?$/;
const chunkLine = /^([\da-f]{1,12})(?:;.*)?$/i;

/** An error with llhttp's code, such as HPE_HEADER_OVERFLOW. */
export function parseError(code: string, reason: string): Error {
  return Object.assign(codedError(`HPE_${code}`, `Parse Error: ${reason}`), { reason });
}

/** Reads the HTTP/1.1 messages of one connection. Its methods return undefined if they need more, and throw for bad input. */
export class Parser {
  /** Of the last chunked body. */
  rawTrailers: string[] = [];
  private readonly kind: 'request' | 'response';
  private readonly headBytesMax: number;
  private unread: Buffer = Buffer.alloc(0);
  private start: Omit<Head, 'rawHeaders'> | undefined;
  private fields: string[] = [];
  /** Of the lines since the last part of a body. */
  private lineBytes = 0;
  private bytesLeft = 0;
  /** What follows when no bytes are left. */
  private next: 'end' | 'size' | 'chunk-end' | 'trailers' = 'end';

  constructor(kind: 'request' | 'response', headBytesMax = maxHeaderSize) {
    this.kind = kind;
    this.headBytesMax = headBytesMax;
  }

  /** Whether it holds bytes that belong to no complete message. */
  get hasUnread(): boolean {
    return this.unread.length > 0 || this.start !== undefined;
  }

  add(bytes: Buffer): void {
    this.unread = this.unread.length === 0 ? bytes : Buffer.concat([this.unread, bytes]);
  }

  /** Gives up what follows the last message, for another protocol. */
  takeRest(): Buffer {
    return this.take(this.unread.length);
  }

  readHead(): Head | undefined {
    while (this.start === undefined) {
      this.checkFirstBytes();
      const line = this.readLine();
      if (line === undefined) return undefined;
      if (line !== '') this.start = this.readStart(line);
    }
    const rawHeaders = this.readFields();
    if (rawHeaders === undefined) return undefined;
    const head = { ...this.start, rawHeaders };
    this.start = undefined;
    return head;
  }

  startBody(framing: Framing): void {
    this.rawTrailers = [];
    this.next = framing === 'chunked' ? 'size' : 'end';
    if (typeof framing === 'number') this.bytesLeft = framing;
    else this.bytesLeft = framing === 'chunked' ? 0 : Number.POSITIVE_INFINITY;
  }

  /** The next part of the body, or null at its end. */
  readBody(): Buffer | null | undefined {
    while (this.bytesLeft === 0) {
      if (this.next === 'end') return null;
      if (!this.readBetweenChunks()) return undefined;
    }
    if (this.unread.length === 0) return undefined;
    const part = this.take(Math.min(this.bytesLeft, this.unread.length));
    this.bytesLeft -= part.length;
    this.lineBytes = 0;
    return part;
  }

  private readBetweenChunks(): boolean {
    if (this.next === 'trailers') {
      const trailers = this.readFields();
      if (trailers === undefined) return false;
      this.rawTrailers = trailers;
      this.next = 'end';
      return true;
    }
    const line = this.readLine();
    if (line === undefined) return false;
    if (this.next === 'chunk-end') {
      if (line !== '') throw parseError('STRICT', 'Expected LF after chunk data');
      this.next = 'size';
      return true;
    }
    const size = chunkLine.exec(line)?.[1];
    if (size === undefined) throw parseError('INVALID_CHUNK_SIZE', 'Invalid character in chunk size');
    this.bytesLeft = Number.parseInt(size, 16);
    this.next = this.bytesLeft === 0 ? 'trailers' : 'chunk-end';
    return true;
  }

  /** Another protocol may never send a line's end. */
  private checkFirstBytes(): void {
    const first = this.unread.toString('latin1', 0, 5);
    const isPossible = this.kind === 'request' ? /^([A-Z\r\n]|$)/.test(first) : 'HTTP/'.startsWith(first.trim());
    if (!isPossible) throw this.badStart();
  }

  private badStart(): Error {
    return this.kind === 'request'
      ? parseError('INVALID_METHOD', 'Invalid method encountered')
      : parseError('INVALID_CONSTANT', 'Expected HTTP/, RTSP/ or ICE/');
  }

  private readStart(line: string): Omit<Head, 'rawHeaders'> {
    const match = (this.kind === 'request' ? requestLine : statusLine).exec(line);
    if (match === null) throw this.badStart();
    const [, first = '', second = '', third = ''] = match;
    if (this.kind === 'request') return { method: first, url: second, httpVersion: third };
    return { httpVersion: first, statusCode: Number(second), statusMessage: third };
  }

  private readFields(): string[] | undefined {
    for (let line = this.readLine(); line !== ''; line = this.readLine()) {
      if (line === undefined) return undefined;
      const colon = line.indexOf(':');
      const [name, value] = [line.slice(0, Math.max(colon, 0)), line.slice(colon + 1)];
      if (!token.test(name) || forbiddenInValue.test(value))
        throw parseError('INVALID_HEADER_TOKEN', 'Invalid header token');
      this.fields.push(name, withoutBlanks(value));
    }
    this.lineBytes = 0;
    return this.fields.splice(0);
  }

  private readLine(): string | undefined {
    const length = this.unread.indexOf(10) + 1;
    if (this.lineBytes + (length || this.unread.length) > this.headBytesMax)
      throw parseError('HEADER_OVERFLOW', 'Header overflow');
    if (length === 0) return undefined;
    if (this.unread[length - 2] !== 13) throw parseError('CR_EXPECTED', 'Missing expected CR');
    this.lineBytes += length;
    return this.take(length).toString('latin1', 0, length - 2);
  }

  private take(length: number): Buffer {
    const taken = this.unread.subarray(0, length);
    this.unread = this.unread.subarray(length);
    return taken;
  }
}

/** Not `trim`, which also takes the byte 0xa0 from the end of a UTF-8 value. */
function withoutBlanks(value: string): string {
  let end = value.length;
  while (value[end - 1] === ' ' || value[end - 1] === '\t') end--;
  return value.slice(0, end).replace(/^[ \t]+/, '');
}
