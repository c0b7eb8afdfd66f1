/** The frames of HTTP/2 (RFC 9113), as far as one gRPC call with short messages needs them. */
import type { ByteReader } from './byte-stream.ts';
import { concatBytes } from './bytes.ts';
import { encodeText } from './text.ts';

/** What a client sends first. */
export const http2Preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

/** The numbers of the kinds of frames. */
export const frameTypes = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7 } as const;
/** The bits of a frame's flags. */
export const frameFlags = { endStream: 1, acknowledge: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

export interface Http2Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Uint8Array;
}

const headBytes = 9;
/** SETTINGS_MAX_FRAME_SIZE, unless the other end is told more. */
const payloadBytesMax = 16_384;

/** The bytes of one frame. */
export function http2Frame(
  type: number,
  flags: number,
  stream: number,
  payload: Uint8Array = new Uint8Array(),
): Uint8Array {
  const head = new DataView(new ArrayBuffer(headBytes));
  head.setUint32(0, payload.length * 256 + type);
  head.setUint8(4, flags);
  head.setUint32(5, stream);
  return concatBytes([new Uint8Array(head.buffer), payload]);
}

/** The payload of a HEADERS frame, without compression. Names and values must be shorter than 127 bytes. */
export function http2Headers(headers: Readonly<Record<string, string>>): Uint8Array {
  const counted = (text: string) => [encodeText(text).length, ...encodeText(text)];
  return Uint8Array.from(Object.entries(headers).flatMap(([name, value]) => [0, ...counted(name), ...counted(value)]));
}

/** Reads frames until the connection ends, after skipping some bytes. Throws if they are not HTTP/2. */
export async function* readHttp2Frames(reader: Pick<ByteReader, 'read'>, skippedBytes = 0): AsyncIterable<Http2Frame> {
  let bytes: Uint8Array = new Uint8Array();
  let start = skippedBytes;
  for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
    bytes = concatBytes([bytes, chunk]);
    while (bytes.length >= start + headBytes) {
      const head = new DataView(bytes.buffer, bytes.byteOffset + start);
      const end = start + headBytes + (head.getUint32(0) >>> 8);
      if (end > start + headBytes + payloadBytesMax) throw new Error('http2: frame too large');
      if (bytes.length < end) break;
      yield {
        type: head.getUint8(3),
        flags: head.getUint8(4),
        stream: head.getUint32(5),
        payload: bytes.subarray(start + headBytes, end),
      };
      [bytes, start] = [bytes.subarray(end), 0];
    }
  }
}

/** The answer to a SETTINGS or PING frame. Undefined for all others. */
export function acknowledgement({ type, flags, payload }: Http2Frame): Uint8Array | undefined {
  if ((flags & frameFlags.acknowledge) !== 0 || (type !== frameTypes.settings && type !== frameTypes.ping))
    return undefined;
  return http2Frame(type, frameFlags.acknowledge, 0, type === frameTypes.ping ? payload : undefined);
}

/** A gRPC message with its length in front. */
export function grpcMessage(bytes: readonly number[]): Uint8Array {
  return Uint8Array.from([0, 0, 0, bytes.length >> 8, bytes.length & 255, ...bytes]);
}
