/** Reads the sizes in a pack. Git: gitformat-pack. */
import { inflateSync, type Zlib } from 'node:zlib';
import { serverText } from '../../base/index.ts';
import { TooLargeError } from './downloader.ts';

const objectMiBMax = 128;
const packMiBMax = 1024;
const headerBytes = 12;
const hashBytes = 20;
const offsetDelta = 6;
const hashDelta = 7;

/** Throws if a pack unpacks to too much. A megabyte can hold a gigabyte, and isomorphic-git copies that several times. */
export function checkUnpackedSize(pack: Buffer): void {
  let totalBytes = 0;
  for (const bytes of unpackedSizes(pack)) {
    totalBytes += bytes;
    if (!(bytes <= objectMiBMax * 1024 ** 2))
      throw new TooLargeError(serverText('{0} MiB in one unpacked file', objectMiBMax));
    if (totalBytes > packMiBMax * 1024 ** 2)
      throw new TooLargeError(serverText('{0} MiB of unpacked files', packMiBMax));
  }
}

/** Yields each object's size before it inflates the object, and for a delta also the size of its result. */
function* unpackedSizes(pack: Buffer): Iterable<number> {
  for (let start = headerBytes; start < pack.length - hashBytes;) {
    const header = readVarint(pack, start);
    const type = (header.value >> 4) & 7;
    const size = Math.floor(header.value / 128) * 16 + (header.value & 15);
    yield size;

    start = type === offsetDelta ? readVarint(pack, header.end).end : header.end + (type === hashDelta ? hashBytes : 0);
    const inflated: unknown = inflateSync(pack.subarray(start), { info: true, maxOutputLength: size + 1 });
    const { buffer, engine } = inflated as { buffer: Buffer; engine: Zlib }; // Node's types ignore `info`
    start += engine.bytesWritten;
    if (type === offsetDelta || type === hashDelta) yield readVarint(buffer, readVarint(buffer, 0).end).value;
  }
}

function readVarint(bytes: Buffer, start: number): { value: number; end: number } {
  let value = 0;
  for (let at = start; ; at++) {
    const byte = bytes[at] ?? 0;
    value += (byte & 127) * 128 ** (at - start);
    if (byte < 128) return { value, end: at + 1 };
  }
}
