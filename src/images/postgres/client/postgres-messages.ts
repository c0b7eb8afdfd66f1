import { concatBytes, decodeText, encodeText } from '../../../base/index.ts';

/** The longest message of a client or of the server, in bytes. */
export const postgresMessageBytesMax = 16 * 1024 * 1024;

export interface PostgresMessage {
  readonly type: string;
  readonly body: Uint8Array;
}

/** Makes a message of PostgreSQL's protocol. A string ends with a zero, and a number has four bytes. */
export function packMessage(type: string, ...parts: readonly (string | number | Uint8Array)[]): Uint8Array {
  const encode = (part: string | number | Uint8Array) => {
    if (typeof part === 'number') return Uint8Array.of(part >> 24, part >> 16, part >> 8, part);
    return typeof part === 'string' ? encodeText(`${part}\0`) : part;
  };
  const body = parts.map(encode);
  return concatBytes([encodeText(type), encode(body.reduce((sum, { length }) => sum + length, 4)), ...body]);
}

/** The code of `socketGreeting`, in the place of the protocol's version. */
export const socketGreetingCode = 80_877_200;

/** The lab has no Unix sockets. A client that would use one connects to the loopback address, and first sends this. */
export const socketGreeting = (systemUser: string): Uint8Array => packMessage('', socketGreetingCode, systemUser);

export const numberAt = (bytes: Uint8Array, at: number): number =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getInt32(at);

export const textsIn = (bytes: Uint8Array, count = 100): string[] => decodeText(bytes).split('\0', count);

/** The fields of an error or a notice, by their letters: M is the message. */
export const noticeFields = (body: Uint8Array): Partial<Record<string, string>> =>
  Object.fromEntries(textsIn(body).map((text) => [text.slice(0, 1), text.slice(1)]));

/** The values of a DataRow. */
export function rowValues(body: Uint8Array): (string | null)[] {
  const values: (string | null)[] = [];
  for (let at = 2; at < body.length && values.length < 2000;) {
    const length = numberAt(body, at);
    values.push(length < 0 ? null : decodeText(body.subarray(at + 4, at + 4 + length)));
    at += 4 + Math.max(0, length);
  }
  return values;
}

/** Cuts a stream of bytes into messages. */
export class MessageQueue {
  lengthBytes = 0;
  private chunks: Uint8Array[] = [];
  private wantedBytes = 0;

  add(chunk: Uint8Array): this {
    if (this.lengthBytes === 0) this.chunks = [];
    this.chunks.push(chunk);
    this.lengthBytes += chunk.length;
    return this;
  }

  /** The next message, if it is complete. A client's first one has no type. Throws if its length is wrong. */
  take(typeBytes: 0 | 1 = 1): PostgresMessage | undefined {
    if (this.lengthBytes < Math.max(typeBytes + 4, this.wantedBytes)) return undefined;
    const bytes = concatBytes(this.chunks);
    const end = typeBytes + numberAt(bytes, typeBytes);
    if (end < typeBytes + 4 || end > postgresMessageBytesMax) throw new Error('invalid message length');
    this.wantedBytes = end > bytes.length ? end : 0;
    if (end > bytes.length) return undefined;
    this.chunks = [bytes.subarray(end)];
    this.lengthBytes -= end;
    return { type: String.fromCharCode(...bytes.subarray(0, typeBytes)), body: bytes.subarray(typeBytes + 4, end) };
  }

  *[Symbol.iterator](): Generator<PostgresMessage> {
    for (let message = this.take(); message !== undefined; message = this.take()) yield message;
  }
}
