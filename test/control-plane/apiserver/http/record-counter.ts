import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

/** Bytes that TLS 1.3 adds to what a record carries: the type of its content and the authentication tag. */
const overheadBytes = 17;
const headerBytes = 5;
const applicationData = 23;

/** A way to a server that sees its TLS records pass. */
export interface RecordCounter {
  readonly port: number;
  /** How many bytes each encrypted record from the server carried. */
  payloads(): readonly number[];
  close(): void;
}

/** Opens a port that leads to another one of this machine. */
export async function openRecordCounter(port: number): Promise<RecordCounter> {
  const chunks: Buffer[] = [];
  const proxy = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    far.on('data', (chunk: Buffer) => chunks.push(chunk));
    for (const socket of [near, far]) socket.on('error', () => socket.destroy());
    near.pipe(far).pipe(near);
  });
  proxy.listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  return {
    port: (proxy.address() as AddressInfo).port,
    payloads() {
      const bytes = Buffer.concat(chunks);
      const sizes: number[] = [];
      for (let at = 0; at + headerBytes <= bytes.length;) {
        const length = bytes.readUInt16BE(at + 3);
        if (bytes[at] === applicationData) sizes.push(length - overheadBytes);
        at += headerBytes + length;
      }
      return sizes;
    },
    close: () => void proxy.close(),
  };
}
