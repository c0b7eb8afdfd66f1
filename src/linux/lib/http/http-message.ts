import { type ByteReader, type ByteWriter, concatBytes, decodeText, encodeText } from '../../../base/index.ts';
import { formatCalendar } from '../strftime.ts';

/** The maximum size of a message's head, in bytes. nginx: large_client_header_buffers 4 8k. */
const headBytesMax = 32 * 1024;
/** How many header lines one message may have. */
const headerLinesMax = 100;

export interface HttpHead {
  /** For example `GET / HTTP/1.1` or `HTTP/1.1 200 OK`. */
  readonly startLine: string;
  /** Names are in lower case. Values of repeated headers are joined with `, `. */
  readonly headers: ReadonlyMap<string, string>;
  /** The header lines as they were received, for curl -i. */
  readonly rawLines: readonly string[];
}

/** A message that is not valid HTTP/1.1. `status` is the server's answer to it. */
export class HttpProtocolError extends Error {
  readonly status: number;
  constructor(status: number, message = statusTexts.get(status)) {
    super(message);
    this.status = status;
  }
}

/** Reads HTTP/1.1 messages from a connection, one after the other. RFC 9112. */
export class HttpReader {
  private readonly reader: ByteReader;
  private buffer: Uint8Array = new Uint8Array(0);
  private isEnded = false;
  /** A read that `watchEnd` has begun. There may be only one read at a time. */
  private ahead: Promise<boolean> | undefined;
  private onEnd: (() => void) | undefined;

  constructor(reader: ByteReader) {
    this.reader = reader;
  }

  /** True if bytes have arrived that no read has returned, such as a part of a head. */
  get hasUnreadBytes(): boolean {
    return this.buffer.length > 0;
  }

  /** Reads the next message's head. Returns undefined if the connection ends first. */
  async readHead(): Promise<HttpHead | undefined> {
    let end = findHeadEnd(this.buffer);
    while (end < 0) {
      // A TLS handshake, for example. Its client waits for an answer.
      if ((this.buffer[0] ?? 32) < 32 && this.buffer[0] !== 13 && this.buffer[0] !== 10)
        throw new HttpProtocolError(400);
      if (this.buffer.length > headBytesMax) throw new HttpProtocolError(431);
      if (!(await this.fill())) {
        if (this.buffer.length === 0) return undefined;
        throw new HttpProtocolError(400);
      }
      end = findHeadEnd(this.buffer);
    }
    const text = decodeText(this.buffer.subarray(0, end))
      .replace(/\r?\n\r?\n$/, '')
      .replace(/^(?:\r?\n)+/, '');
    this.buffer = this.buffer.subarray(end);
    const [startLine = '', ...rawLines] = text.split(/\r?\n/);
    if (rawLines.length > headerLinesMax) throw new HttpProtocolError(431);
    const headers = new Map<string, string>();
    for (const line of rawLines) {
      const colon = line.indexOf(':');
      if (colon <= 0 || /\s/.test(line.slice(0, colon))) throw new HttpProtocolError(400);
      const name = line.slice(0, colon).toLowerCase();
      const value = line.slice(colon + 1).trim();
      const before = headers.get(name);
      if (before !== undefined && name === 'content-length' && before !== value) throw new HttpProtocolError(400);
      headers.set(name, before === undefined || name === 'content-length' ? value : `${before}, ${value}`);
    }
    return { startLine, headers, rawLines };
  }

  /** Reads the body's chunks. untilEnd: without a length, the body ends with the connection. */
  async *readBody(head: HttpHead, untilEnd: boolean): AsyncGenerator<Uint8Array> {
    if (head.headers.get('transfer-encoding')?.toLowerCase().endsWith('chunked') === true) {
      yield* this.readChunked();
      return;
    }
    const length = head.headers.get('content-length');
    if (length === undefined) {
      if (!untilEnd) return;
      for (let chunk = await this.take(); chunk !== undefined; chunk = await this.take()) yield chunk;
      return;
    }
    if (!/^\d{1,15}$/.test(length)) throw new HttpProtocolError(400);
    for (let left = Number(length); left > 0;) {
      const chunk = await this.take(left);
      if (chunk === undefined) throw new HttpProtocolError(400, `transfer closed with ${left} bytes remaining to read`);
      left -= chunk.length;
      yield chunk;
    }
  }

  /** The rest of the connection, for upgrades. */
  rest(): ByteReader {
    this.stopWatching();
    return { read: () => this.take(), cancel: () => this.reader.cancel() };
  }

  /** Reads ahead between two messages, and calls `onEnd` if the connection ends. Never rejects. */
  async watchEnd(onEnd: () => void): Promise<void> {
    this.onEnd = onEnd;
    while (this.onEnd === onEnd && this.buffer.length <= headBytesMax) {
      if (this.isEnded) return onEnd();
      this.ahead = this.fill();
      if (!(await this.ahead.catch(() => false)) && this.onEnd === onEnd) return onEnd();
    }
  }

  stopWatching(): void {
    this.onEnd = undefined;
  }

  private async *readChunked(): AsyncGenerator<Uint8Array> {
    while (true) {
      const size = Number.parseInt((await this.readLine()).split(';', 1)[0] ?? '', 16);
      if (!Number.isSafeInteger(size) || size < 0) throw new HttpProtocolError(400);
      if (size === 0) break;
      for (let left = size; left > 0;) {
        const chunk = await this.take(left);
        if (chunk === undefined)
          throw new HttpProtocolError(400, 'transfer closed with outstanding read data remaining');
        left -= chunk.length;
        yield chunk;
      }
      await this.readLine();
    }
    while ((await this.readLine()) !== ''); // trailers
  }

  private async readLine(): Promise<string> {
    let end = this.buffer.indexOf(10);
    while (end < 0) {
      if (this.buffer.length > headBytesMax || !(await this.fill())) throw new HttpProtocolError(400);
      end = this.buffer.indexOf(10);
    }
    const line = decodeText(this.buffer.subarray(0, end)).replace(/\r$/, '');
    this.buffer = this.buffer.subarray(end + 1);
    return line;
  }

  private async take(bytesMax = Infinity): Promise<Uint8Array | undefined> {
    if (this.buffer.length === 0 && !(await this.fill())) return undefined;
    const chunk = this.buffer.subarray(0, Math.min(bytesMax, this.buffer.length));
    this.buffer = this.buffer.subarray(chunk.length);
    return chunk;
  }

  private async fill(): Promise<boolean> {
    if (this.isEnded) return false;
    if (this.ahead !== undefined) return this.ahead;
    const chunk = await this.reader.read();
    this.ahead = undefined;
    if (chunk === undefined) {
      this.isEnded = true;
      return false;
    }
    this.buffer =
      this.buffer.length === 0
        ? new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length)
        : concatBytes([this.buffer, chunk]);
    return true;
  }
}

/** The header lines of a head as names and values, as they were received. */
export function rawHeaders({ rawLines }: HttpHead): readonly (readonly [string, string])[] {
  return rawLines.map(splitHeader);
}

/** The name and the value of a header line. */
export function splitHeader(line: string): readonly [string, string] {
  return [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()];
}

/** Encodes a head: the start line, and then the header lines in order. No text can begin a line of its own. */
export function encodeHead(startLine: string, headers: Iterable<readonly [string, string]>): Uint8Array {
  const line = (text: string) => `${text.replace(/[\r\n]/g, encodeURIComponent)}\r\n`;
  let text = line(startLine);
  for (const [name, value] of headers) text += line(`${name}: ${value}`);
  return encodeText(`${text}\r\n`);
}

/** Writes one chunk of a chunked body. An empty chunk ends the body. */
export async function writeChunk(writer: ByteWriter, chunk: Uint8Array): Promise<void> {
  await writer.write(encodeText(`${chunk.length.toString(16)}\r\n`));
  if (chunk.length > 0) await writer.write(chunk);
  await writer.write(encodeText('\r\n'));
}

/** The position after the empty line that ends a head, or -1. */
function findHeadEnd(bytes: Uint8Array): number {
  for (let index = bytes.indexOf(10, 1); index >= 0; index = bytes.indexOf(10, index + 1)) {
    const before = bytes[index - 1];
    if (before === 10) return index + 1;
    if (before === 13 && bytes[index - 2] === 10) return index + 1;
  }
  return -1;
}

/** The texts of the statuses that the lab's servers send. */
export const statusTexts: ReadonlyMap<number, string> = new Map([
  [200, 'OK'],
  [201, 'Created'],
  [202, 'Accepted'],
  [204, 'No Content'],
  [206, 'Partial Content'],
  [301, 'Moved Permanently'],
  [302, 'Found'],
  [303, 'See Other'],
  [304, 'Not Modified'],
  [307, 'Temporary Redirect'],
  [308, 'Permanent Redirect'],
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Not Allowed'],
  [408, 'Request Time-out'],
  [411, 'Length Required'],
  [413, 'Request Entity Too Large'],
  [414, 'Request-URI Too Large'],
  [421, 'Misdirected Request'],
  [429, 'Too Many Requests'],
  [431, 'Request Header Fields Too Large'],
  [500, 'Internal Server Error'],
  [501, 'Not Implemented'],
  [502, 'Bad Gateway'],
  [503, 'Service Temporarily Unavailable'],
  [504, 'Gateway Time-out'],
  [505, 'HTTP Version Not Supported'],
]);

/** A time as the headers Date and Last-Modified have it. */
export const httpDate = (timeMs: number): string => formatCalendar('%a, %d %b %Y %H:%M:%S GMT', timeMs);
