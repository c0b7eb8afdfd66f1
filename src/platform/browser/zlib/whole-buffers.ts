// The calls of node:zlib that take all input at once.
import { Z_FINISH } from 'pako';
import { type BinaryLike, toBuffer } from '../crypto/encodings.ts';
import { optionOutOfRange, ZlibEngine, type ZlibMode, type ZlibOptions } from './engine.ts';
import { takeTurns } from './take-turns.ts';

/** With the option `info`, the result also has the engine. Node.js' types hide that, and so do ours. */
type Result = Buffer;
type Callback = (error: Error | null, result?: Result) => void;

/** The arguments after the input of an asynchronous call. */
export type CallbackArguments = [callback: Callback] | [options: ZlibOptions | undefined, callback: Callback];

/** Compresses or decompresses at once. It stops at the first chunk beyond `maxOutputLength`. */
export function convertSync(mode: ZlibMode, input: BinaryLike, options: ZlibOptions = {}): Result {
  const { chunks, toResult } = startConversion(mode, input, options);
  return toResult([...chunks]);
}

/** Like convertSync, but other tasks can run meanwhile. */
export function convert(mode: ZlibMode, input: BinaryLike, ...rest: CallbackArguments): void {
  const [options = {}, callback] = rest.length === 1 ? [undefined, rest[0]] : rest;
  const { chunks, toResult } = startConversion(mode, input, options);
  const collect = async () => {
    const output: Buffer[] = [];
    for await (const chunk of takeTurns(chunks)) output.push(chunk);
    return toResult(output);
  };
  collect().then(
    (result) => process.nextTick(callback, null, result),
    (error: unknown) => process.nextTick(callback, error),
  );
}

function startConversion(mode: ZlibMode, input: BinaryLike, options: ZlibOptions) {
  const { maxOutputLength = Number.POSITIVE_INFINITY, info = false } = options;
  if (maxOutputLength < 1) throw optionOutOfRange('maxOutputLength', maxOutputLength);
  const engine = new ZlibEngine(mode, options);
  return {
    chunks: limitLength(engine.process(toBuffer(input), Z_FINISH), maxOutputLength),
    toResult(output: Buffer[]): Result {
      const buffer = Buffer.concat(output);
      return info ? ({ buffer, engine } as unknown as Result) : buffer;
    },
  };
}

function* limitLength(chunks: Iterable<Buffer>, bytesMax: number): Generator<Buffer, void> {
  let length = 0;
  for (const chunk of chunks) {
    length += chunk.length;
    if (length > bytesMax) {
      const error = new RangeError(`Cannot create a Buffer larger than ${bytesMax} bytes`);
      throw Object.assign(error, { code: 'ERR_BUFFER_TOO_LARGE' });
    }
    yield chunk;
  }
}
