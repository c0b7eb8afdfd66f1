import { unlessFileError } from '../kernel/files/inodes.ts';
import { FileHandle, type OpenFile } from '../kernel/process/open-file.ts';
import { isDescriptorPath, openPath } from '../kernel/process/open-path.ts';
import { MemoryLimitError, type Process, readAllBytesMax } from '../kernel/process/process.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';
import { chunksOf, forEachInput } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, type FlagUse, UsageError } from '../lib/command/index.ts';
import { isSameFile } from '../lib/same-file.ts';
import { delayMsOf, parseCount } from '../lib/units.ts';

const newline = 10;

/** A number of lines or bytes, and the sign before it. */
interface Amount {
  readonly count: number;
  readonly countsBytes: boolean;
  readonly sign: string;
}

type Write = (bytes: Uint8Array) => Promise<void>;

const titleFlags = flag.lastOf({
  never: flag.boolean('-q --quiet', "Don't name the files"),
  always: flag.boolean('-v --verbose', 'Name even a single file'),
});

export const head = defineCommand({
  summary: 'Print the beginning of files',
  usage: '[FILE]...',
  rewrite: shortCount,
  flags: {
    counts: flag.inOrder({
      lines: flag.text('-n --lines N', 'Print N lines (default 10); with -N, all but the last N'),
      bytes: flag.text('-c --bytes N', 'Like -n, for bytes'),
    }),
    titles: titleFlags,
  },
  run(process, { counts, titles }, operands) {
    const amount = readAmount(counts);
    const printTitle = createTitles(process, titles, operands);
    return forEachInput(process, operands, async (path) => {
      await printTitle(path);
      const chunks = chunksOf(process, path);
      if (amount.sign === '-')
        return splitAtLast(process, chunks, amount, { before: (bytes) => process.write(1, bytes) });
      if (amount.count === 0) return;
      const counter = new Countdown(amount.count, amount.countsBytes);
      for await (const chunk of chunks) {
        const end = counter.take(chunk);
        await process.write(1, chunk.subarray(0, end));
        if (path === '-' && end < chunk.length) process.file(0)?.unread(chunk.subarray(end));
        if (counter.left === 0) break;
      }
    });
  },
});

export const tail = defineCommand({
  summary: 'Print the end of files',
  usage: '[FILE]...',
  rewrite: (args) => shortCount(args.map((arg, index) => (index === 0 && /^\+\d+$/.test(arg) ? `-n${arg}` : arg))),
  flags: {
    counts: flag.inOrder({
      lines: flag.text('-n --lines N', 'Print N lines (default 10); with +N, begin at line N'),
      bytes: flag.text('-c --bytes N', 'Like -n, for bytes'),
    }),
    waits: flag.boolean('-f', 'Keep printing what is added'),
    retries: flag.boolean('-F', 'Like -f, also if the file is missing or gets replaced'),
    followBy: flag.text('--follow [HOW]', 'Like -f; HOW is descriptor (default) or name'),
    interval: flag.text('-s SECONDS', 'With -f, look this often (default 1)'),
    titles: titleFlags,
  },
  async run(process, { counts, waits, retries, followBy, interval, titles }, operands) {
    const amount = readAmount(counts);
    const fromStart = counts.some(({ value }) => value.startsWith('+'));
    const [seconds, how] = [interval ?? '1', followBy || 'descriptor'];
    if (!(Number(seconds) >= 0)) throw new UsageError(`invalid number of seconds: '${seconds}'`);
    if (how !== 'name' && how !== 'descriptor') throw new UsageError(`invalid argument '${how}' for '--follow'`);
    const follows = waits || retries || followBy !== undefined;
    if (amount.count === 0 && !fromStart && !follows) return 0;
    const printTitle = createTitles(process, titles, operands);
    const write: Write = (bytes) => process.write(1, bytes);
    const followed = new Map<string, OpenFile | undefined>();
    process.onExit(() => followed.forEach((file) => void file?.release()));
    const status = await forEachInput(process, operands, async (path) => {
      if (follows && path !== '-' && !followed.has(path)) {
        if (retries) followed.set(path, undefined); // it waits for a file that is missing
        followed.set(path, openPath(process, path, 'read'));
      }
      await printTitle(path);
      const chunks = chunksOf(process, followed.get(path) ?? path);
      if (!fromStart) return splitAtLast(process, chunks, amount, { last: write });
      const counter = new Countdown(amount.count - 1, amount.countsBytes);
      for await (const chunk of chunks) await write(chunk.subarray(counter.take(chunk)));
    });
    for (let shown = operands.at(-1); followed.size > 0;) {
      await process.sleep(delayMsOf(seconds));
      for (const [path, old] of followed) {
        const file = retries || how === 'name' ? reopen(process, path, old) : old;
        followed.set(path, file);
        if (!(file instanceof FileHandle)) continue;
        if (!file.node.generate && file.node.lengthBytes < file.position) file.position = 0; // it was emptied
        for await (const chunk of chunksOf(process, file)) {
          if (shown !== path) await printTitle(path, true);
          shown = path;
          await write(chunk);
        }
      }
    }
    return status;
  },
});

/** The file that has this name now. */
function reopen(process: Process, path: string, old: OpenFile | undefined): OpenFile | undefined {
  const file = isSameFile(process, old, path) ? undefined : unlessFileError(() => openPath(process, path, 'read'));
  if (file !== undefined) old?.release();
  return file ?? old;
}

function readAmount(counts: readonly FlagUse<'lines' | 'bytes'>[]): Amount {
  const amounts = counts.map(({ name, value }) => {
    const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(value) ?? [];
    return { sign, count: parseCount(digits, 0), countsBytes: name === 'bytes' };
  });
  return amounts.at(-1) ?? { sign: '', count: 10, countsBytes: false };
}

/** Returns a function that prints the name of a file, if the options ask for it. It throws for a file that can't be opened. */
function createTitles(
  process: Process,
  titles: 'never' | 'always' | undefined,
  operands: readonly string[],
): (path: string, isOpen?: boolean) => Promise<void> {
  const prints = titles === undefined ? operands.length > 1 : titles === 'always';
  let gap = '';
  return async (path, isOpen = path === '-' || isDescriptorPath(path)) => {
    if (!isOpen && process.system.files.get(process.path(path)).node.kind === 'file')
      openPath(process, path, 'read').release();
    if (prints) await printText(process, `${gap}==> ${path === '-' ? 'standard input' : path} <==\n`);
    gap = '\n';
  };
}

/** Counts off the first lines or bytes of a stream. */
class Countdown {
  left: number;
  private readonly countsBytes: boolean;

  constructor(count: number, countsBytes: boolean) {
    this.left = Math.max(0, count);
    this.countsBytes = countsBytes;
  }

  /** How many bytes of the next chunk belong to them. */
  take(chunk: Uint8Array): number {
    let end = 0;
    if (this.countsBytes) {
      end = Math.min(this.left, chunk.length);
      this.left -= end;
    } else while (this.left > 0 && end < chunk.length) if (chunk[end++] === newline) this.left--;
    return end;
  }
}

/** Splits a stream before its last lines or bytes. It holds only those in memory. Throws MemoryLimitError. */
async function splitAtLast(
  process: Process,
  chunks: AsyncIterable<Uint8Array>,
  { count, countsBytes }: Amount,
  { before, last }: { readonly before?: Write; readonly last?: Write },
): Promise<void> {
  const held: { readonly chunk: Uint8Array; readonly units: number }[] = [];
  let [heldUnits, heldBytes] = [0, 0];
  for await (const chunk of chunks) {
    let units = countsBytes ? chunk.length : 0;
    if (!countsBytes) for (let at = 0; at < chunk.length; at++) if (chunk[at] === newline) units++;
    held.push({ chunk, units });
    heldUnits += units;
    heldBytes += chunk.length;
    for (let first = held[0]; first !== undefined && heldUnits - first.units > count; first = held[0]) {
      held.shift();
      heldUnits -= first.units;
      heldBytes -= first.chunk.length;
      await before?.(first.chunk);
    }
    if (heldBytes > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
  }
  if (!countsBytes && held.at(-1)?.chunk.at(-1) !== newline) heldUnits++;
  const counter = new Countdown(heldUnits - count, countsBytes);
  for (const { chunk } of held) {
    const end = counter.take(chunk);
    await before?.(chunk.subarray(0, end));
    await last?.(chunk.subarray(end));
    await giveWay(process);
  }
}

/** Replaces `-5` by `-n 5`. */
function shortCount(args: readonly string[]): readonly string[] {
  return args.flatMap((arg, index) =>
    /^-\d+$/.test(arg) && !/^-(?:[a-zA-Z]*[nc]|-lines|-bytes)$/.test(args[index - 1] ?? '')
      ? ['-n', arg.slice(1)]
      : [arg],
  );
}
