import type { ByteReader } from '../../base/index.ts';

/*
 * Values on a pipe between two processes of the same Node.js. A frame is a length of four bytes and V8's serialization,
 * which keeps bytes and undefined, as a message to a worker thread does.
 */

const headerBytes = 4;
/** The longest frame. It has room for the largest file of a container. */
const frameBytesMax = 80 * 1024 ** 2;

/** The frame for one value. */
export function encodeFrame(value: unknown): Uint8Array {
  const body = process.getBuiltinModule('node:v8').serialize(value);
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32BE(body.length);
  return Buffer.concat([header, body]);
}

/** The values of a pipe, until it ends. Throws if a frame is broken or too long. */
export async function* readFrames(reader: ByteReader): AsyncIterable<unknown> {
  const { deserialize } = process.getBuiltinModule('node:v8');
  let chunks: Uint8Array[] = [];
  let [haveBytes, wantedBytes] = [0, headerBytes];
  for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
    chunks.push(chunk);
    haveBytes += chunk.length;
    if (haveBytes < wantedBytes) continue;
    let rest = Buffer.concat(chunks);
    for (wantedBytes = frameLength(rest); rest.length >= wantedBytes; wantedBytes = frameLength(rest)) {
      yield deserialize(rest.subarray(headerBytes, wantedBytes));
      rest = rest.subarray(wantedBytes);
    }
    [chunks, haveBytes] = [[rest], rest.length];
  }
}

/** The length of the frame at the start of these bytes, or that of a header if the header is not complete. */
function frameLength(bytes: Buffer): number {
  const bodyBytes = bytes.length < headerBytes ? 0 : bytes.readUInt32BE();
  if (bodyBytes > frameBytesMax) throw new Error(`a message has more than ${frameBytesMax / 1024 ** 2} MiB`);
  return headerBytes + bodyBytes;
}
