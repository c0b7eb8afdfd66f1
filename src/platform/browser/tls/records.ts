import type { Duplex } from 'node:stream';
import { codedError } from '../net/driver.ts';

/** RFC 8446, 5.1. The records have TLS' heads, because the lab's servers tell TLS from HTTP by them. */
export const recordTypes = { alert: 21, handshake: 22, data: 23 } as const;

/** The alerts that we send, with OpenSSL's words. */
export const alerts = {
  noCertificate: { number: 40, reason: 'ssl/tls alert handshake failure' },
  noClientCertificate: { number: 116, reason: 'tlsv13 alert certificate required' },
  noProtocol: { number: 120, reason: 'tlsv1 alert no application protocol' },
} as const;

const headBytes = 5;
const payloadBytesMax = 0xffff;

/** An error as Node.js makes it from one of OpenSSL's reasons. */
export function sslError(reason: string): Error {
  const code = `ERR_SSL_${reason.toUpperCase().replaceAll(' ', '_')}`;
  const library = 'SSL routines';
  return Object.assign(codedError(code, `error:0A000000:${library}:tls:${reason}:`), { reason, library });
}

/** Reads and writes the records of one connection. It reads only when it is asked, which passes backpressure on. */
export class Records {
  private readonly plain: Duplex;
  private unread: Buffer = Buffer.alloc(0);
  private wake: (() => void) | undefined;

  constructor(plain: Duplex) {
    this.plain = plain;
    for (const event of ['readable', 'end', 'close']) plain.on(event, () => this.wake?.());
  }

  /** The next payload, or undefined at the end. Rejects for an alert, and for anything else than this type. */
  async read(type: number): Promise<Buffer | undefined> {
    if (!(await this.fill(headBytes))) return undefined;
    const found = this.unread[0];
    if (this.unread[1] !== 3) throw sslError(this.nameForeignBytes());
    const end = headBytes + this.unread.readUInt16BE(3);
    if (!(await this.fill(end))) return undefined;
    const payload = this.unread.subarray(headBytes, end);
    this.unread = this.unread.subarray(end);
    if (found === type) return payload;
    const alert = Object.values(alerts).find(({ number }) => found === recordTypes.alert && number === payload[1]);
    throw sslError(alert?.reason ?? 'unexpected message');
  }

  /** Resolves when the connection has taken the bytes. */
  write(type: number, payload: Uint8Array): Promise<void> {
    const parts: Uint8Array[] = [];
    for (let start = 0; start < payload.length; start += payloadBytesMax) {
      const part = payload.subarray(start, start + payloadBytesMax);
      parts.push(Uint8Array.of(type, 3, 3, part.length >> 8, part.length & 255), part);
    }
    return new Promise((resolve, reject) => {
      this.plain.write(Buffer.concat(parts), (error) => (error ? reject(error) : resolve()));
    });
  }

  private nameForeignBytes(): string {
    return /^(GET |POST |HEAD |PUT )/.test(this.unread.toString('latin1', 0, headBytes))
      ? 'http request'
      : 'wrong version number';
  }

  private async fill(length: number): Promise<boolean> {
    const { plain } = this;
    while (this.unread.length < length) {
      const more: Buffer | null = plain.read();
      if (more !== null) this.unread = this.unread.length === 0 ? more : Buffer.concat([this.unread, more]);
      else if (plain.errored) throw plain.errored;
      else if (plain.readableEnded || plain.destroyed) return false;
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
    return true;
  }
}
