import { Readable, Writable } from 'node:stream';
import { type OptionsOrEncoding, type PathLike, parseOptions } from './call-arguments.ts';
import { closeSync, openSync, readSync, writeSync } from './descriptor-calls.ts';
import { failWith } from './file-error.ts';

interface StreamOptions {
  readonly flags?: string;
  readonly mode?: number;
  readonly start?: number;
  /** The position of the last byte to read. */
  readonly end?: number;
  readonly highWaterMark?: number;
}

type Done = (error?: Error | null) => void;

const knownOptions = ['encoding', 'flags', 'mode', 'start', 'end', 'highWaterMark'];

/** `fs.createReadStream`. */
export function createReadStream(path: PathLike, options?: OptionsOrEncoding<StreamOptions>): Readable {
  const { encoding, flags = 'r', start = 0, end = Infinity, highWaterMark = 64 * 1024 } = parseStreamOptions(options);
  const file = streamedFile(path, flags);
  let position = start;
  const stream = new Readable({
    ...file.hooks,
    highWaterMark,
    read(sizeBytes) {
      const buffer = Buffer.alloc(Math.max(0, Math.min(sizeBytes, end + 1 - position)));
      let count = 0;
      attempt(
        () => {
          count = readSync(file.descriptor(), buffer, 0, buffer.length, position);
          position += count;
        },
        (error) => (error ? stream.destroy(error) : stream.push(count === 0 ? null : buffer.subarray(0, count))),
      );
    },
  });
  return encoding && encoding !== 'buffer' ? stream.setEncoding(encoding) : stream;
}

/** `fs.createWriteStream`. */
export function createWriteStream(path: PathLike, options?: OptionsOrEncoding<StreamOptions>): Writable {
  const { encoding, flags = 'w', mode, start, highWaterMark = 64 * 1024 } = parseStreamOptions(options);
  const file = streamedFile(path, flags, mode);
  let position = start;
  const stream = new Writable({
    ...file.hooks,
    highWaterMark,
    writev: (parts, done) =>
      attempt(() => {
        for (const { chunk } of parts) {
          const count = writeSync(file.descriptor(), chunk, 0, undefined, position);
          if (position !== undefined) position += count;
        }
      }, done),
  });
  return encoding && encoding !== 'buffer' ? stream.setDefaultEncoding(encoding) : stream;
}

function parseStreamOptions(options: OptionsOrEncoding<StreamOptions>) {
  const parsed = parseOptions(options);
  const unknown = Object.keys(parsed).find((name) => !knownOptions.includes(name));
  return unknown === undefined ? parsed : failWith('ERR_INVALID_ARG_VALUE', `A file stream has no option ${unknown}`);
}

/** The hooks with which a stream opens and closes its file. */
function streamedFile(path: PathLike, flags: string, mode?: number) {
  let descriptor = -1;
  const hooks = {
    construct: (done: Done) =>
      attempt(() => {
        descriptor = openSync(path, flags, mode);
      }, done),
    destroy(error: Error | null, done: Done) {
      if (descriptor !== -1) closeSync(descriptor);
      done(error);
    },
  };
  return { hooks, descriptor: () => descriptor };
}

/** Acts at once, and reports the result in a later task. */
function attempt(run: () => void, done: Done): void {
  try {
    run();
    setImmediate(() => done());
  } catch (error) {
    setImmediate(() => done(error as Error));
  }
}
