// Drives pako's port of zlib as Node.js drives zlib. Node.js: src/node_zlib.cc.
import {
  Z_BUF_ERROR,
  Z_DATA_ERROR,
  Z_DEFAULT_STRATEGY,
  Z_FINISH,
  Z_NEED_DICT,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  type Z_CallStatus,
  type Z_FlushMode,
  zlibDeflate,
  zlibDeflateInit2,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
  zlibInflateSetDictionary,
  ZStream,
} from 'pako';
import { DesktopOnlyError } from '../refusals.ts';

export type ZlibMode = 'gzip' | 'gunzip' | 'inflate';

/** The options of Node.js that we implement. */
export interface ZlibOptions {
  readonly level?: number;
  /** Only `inflate` uses it. The format of gzip has none. */
  readonly dictionary?: Uint8Array;
  /** As in Node.js, it does not limit a stream. */
  readonly maxOutputLength?: number;
  /** As in Node.js, a stream ignores it. */
  readonly info?: boolean;
}

const knownOptions = ['level', 'dictionary', 'maxOutputLength', 'info'];
const chunkBytes = 16 * 1024;
/** Adding 16 chooses the header of gzip. */
const windowBits = { inflate: 15, gzip: 31, gunzip: 31 } as const;
const deflateMethod = 8;
const memoryLevel = 8;
const errorCodes = new Map<number, string>([
  [Z_NEED_DICT, 'Z_NEED_DICT'],
  [Z_DATA_ERROR, 'Z_DATA_ERROR'],
  [Z_BUF_ERROR, 'Z_BUF_ERROR'],
]);

/** One compression or decompression. */
export class ZlibEngine {
  /** How many bytes of the input it has used. */
  bytesWritten = 0;
  /** Other bytes followed the compressed data. They and all later ones are ignored. */
  hasTrailingBytes = false;
  readonly #mode: ZlibMode;
  readonly #dictionary: Uint8Array | undefined;
  readonly #stream = new ZStream();

  constructor(mode: ZlibMode, options: ZlibOptions) {
    for (const [name, value] of Object.entries(options))
      if (value !== undefined && !knownOptions.includes(name)) throw new DesktopOnlyError(`The option ${name} of zlib`);
    const { level = -1, dictionary } = options;
    if (level < -1 || level > 9) throw optionOutOfRange('level', level);

    this.#mode = mode;
    this.#dictionary = dictionary;
    this.#stream.output = new Uint8Array(chunkBytes);
    if (mode !== 'gzip') zlibInflateInit2(this.#stream, windowBits[mode]);
    else
      zlibDeflateInit2(
        this.#stream,
        Math.trunc(level),
        deflateMethod,
        windowBits[mode],
        memoryLevel,
        Z_DEFAULT_STRATEGY,
      );
  }

  /**
   * Yields the output for this input in small chunks, and computes each only when it is asked for. Throws Node.js' errors.
   * Take all chunks before the next call. Z_FINISH says that the input ends here.
   */
  *process(input: Uint8Array, flush: Z_FlushMode): Generator<Buffer, void> {
    const stream = this.#stream;
    if (this.hasTrailingBytes) return;
    stream.input = input;
    stream.next_in = 0;
    stream.avail_in = input.length;

    do {
      stream.next_out = 0;
      stream.avail_out = chunkBytes;
      const unusedBefore = stream.avail_in;
      const status = this.#mode === 'gzip' ? zlibDeflate(stream, flush) : this.#inflate();
      this.bytesWritten += unusedBefore - stream.avail_in;

      // Z_BUF_ERROR only says that there was nothing to do.
      if (status !== Z_OK && status !== Z_STREAM_END && status !== Z_BUF_ERROR) throw zlibError(status, stream.msg);
      if (stream.next_out > 0) yield Buffer.from(stream.output.subarray(0, stream.next_out));
      if (status === Z_STREAM_END) {
        this.hasTrailingBytes = stream.avail_in > 0;
        return;
      }
    } while (stream.avail_out === 0);

    if (flush === Z_FINISH) throw zlibError(Z_BUF_ERROR, 'unexpected end of file');
  }

  #inflate(): Z_CallStatus {
    const stream = this.#stream;
    let status = zlibInflate(stream, Z_NO_FLUSH);
    if (status === Z_NEED_DICT) {
      if (this.#dictionary === undefined) throw zlibError(status, 'Missing dictionary');
      if (zlibInflateSetDictionary(stream, this.#dictionary) !== Z_OK) throw zlibError(status, 'Bad dictionary');
      status = zlibInflate(stream, Z_NO_FLUSH);
    }

    // A file of gzip may have several members. Zeros after the last one are padding.
    const hasMember = () => this.#mode === 'gunzip' && stream.avail_in > 0 && stream.input[stream.next_in] !== 0;
    while (status === Z_STREAM_END && hasMember()) {
      zlibInflateReset(stream);
      status = zlibInflate(stream, Z_NO_FLUSH);
    }
    return status;
  }
}

/** Node.js' error for a number outside its range. */
export function optionOutOfRange(name: string, value: number): RangeError {
  const message = `The value of "options.${name}" is out of range. Received ${value}`;
  return Object.assign(new RangeError(message), { code: 'ERR_OUT_OF_RANGE' });
}

function zlibError(errno: number, message: string): Error {
  return Object.assign(new Error(message || 'zlib error'), { errno, code: errorCodes.get(errno) ?? 'Z_STREAM_ERROR' });
}
