import { concatBytes } from '../../../../base/index.ts';
import type { Process, Program } from '../../process/process.ts';
import { chunksOf, forEachInput, readBytes, readLines } from '../input.ts';
import { printLines, printText } from '../output.ts';
import { type Options, parseOptions } from '../parse-options.ts';
import { parseCount } from '../units.ts';

const newline = 10;
const longNames = { lines: 'n', bytes: 'c', quiet: 'q', verbose: 'v' };

/** How often tail -f looks for new lines, in lab time. busybox: 1 s. */
const followMs = 1000;
/** tail looks for the last lines in so many bytes. */
const keptBytesMax = 4 * 1024 * 1024;

export const head: Program = (process) => {
  const options = parseOptions(shortCount(process.args.slice(1)), 'n:c:qv', longNames);
  const countsBytes = options.has('c');
  const count = parseCount(options.value('c') ?? options.value('n') ?? '10');
  return forEachInput(process, options.operands, async (path, index) => {
    await printTitle(process, options, path, index);
    if (count < 0 && !countsBytes) return printLines(process, (await readLines(process, [path])).lines.slice(0, count));
    if (count < 0) return process.write(1, (await readBytes(process, path)).subarray(0, count));
    if (count === 0) return;
    let left = count;
    for await (const chunk of chunksOf(process, path)) {
      let end = 0;
      if (countsBytes) {
        end = Math.min(left, chunk.length);
        left -= end;
      } else while (left > 0 && end < chunk.length) if (chunk[end++] === newline) left--;
      await process.write(1, chunk.subarray(0, end));
      if (path === '-' && end < chunk.length) process.file(0)?.unread(chunk.subarray(end));
      if (left === 0) break;
    }
  });
};

export const tail: Program = async (process) => {
  const options = parseOptions(
    shortCount(process.args.slice(1).map((arg, index) => (index === 0 && /^\+\d+$/.test(arg) ? `-n${arg}` : arg))),
    'n:c:fFqvs:',
    { ...longNames, follow: 'f' },
  );
  const countsBytes = options.has('c');
  const given = options.value('c') ?? options.value('n') ?? '10';
  const count = Math.abs(parseCount(given));
  const fromStart = given.startsWith('+');
  const ends = new Map<string, number>();
  const status = await forEachInput(process, options.operands, async (path, index) => {
    await printTitle(process, options, path, index);
    if (options.has('F')) ends.set(path, 0); // it waits for a file that is missing
    const chunks: Uint8Array[] = [];
    let size = 0;
    let total = 0;
    const hasTooMuch = () => (countsBytes ? size - (chunks[0]?.length ?? 0) > count : size > keptBytesMax);
    for await (const chunk of chunksOf(process, path)) {
      chunks.push(chunk);
      size += chunk.length;
      total += chunk.length;
      while (!fromStart && hasTooMuch()) size -= chunks.shift()?.length ?? 0;
    }
    await process.write(1, (countsBytes ? lastBytes : lastLines)(concatBytes(chunks), count, fromStart));
    ends.set(path, total);
  });
  if (options.has('f', 'F')) await follow(process, ends);
  return status;
};

async function printTitle(process: Process, options: Options, path: string, index: number): Promise<void> {
  if (options.has('v') || (options.operands.length > 1 && !options.has('q')))
    await printText(process, `${index > 0 ? '\n' : ''}==> ${path} <==\n`);
}

/** Prints what is added to files after these offsets, for ever. */
async function follow(process: Process, ends: Map<string, number>): Promise<void> {
  while (ends.size > 0) {
    await process.sleep(followMs);
    ends.delete('-');
    for (const [path, end] of ends) {
      try {
        const content = process.system.files.readFile(process.path(path));
        // A shorter file is a new one, or was emptied.
        if (content.length !== end) await process.write(1, content.slice(content.length < end ? 0 : end));
        ends.set(path, content.length);
      } catch {
        // the file may be there next time
      }
    }
  }
}

function lastBytes(bytes: Uint8Array, count: number, fromStart: boolean): Uint8Array {
  return bytes.subarray(Math.max(0, fromStart ? count - 1 : bytes.length - count));
}

function lastLines(bytes: Uint8Array, count: number, fromStart: boolean): Uint8Array {
  if (fromStart) {
    let start = 0;
    for (let line = count; line > 1 && start < bytes.length; line--) {
      const end = bytes.indexOf(newline, start);
      start = end < 0 ? bytes.length : end + 1;
    }
    return bytes.subarray(start);
  }
  let left = count;
  if (left === 0) return bytes.subarray(bytes.length);
  for (let index = bytes.length - 2; index >= 0; index--) {
    if (bytes[index] === newline && --left === 0) return bytes.subarray(index + 1);
  }
  return bytes;
}

/** Replaces `-5` by `-n 5`. */
function shortCount(args: readonly string[]): readonly string[] {
  return args.flatMap((arg, index) =>
    /^-\d+$/.test(arg) && !/^-(?:[a-zA-Z]*[nc]|-lines|-bytes)$/.test(args[index - 1] ?? '')
      ? ['-n', arg.slice(1)]
      : [arg],
  );
}
