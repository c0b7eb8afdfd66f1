import { once } from 'node:events';
import { type ConnectionOptions, connect } from 'node:tls';
import { acknowledgement, frameFlags, frameTypes, http2Frame, http2Preface } from '../../src/base/index.ts';
import { encodeMessage } from '../../src/control-plane/etcd/wire/index.ts';

/*
 * A client that only puts. It writes HTTP/2's frames itself, because Node.js's own client needs as much time as the
 * servers that are measured. It ignores flow control: 64 puts always fit into the smallest window.
 */

const headBytes = 9;
const windowUpdate = 8;
const headers = Object.entries({
  ':method': 'POST',
  ':scheme': 'https',
  ':authority': '127.0.0.1',
  ':path': '/etcdserverpb.KV/Put',
  'content-type': 'application/grpc',
  te: 'trailers',
});
/** As Go's client does, the first request puts the headers into HPACK's table, and the others refer to it. */
const counted = (text: string) => [text.length, ...Buffer.from(text)];
const firstHeaders = Uint8Array.from(headers.flatMap(([name, value]) => [0x40, ...counted(name), ...counted(value)]));
const laterHeaders = Uint8Array.from(headers, (_, index) => 0x80 + 61 + headers.length - index);

const puts = Array.from({ length: 10_000 }, (_, index) => {
  const body = encodeMessage('PutRequest', { key: Buffer.from(`/bench/${index}`), value: Buffer.alloc(256, 'x') });
  return Buffer.concat([Buffer.of(0, 0, 0, body.length >> 8, body.length & 255), body]);
});
let putCount = 0;

/** Keeps so many puts of 256 bytes open on one connection. The returned function does that for some time. */
export async function connectToPut(options: ConnectionOptions, openCount: number) {
  const socket = connect({ ...options, ALPNProtocols: ['h2'] }).setNoDelay();
  await once(socket, 'secureConnect');
  socket.write(http2Preface);
  socket.write(http2Frame(frameTypes.settings, 0, 0));
  socket.write(http2Frame(windowUpdate, 0, 0, Uint8Array.of(0x70, 0, 0, 0)));
  let stream = -1;
  const nextPut = () => [
    http2Frame(frameTypes.headers, frameFlags.endHeaders, (stream += 2), stream === 1 ? firstHeaders : laterHeaders),
    http2Frame(frameTypes.data, frameFlags.endStream, stream, puts[putCount++ % puts.length]),
  ];
  /** Resolves with the number of puts. Only one that succeeds gets a message back. */
  return (durationMs: number) =>
    new Promise<number>((resolve, reject) => {
      const endMs = performance.now() + durationMs;
      let [open, ended, messages, bytes] = [openCount, 0, 0, Buffer.alloc(0)];
      socket.on('error', reject).on('close', () => reject(new Error('the server has closed the connection')));
      socket.on('data', (chunk: Buffer) => {
        const toSend: Uint8Array[] = [];
        const goesOn = performance.now() < endMs;
        bytes = Buffer.concat([bytes, chunk]);
        while (bytes.length >= headBytes && bytes.length >= headBytes + bytes.readUIntBE(0, 3)) {
          const payload = bytes.subarray(headBytes, headBytes + bytes.readUIntBE(0, 3));
          const [type, flags] = [bytes.readUInt8(3), bytes.readUInt8(4)];
          bytes = bytes.subarray(headBytes + payload.length);
          const answer = acknowledgement({ type, flags, stream: 0, payload });
          if (answer !== undefined) toSend.push(answer);
          if (type === frameTypes.data && payload.length > 0) messages++;
          if (type !== frameTypes.headers || (flags & frameFlags.endStream) === 0) continue;
          if (++ended > messages) reject(new Error('a put has failed'));
          if (goesOn) toSend.push(...nextPut());
          else open--;
        }
        if (toSend.length > 0) socket.write(Buffer.concat(toSend));
        if (open > 0) return;
        resolve(ended);
        socket.destroy();
      });
      socket.write(Buffer.concat(Array.from({ length: openCount }, nextPut).flat()));
    });
}
