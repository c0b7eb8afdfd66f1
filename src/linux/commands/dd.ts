import { FileError } from '../kernel/files/inodes.ts';
import { FileHandle } from '../kernel/process/open-file.ts';
import { isDescriptorPath, openPath } from '../kernel/process/open-path.ts';
import type { Process } from '../kernel/process/process.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';
import { chunksOf } from '../lib/input.ts';
import { partLength } from '../lib/long-bytes.ts';
import { writeTo } from '../lib/output.ts';
import { checkAppletFlag, defineCommand, unsupported, UsageError } from '../lib/command/index.ts';
import { isSameFile } from '../lib/same-file.ts';
import { parseCount } from '../lib/units.ts';
import { helpTable } from '../lib/command/help.ts';

/** They tune how the kernel opens and caches a file, which changes nothing for the lab's files. */
const cacheFlags = ['direct', 'nocache', 'noatime', 'nonblock', 'noctty', 'binary', 'text'];

/**
 * The words that each operand takes. Blocks are always read in full (fullblock), zeros are always written (sparse), a
 * file has no bad blocks (noerror), and the summary has no transfer rate (noxfer, progress).
 */
export const ddWords = {
  conv: ['notrunc', 'nocreat', 'excl', 'ucase', 'lcase', 'sync', 'fsync', 'fdatasync', 'sparse', 'noerror'],
  iflag: ['count_bytes', 'skip_bytes', 'fullblock', ...cacheFlags],
  oflag: ['append', 'seek_bytes', 'sync', 'dsync', ...cacheFlags],
  status: ['none', 'noxfer', 'progress'],
} as const;

/** The help for each operand that takes a file or a number. */
const valueOperands = {
  if: ['FILE', 'Read FILE, not standard input'],
  of: ['FILE', 'Write FILE, not standard output'],
  bs: ['BYTES', 'Set both block sizes, such as 4k or 1M'],
  ibs: ['BYTES', 'Set the size of an input block (default 512)'],
  obs: ['BYTES', 'Set the size of an output block (default 512)'],
  count: ['N', 'Copy at most N blocks'],
  skip: ['N', 'Begin to read after N blocks'],
  seek: ['N', 'Begin to write after N blocks'],
} as const;

const operandNames: ReadonlySet<string> = new Set(Object.keys({ ...valueOperands, ...ddWords }));

interface Job {
  readonly input: string | undefined;
  readonly output: string | undefined;
  readonly inputBlockBytes: number;
  readonly outputBlockBytes: number;
  readonly countBytes: number;
  readonly skipBytes: number;
  readonly seekBytes: number;
  /** True if one of these was given, such as `conv=notrunc`. */
  has(...words: readonly string[]): boolean;
}

export const dd = defineCommand({
  summary: 'Copy a part of a file to a place in another one',
  usage: '[NAME=VALUE]...',
  syntax: 'operands',
  details: helpTable('Operands:', [
    ...Object.entries(valueOperands).map(([name, [value, help]]) => [`${name}=${value}`, help] as const),
    ...Object.entries(ddWords).map(([name, words]) => [`${name}=WORD,...`, `Any of: ${words.join(' ')}`] as const),
  ]),
  async run(process, _flags, operands) {
    const job = readOperands(process, operands);
    const copied = { readBytes: 0, writtenBytes: 0 };
    let opening = job.input;
    let status = 0;
    try {
      if (job.input !== undefined) process.setFile(0, openPath(process, job.input, 'read'));
      opening = job.output;
      if (job.output !== undefined) openTarget(process, job, job.output);
      opening = undefined;
      await copy(process, job, copied);
      if (job.has('conv=fsync', 'conv=fdatasync', 'oflag=sync', 'oflag=dsync'))
        await process.block(process.system.files.sync());
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (opening !== undefined) return process.complain(`dd: failed to open '${opening}': ${error.message}`);
      // The original reads no further than the block that it fails to write.
      const blocks = Math.floor(copied.writtenBytes / job.inputBlockBytes) + 1;
      copied.readBytes = Math.min(copied.readBytes, blocks * job.inputBlockBytes);
      status = await process.complain(`dd: error writing '${job.output ?? 'standard output'}': ${error.message}`);
    }
    const records = (bytes: number, size: number): string =>
      `${Math.floor(bytes / size)}+${Math.sign(bytes % size)} records`;
    if (job.has('status=none')) return status;
    return process.complain(
      `${records(copied.readBytes, job.inputBlockBytes)} in\n${records(copied.writtenBytes, job.outputBlockBytes)} out`,
      status,
    );
  },
});

function readOperands(process: Process, args: readonly string[]): Job {
  const unknown = args.find((arg) => !operandNames.has(/^(\w+)=/.exec(arg)?.[1] ?? ''));
  if (unknown !== undefined) throw new UsageError(`unrecognized operand '${unknown}'`);
  const given = args.map((arg) => ({ name: arg.slice(0, arg.indexOf('=')), value: arg.slice(arg.indexOf('=') + 1) }));
  const all = (wanted: keyof typeof valueOperands): readonly string[] =>
    given.filter(({ name }) => name === wanted).map(({ value }) => value);
  const last = (wanted: keyof typeof valueOperands): string | undefined => all(wanted).at(-1);
  const lists = given.filter(({ name }) => Object.hasOwn(ddWords, name));
  const words = lists.flatMap(({ name, value }) =>
    value.split(',').map((word) => {
      if (!ddWords[name as keyof typeof ddWords].some((known) => known === word)) throw unsupported(`${name}=${word}`);
      checkAppletFlag(process, `${name}=${word}`, `invalid argument '${word}' to '${name}'`);
      return `${name}=${word}`;
    }),
  );
  const has = (...wanted: readonly string[]): boolean => wanted.some((word) => words.includes(word));
  for (const [one, other] of [
    ['lcase', 'ucase'],
    ['excl', 'nocreat'],
  ])
    if (has(`conv=${one}`) && has(`conv=${other}`)) throw new UsageError(`cannot combine ${one} and ${other}`);
  const blockBytes = (own = '512'): number => [own, ...all('bs')].map((size) => parseProduct(size, 1)).at(-1) as number;
  const [inputBlockBytes, outputBlockBytes] = [blockBytes(last('ibs')), blockBytes(last('obs'))];
  const bytesOf = (text: string | undefined, size: number, inBytes: string): number | undefined =>
    text === undefined ? undefined : parseProduct(text, 0) * (has(inBytes) || text.endsWith('B') ? 1 : size);
  return {
    input: last('if'),
    output: last('of'),
    inputBlockBytes,
    outputBlockBytes,
    countBytes: bytesOf(last('count'), inputBlockBytes, 'iflag=count_bytes') ?? Infinity,
    skipBytes: bytesOf(last('skip'), inputBlockBytes, 'iflag=skip_bytes') ?? 0,
    seekBytes: bytesOf(last('seek'), outputBlockBytes, 'oflag=seek_bytes') ?? 0,
    has,
  };
}

/** Reads a number such as 4k, 3c or 2x512. */
function parseProduct(text: string, least: number): number {
  const factors = text.replace(/(?<=\d)w/g, 'x2').split('x');
  return factors.reduce((product, factor) => product * parseCount(factor.replace(/(?<=\d)[cB]$/, ''), least), 1);
}

function openTarget(process: Process, { has, seekBytes }: Job, path: string): void {
  const { files } = process.system;
  if (has('conv=nocreat')) files.get(process.path(path));
  if (has('conv=excl') && files.find(process.path(path), false) !== undefined) throw new FileError('EEXIST');
  if (!has('conv=notrunc') && isSameFile(process, 0, path)) throw new UsageError(`${path}: input file is output file`);
  process.setFile(1, openPath(process, path, has('oflag=append') ? 'append' : 'update'));
  if (has('conv=notrunc') || isDescriptorPath(path)) return;
  const { node, volume } = files.open(process.path(path), { write: true });
  if (node.kind === 'file') volume.truncate(node, seekBytes, process.system.nowMs());
}

async function copy(process: Process, job: Job, copied: { readBytes: number; writtenBytes: number }): Promise<void> {
  const target = process.file(1);
  if (target instanceof FileHandle) target.position += job.seekBytes;
  else if (job.seekBytes > 0 && job.output === undefined)
    throw new UsageError("'standard output': cannot seek: Illegal seek");
  const write = async (bytes: Uint8Array): Promise<void> => {
    await writeTo(process, target, bytes);
    copied.writtenBytes += bytes.length;
    await giveWay(process);
  };
  const firstLetter = job.has('conv=ucase') ? 0x61 : job.has('conv=lcase') ? 0x41 : undefined;
  for await (const _ of chunksOf(process, '-', { bytesMax: job.skipBytes }));
  for await (const chunk of chunksOf(process, '-', { bytesMax: job.countBytes })) {
    copied.readBytes += chunk.length;
    await write(
      firstLetter === undefined
        ? chunk
        : chunk.map((byte) => (byte >= firstLetter && byte < firstLetter + 26 ? byte ^ 0x20 : byte)),
    );
  }
  const paddedBytes = Math.ceil(copied.readBytes / job.inputBlockBytes) * job.inputBlockBytes;
  while (job.has('conv=sync') && copied.writtenBytes < paddedBytes)
    await write(new Uint8Array(Math.min(partLength, paddedBytes - copied.writtenBytes)));
}
