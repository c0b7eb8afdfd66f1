import { FileError } from '../kernel/files/inodes.ts';
import { beforeRead } from '../kernel/process/before-read.ts';
import { InputDecoder, toByteString } from '../kernel/process/byte-text.ts';
import { FileHandle, type OpenFile } from '../kernel/process/open-file.ts';
import { openPath } from '../kernel/process/open-path.ts';
import { MemoryLimitError, type Process, readAllBytesMax } from '../kernel/process/process.ts';
import { allChunks, joinChunks, partLength } from './long-bytes.ts';
import { complainAbout } from './error-messages.ts';
import { holdOutput, releaseOutput } from './output.ts';
import { UsageError } from './command/index.ts';
import { doWork, giveWay } from './cpu-and-memory.ts';

/** The maximum length of one line, in characters. A longer one ends the program. */
const lineLengthMax = 16 * 1024 * 1024;

/** How lines are read. */
export interface LineFormat {
  /** The character that ends a line. Default: a newline. */
  readonly end?: string;
  /** True: each byte is one character, as from toByteString. */
  readonly asBytes?: boolean;
  /** True: what follows the current line stays in the input, for the next program. */
  readonly isUnbuffered?: boolean;
}

/**
 * Reads the chunks of a file, or of standard input if the path is `-`. A chunk ends after `lastByte`, if it is given.
 * Throws FileError.
 */
export async function* chunksOf(
  process: Process,
  path: string | OpenFile,
  { lastByte, bytesMax = Infinity }: { readonly lastByte?: number; readonly bytesMax?: number } = {},
): AsyncGenerator<Uint8Array> {
  const saving = typeof path === 'string' ? beforeRead(process, path) : undefined;
  if (saving !== undefined) await saving;
  const file =
    typeof path !== 'string'
      ? path.retain()
      : path === '-'
        ? process.file(0)?.retain()
        : openPath(process, path, 'read');
  if (file === undefined) throw new FileError('EBADF');
  try {
    // What is appended meanwhile is not read, or `sed p f >> f` would fill the disk.
    const restBytes =
      file instanceof FileHandle && !file.node.generate ? file.node.lengthBytes - file.position : Infinity;
    for (let left = Math.min(restBytes, bytesMax); left > 0;) {
      const chunk = await readFrom(process, file);
      if (chunk === undefined) return;
      const length = Math.min(
        left,
        partLength,
        (lastByte === undefined ? 0 : chunk.indexOf(lastByte) + 1) || chunk.length,
      );
      if (chunk.length > length) file.unread(chunk.subarray(length));
      left -= length;
      yield chunk.subarray(0, length);
      const pause = giveWay(process);
      if (pause !== undefined) await pause;
    }
  } finally {
    file.release();
  }
}

async function readFrom(process: Process, file: OpenFile): Promise<Uint8Array | undefined> {
  const pause = process.step();
  if (pause !== undefined) await pause;
  const pending = file.read();
  const chunk = await process.block(pending.chunk, () => {
    pending.cancel();
    pending.chunk.catch(() => undefined); // cancelled here
  });
  if (chunk !== undefined) await process.step(Math.min(chunk.length, partLength));
  return chunk;
}

/**
 * Reads the lines of a file, without their line ends. `format` may be just the character that ends a line. `onOpenEnd`
 * is called before a last line that lacks it.
 */
export async function* linesOf(
  process: Process,
  path: string,
  format: string | LineFormat = {},
  onOpenEnd?: () => void,
): AsyncGenerator<string> {
  for await (const lines of linePartsOf(process, path, format, onOpenEnd)) {
    let worked = 0;
    for (const line of lines) {
      yield line;
      worked += line.length + 100;
      if (worked < 4000) continue;
      worked = 0;
      const pause = giveWay(process);
      if (pause !== undefined) await pause;
    }
  }
}

/** Like linesOf, but many lines at a time, which is much quicker. The caller must call giveWay between them. */
export async function* linePartsOf(
  process: Process,
  path: string,
  format: string | LineFormat = {},
  onOpenEnd?: () => void,
): AsyncGenerator<readonly string[]> {
  const { end = '\n', asBytes, isUnbuffered }: LineFormat = typeof format === 'string' ? { end: format } : format;
  const decoder = new InputDecoder();
  let begun: string[] = [];
  let begunLength = 0;
  for await (const chunk of chunksOf(process, path, isUnbuffered ? { lastByte: end.charCodeAt(0) } : {})) {
    const lines = (asBytes ? toByteString(chunk) : decoder.decode(chunk)).split(end);
    const last = lines.pop() ?? '';
    if (lines.length > 0) {
      if (begun.length > 0) lines[0] = await joinLine(process, [...begun, lines[0] as string]);
      begun = [];
      begunLength = 0;
      holdOutput(process);
      try {
        yield lines;
      } finally {
        await releaseOutput(process);
      }
    }
    if (last !== '') begun.push(last);
    begunLength += last.length;
    if (begunLength > lineLengthMax) throw new MemoryLimitError(lineLengthMax);
  }
  const rest = decoder.end();
  if (rest !== '') begun.push(rest);
  if (begun.length === 0) return;
  onOpenEnd?.();
  yield [await joinLine(process, begun)];
}

/** Joining a very long line uses up a turn, so the work on it begins in the next one. */
async function joinLine(process: Process, parts: readonly string[]): Promise<string> {
  const line = parts.join('');
  await giveWay(process);
  return line;
}

/** Like linesOf, for a script or a configuration, which may begin with a byte order mark. */
export async function* scriptLinesOf(process: Process, path: string): AsyncGenerator<string> {
  let count = 0;
  for await (const line of linesOf(process, path)) yield count++ === 0 ? line.replace(/^\uFEFF/, '') : line;
}

/** The files that a filter reads: its operands, or else standard input. */
export const inputsOf = (operands: readonly string[]): readonly string[] => (operands.length === 0 ? ['-'] : operands);

/** Throws UsageError if a command has got more operands than it uses. */
export function refuseExtraOperands(operands: readonly string[], countMax: number): void {
  if (operands.length > countMax) throw new UsageError(`extra operand '${operands[countMax]}'`);
}

/** Calls a function for each input, until it returns false. Reports files that can't be read, and then returns 1. */
export async function forEachInput(
  process: Process,
  operands: readonly string[],
  run: (path: string, index: number) => Promise<boolean | void>,
): Promise<number> {
  let status = 0;
  for (const [index, path] of inputsOf(operands).entries()) {
    try {
      if ((await run(path, index)) === false) break;
    } catch (error) {
      status = await complainAbout(process, path, error);
    }
  }
  return status;
}

/** Like forEachInput, for each line of the inputs. */
export function forEachLine(
  process: Process,
  operands: readonly string[],
  run: (line: string) => Promise<boolean | void>,
  format: LineFormat = {},
): Promise<number> {
  return forEachInput(process, operands, async (path) => {
    for await (const line of linesOf(process, path, format)) if ((await run(line)) === false) return false;
    return true;
  });
}

/** Reads all lines of all operands. Reports files that can't be read. */
export async function readLines(
  process: Process,
  paths: readonly string[],
  format: LineFormat = {},
): Promise<{ readonly lines: string[]; readonly status: number }> {
  const lines: string[] = [];
  let length = 0;
  const status = await forEachLine(
    process,
    paths,
    async (line) => {
      lines.push(line);
      length += line.length + 1;
      if (length > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
    },
    format,
  );
  return { lines, status };
}

/** Reads all bytes of one operand. */
export async function readBytes(process: Process, path: string): Promise<Uint8Array> {
  return doWork(process, joinChunks(await allChunks(chunksOf(process, path))));
}
