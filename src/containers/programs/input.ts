import { FileError } from '../files/nodes.ts';
import type { OpenFile } from '../process/open-file.ts';
import { type Process, MemoryLimitError, readAllBytesMax } from '../process/process.ts';
import { programName } from './parse-options.ts';
import { type Work, doWork, giveWay } from './work.ts';

/** How many bytes or characters are handled before a possible pause. */
const partLength = 16 * 1024;

/** The maximum length of one line, in characters. A longer one ends the program. */
const lineLengthMax = 16 * 1024 * 1024;

/** Reads the chunks of a file, or of standard input if the path is `-`. Throws FileError. */
export async function* chunksOf(process: Process, path: string): AsyncGenerator<Uint8Array> {
  const file = path === '-' ? process.file(0)?.retain() : process.system.openFile(process, path, 'read');
  if (file === undefined) throw new FileError('EBADF');
  try {
    for (let chunk = await readFrom(process, file); chunk !== undefined; chunk = await readFrom(process, file)) {
      if (chunk.length > partLength) file.unread(chunk.subarray(partLength));
      yield chunk.subarray(0, partLength);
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

/** Output of programs that are working on lines. It is written before the program waits for more input. */
const heldOutput = new WeakMap<Process, string>();

async function releaseOutput(process: Process): Promise<void> {
  const text = heldOutput.get(process);
  heldOutput.delete(process);
  if (text !== undefined && text !== '') await printText(process, text);
}

/** Reads the lines of a file, without their line ends. `end` is the character that ends a line. */
export async function* linesOf(process: Process, path: string, end = '\n'): AsyncGenerator<string> {
  for await (const lines of linePartsOf(process, path, end)) {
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
export async function* linePartsOf(process: Process, path: string, end = '\n'): AsyncGenerator<readonly string[]> {
  const decoder = new TextDecoder();
  let begun: string[] = [];
  let begunLength = 0;
  for await (const chunk of chunksOf(process, path)) {
    const lines = decoder.decode(chunk, { stream: true }).split(end);
    const last = lines.pop() ?? '';
    if (lines.length > 0) {
      if (begun.length > 0) lines[0] = await joinLine(process, [...begun, lines[0] as string]);
      begun = [];
      begunLength = 0;
      heldOutput.set(process, '');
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
  if (begun.length > 0) yield [await joinLine(process, begun)];
}

/** Joining a very long line uses up a turn, so the work on it begins in the next one. */
async function joinLine(process: Process, parts: readonly string[]): Promise<string> {
  const line = parts.join('');
  await giveWay(process);
  return line;
}

/**
 * Calls a function for each line of all operands, or of standard input if there are none. Reports files that can't be
 * read, and then returns 1.
 */
export async function forEachLine(
  process: Process,
  paths: readonly string[],
  run: (line: string, path: string) => Promise<boolean | void>,
): Promise<number> {
  let status = 0;
  for (const path of paths.length === 0 ? ['-'] : paths) {
    try {
      for await (const line of linesOf(process, path)) if ((await run(line, path)) === false) return status;
    } catch (error) {
      status = await complainAbout(process, path, error);
    }
  }
  return status;
}

/** Reads all lines of all operands. Reports files that can't be read. */
export async function readLines(
  process: Process,
  paths: readonly string[],
): Promise<{ readonly lines: string[]; readonly status: number }> {
  const lines: string[] = [];
  let length = 0;
  const status = await forEachLine(process, paths, async (line) => {
    lines.push(line);
    length += line.length + 1;
    if (length > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
  });
  return { lines, status };
}

/** Reads all bytes of one operand. */
export async function readBytes(process: Process, path: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of chunksOf(process, path)) {
    size += chunk.length;
    if (size > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
    chunks.push(chunk);
  }
  return doWork(process, joinChunks(chunks));
}

/** Like concatBytes, but it can pause after each chunk. */
export function* joinChunks(chunks: readonly Uint8Array[]): Work<Uint8Array> {
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    whole.set(chunk, offset);
    offset += chunk.length;
    yield;
  }
  return whole;
}

/** Splits bytes into parts of 16 KiB, which are quick to handle. The parts are not copies. */
export function* partsOfBytes(bytes: Uint8Array): Generator<Uint8Array> {
  for (let from = 0; from < bytes.length; from += partLength) yield bytes.subarray(from, from + partLength);
}

/** Like FileSystem.writeFile, but it can pause. Throws FileError. */
export function* writeInParts({ system }: Process, path: string, bytes: Uint8Array, mode: number): Work<void> {
  const { node, volume } = system.files.open(path, { write: true, create: true, truncate: true, mode });
  if (node.kind !== 'file') return;
  volume.truncate(node, bytes.length, system.nowMs());
  for (const part of partsOfBytes(bytes)) {
    volume.writeAt(node, part.byteOffset - bytes.byteOffset, part, system.nowMs());
    yield;
  }
}

/** Reports an error of a file, in busybox's or coreutils' words. Throws other errors again. */
export async function complainAbout(process: Process, path: string, error: unknown): Promise<1> {
  if (!(error instanceof FileError)) throw error;
  const isRead = error.code === 'EISDIR';
  const text =
    error.code === 'ENOSPC'
      ? `write error: ${error.message}`
      : hasBusybox(process) && !isRead
        ? `can't open '${path}': ${error.message}`
        : isRead && hasBusybox(process)
          ? `read error: ${error.message}`
          : `${path}: ${error.message}`;
  await process.complain(`${programName(process)}: ${text}`);
  return 1;
}

/** True if the container has busybox's commands, whose error messages are different. */
export function hasBusybox(process: Process): boolean {
  const folder = process.system.spec.imageRoot.entries.get('bin');
  return folder?.kind === 'folder' && folder.entries.get('busybox') !== undefined;
}

/** Writes text to standard output. Long texts are written in parts, with pauses for the cluster. */
export async function printText(process: Process, text: string): Promise<void> {
  const held = heldOutput.get(process);
  if (held !== undefined) {
    heldOutput.set(process, held + text);
    if (held.length + text.length < partLength) return undefined;
    await releaseOutput(process);
    heldOutput.set(process, '');
    return undefined;
  }
  const pause = giveWay(process);
  if (pause !== undefined) await pause;
  if (text.length <= partLength) return process.print(text);
  for (let from = 0; from < text.length; ) {
    let to = Math.min(from + partLength, text.length);
    // Do not split a character in two.
    if (/[\ud800-\udbff]/.test(text[to - 1] as string)) to = Math.min(to + 1, text.length);
    await process.print(text.slice(from, to));
    from = to;
    await giveWay(process);
  }
}

/** Writes lines to standard output, many at a time. */
export async function printLines(process: Process, lines: Iterable<string>): Promise<void> {
  let part = '';
  for (const line of lines) {
    part += `${line}\n`;
    if (part.length < 32 * 1024) continue;
    await printText(process, part);
    part = '';
  }
  if (part !== '') await process.print(part);
}
