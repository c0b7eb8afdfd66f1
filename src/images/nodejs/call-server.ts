import type { ByteDuplex, ByteReader } from '../../base/index.ts';
import { FileError, type Process } from '../../linux/kernel/index.ts';
import {
  type Calls,
  callBytesMax,
  decodeFrame,
  encodeFrame,
  frameHeadBytes,
  frameLength,
  jsonBytesMax,
} from './call-frames.ts';

const text = (value: unknown) => typeof value === 'string' && !value.includes('\0');
const count = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
const countOrNone = (value: unknown) => value === -1 || count(value);
const object = (value: unknown) => typeof value === 'object' && value !== null;

/** The checks for the arguments of each call. The learner's program can write anything to the channel. */
const parameters: { readonly [Name in keyof Calls]: readonly ((value: unknown) => boolean)[] } = {
  open: [text, object, count],
  close: [count],
  read: [count, count, countOrNone],
  write: [count, countOrNone],
  ftruncate: [count, count],
  fsync: [count],
  fstat: [count],
  pathOf: [count],
  readSmall: [text],
  stat: [text],
  lstat: [text],
  statfs: [text],
  access: [text, count],
  scandir: [text],
  watch: [text],
  realpath: [text],
  readlink: [text],
  mkdir: [text, count],
  rmdir: [text],
  unlink: [text],
  rename: [text, text],
  link: [text, text],
  symlink: [text, text],
  chmod: [text, count],
  chown: [text, countOrNone, countOrNone],
  utime: [text, count],
  spawn: [text],
  kill: [Number.isSafeInteger, text],
  collect: [count, count, count, text],
  handleSignal: [text, (value) => typeof value === 'boolean'],
  readInput: [count],
  loadBytecode: [text],
  saveBytecode: [text],
  listProject: [text],
  fetchFile: [text, text],
  exec: [text],
  lackStackSwitching: [text],
};

/**
 * Answers the file calls of a Node.js program until it ends. A write is in the container's files before the program
 * gets its answer, so killing the program loses nothing. Closes the channel if the program breaks the rules.
 */
export async function serveFiles(process: Process, channel: ByteDuplex, calls: Partial<Calls>): Promise<void> {
  try {
    while (true) {
      const frame = await readFrame(channel.reader);
      if (frame === undefined || process.exitCode !== undefined) break;
      await channel.writer.write(await answer(calls, frame));
    }
  } catch {
    // the program has ended
  }
  channel.reader.cancel();
}

async function answer(calls: Partial<Calls>, frame: Buffer): Promise<Uint8Array> {
  try {
    const { value, bytes } = decodeFrame(frame);
    const [name, ...args] = value as [keyof Calls, ...unknown[]];
    const checks = Object.hasOwn(parameters, name) ? parameters[name] : undefined;
    if (checks?.length !== args.length || !checks.every((check, index) => check(args[index])))
      throw new FileError('EINVAL');
    const result = await (calls[name] as (...args: unknown[]) => unknown)(...args, bytes);
    return result instanceof Uint8Array ? encodeFrame({ isBytes: true }, result) : encodeFrame({ value: result });
  } catch (error) {
    return encodeFrame({ code: error instanceof FileError ? error.code : 'EIO' });
  }
}

/**
 * Returns undefined at the end, for a frame that is too long, and if the program sends more before it has its answer.
 * So a program gets one call in each turn of the event loop.
 */
async function readFrame(reader: ByteReader): Promise<Buffer | undefined> {
  let frame = Buffer.alloc(0);
  while (frame.length < frameHeadBytes) {
    const chunk = await reader.read();
    if (chunk === undefined) return undefined;
    frame = Buffer.concat([frame, chunk]);
  }
  if (frame.readUInt32LE(0) > jsonBytesMax || frame.readUInt32LE(4) > callBytesMax) return undefined;
  const length = frameLength(frame);
  let filled = frame.length;
  if (filled < length) frame = Buffer.concat([frame], length);
  while (filled < length) {
    const chunk = await reader.read();
    if (chunk === undefined || filled + chunk.length > length) return undefined;
    frame.set(chunk, filled);
    filled += chunk.length;
  }
  return filled === length ? frame : undefined;
}
