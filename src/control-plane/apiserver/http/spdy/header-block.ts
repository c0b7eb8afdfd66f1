import { constants, createInflate, type Inflate } from 'node:zlib';
import { createMutex } from '../../../../base/index.ts';
import { spdyDictionary } from './dictionary.ts';

/** The largest header block. Real clients send much less. */
const headerBlockBytesMax = 1024 * 1024;

/** Decompresses header blocks. All blocks of a connection share one compression context. Call close() once. */
export class HeaderReader {
  private readonly inflate: Inflate = createInflate({ dictionary: spdyDictionary });
  private readonly inTurn = createMutex();
  private chunks: Buffer[] = [];
  private length = 0;
  private failure: Error | undefined;
  private wake: (() => void) | undefined;

  constructor() {
    this.inflate.on('data', (chunk: Buffer) => {
      this.length += chunk.length;
      if (this.length > headerBlockBytesMax) this.inflate.destroy(new Error('SPDY header block is too large'));
      else this.chunks.push(chunk);
    });
    this.inflate.on('error', (error) => {
      this.failure = error;
      this.wake?.();
    });
    this.inflate.on('close', () => {
      this.failure ??= new Error('SPDY connection closed');
      this.wake?.();
    });
  }

  /** The names (lower case) and values of a block. Read blocks in their order. Rejects if the block is invalid. */
  read(block: Uint8Array): Promise<ReadonlyMap<string, string>> {
    return this.inTurn(() => this.unpack(block).then(parseHeaders));
  }

  close(): void {
    this.inflate.destroy();
  }

  private unpack(block: Uint8Array): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const finish = () => {
        this.wake = undefined;
        const bytes = Buffer.concat(this.chunks);
        this.chunks = [];
        this.length = 0;
        if (this.failure !== undefined) reject(this.failure);
        else resolve(bytes);
      };
      if (this.failure !== undefined) return finish();
      this.wake = finish;
      this.inflate.write(block);
      this.inflate.flush(constants.Z_SYNC_FLUSH, () => this.wake?.());
    });
  }
}

function parseHeaders(bytes: Buffer): ReadonlyMap<string, string> {
  const headers = new Map<string, string>();
  let position = 4;
  const text = () => {
    const length = bytes.readUInt32BE(position);
    if (length > bytes.length - position - 4) throw new Error('SPDY header block is cut off');
    const value = bytes.toString('utf8', position + 4, position + 4 + length);
    position += 4 + length;
    return value;
  };
  for (let left = bytes.readUInt32BE(0); left > 0; left--) {
    const name = text().toLowerCase();
    headers.set(name, text().split('\0')[0] ?? '');
  }
  return headers;
}

/** zlib's header for a stream with a dictionary, and the dictionary's Adler-32. */
const compressionStart = Buffer.from([0x78, 0xbb, 0xe3, 0xc6, 0xa7, 0xc2]);
/**
 * An uncompressed deflate block with four zero bytes: an empty list of headers. The empty block after it marks a flush.
 * Without it, Go's reader would wait for more.
 */
const emptyBlock = Buffer.from([0x00, 0x04, 0x00, 0xfb, 0xff, 0x00, 0x00, 0x00, 0x00, 0x00, 0x00, 0x00, 0xff, 0xff]);

/** The header block of a reply without headers. Only the first one of a connection starts the compressed stream. */
export function emptyHeaderBlock(first: boolean): Buffer {
  return first ? Buffer.concat([compressionStart, emptyBlock]) : emptyBlock;
}
