import { concatBytes, ownValue } from '../../base/index.ts';
import type { Process } from '../kernel/process/process.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';
import { chunksOf, forEachInput } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, unsupported, UsageError } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

const rowBytes = 16;

/** How to show each group of `size` bytes, in at most `width` characters. */
interface CellType {
  readonly size: number;
  readonly width: number;
  show(bytes: Uint8Array): string;
}

/** The flags that stand for a type of od's -t, by that type. */
const shortTypes = {
  o1: flag.boolean('-b', 'Show bytes in octal'),
  c: flag.boolean('-c', 'Show characters'),
  u2: flag.boolean('-d', 'Show pairs of bytes in decimal'),
  o2: flag.boolean('-o', 'Show pairs of bytes in octal'),
  x2: flag.boolean('-x', 'Show pairs of bytes in hexadecimal'),
};
const showRepeats = flag.boolean('-v', 'Print repeated rows, not *');
const radixes = { d: 10, u: 10, o: 8, x: 16 };

export const od = defineCommand({
  summary: 'Show the bytes of files, by default in octal',
  usage: '[FILE]...',
  flags: {
    chosen: flag.inOrder({
      ...shortTypes,
      type: flag.text('-t TYPE', 'Show c (characters), or d, o, u or x with a size in bytes, as in x1'),
    }),
    addressRadix: flag.text('-A RADIX', 'Show offsets in decimal (d), octal (o), hexadecimal (x) or not (n)'),
    limit: flag.text('-N BYTES', 'Stop after BYTES'),
    showsRepeats: showRepeats,
  },
  run(process, { chosen, addressRadix, limit, showsRepeats }, operands) {
    const given = chosen.map(({ name, value }) => (name === 'type' ? value : name));
    const types = (given.length === 0 ? ['o2'] : [...new Set(given)]).map(cellType);
    const letter = addressRadix ?? 'o';
    if (!/^[doxn]/.test(letter)) throw new UsageError(`invalid output address radix '${letter}'`);
    const radix = ownValue(radixes, letter.charAt(0));
    const address = (offset: number) => (radix ? offset.toString(radix).padStart(radix === 16 ? 6 : 7, '0') : '');
    const byteWidth = Math.max(...types.map(({ width, size }) => (width + 1) / size));
    return dump(process, operands, { limit, showsRepeats }, (offset, row) => {
      if (row.length === 0) return radix ? [address(offset)] : [];
      const start = address(offset);
      return types.map((type, index) => (index === 0 ? start : ' '.repeat(start.length)) + cells(row, type, byteWidth));
    });
  },
});

export const hexdump = defineCommand({
  summary: 'Show the bytes of files, by default in hexadecimal',
  usage: '[FILE]...',
  flags: {
    chosen: flag.inOrder({
      canonical: flag.boolean('-C', 'Show bytes in hexadecimal, and as text beside them'),
      ...shortTypes,
    }),
    limit: flag.text('-n BYTES', 'Stop after BYTES'),
    showsRepeats: showRepeats,
  },
  run(process, { chosen, limit, showsRepeats }, operands) {
    const given = [...new Set(chosen.map(({ name }) => name))];
    const address = (offset: number, name = '') => offset.toString(16).padStart(name === 'canonical' ? 8 : 7, '0');
    const formats = (given.length === 0 ? [''] : given).map((name) => {
      const type = cellType(name === '' || name === 'canonical' ? 'x2' : name);
      const padded = name === 'u2' ? { ...type, show: (bytes: Uint8Array) => type.show(bytes).padStart(5, '0') } : type;
      const byteWidth = name === '' ? 2.5 : 4;
      return (offset: number, row: Uint8Array) =>
        address(offset, name) +
        (name === 'canonical' ? canonicalRow(row) : cells(row, padded, byteWidth).padEnd(byteWidth * rowBytes));
    });
    return dump(process, operands, { limit, showsRepeats }, (offset, row) => {
      if (row.length === 0) return offset === 0 ? [] : [address(offset, given.at(-1))];
      return formats.map((format) => format(offset, row));
    });
  },
});

/** Prints the inputs in rows, and `*` for repeated ones. An empty row stands for the end. */
async function dump(
  process: Process,
  operands: readonly string[],
  { limit, showsRepeats }: { readonly limit: string | undefined; readonly showsRepeats: boolean },
  format: (offset: number, row: Uint8Array) => readonly string[],
): Promise<number> {
  let left = limit === undefined ? Infinity : parseCount(limit, 0);
  let offset = 0;
  let previous: Uint8Array | undefined;
  let repeats = 0;
  let rest: Uint8Array = new Uint8Array(0);
  const formatRow = (row: Uint8Array) => {
    const isSame = row.length === rowBytes && !showsRepeats && row.every((byte, at) => byte === previous?.[at]);
    repeats = isSame ? repeats + 1 : 0;
    const lines = repeats === 0 ? format(offset, row) : repeats === 1 ? ['*'] : [];
    previous = row;
    offset += row.length;
    return lines.map((line) => `${line}\n`).join('');
  };
  const status = await forEachInput(process, operands, async (path) => {
    for await (const chunk of chunksOf(process, path)) {
      const taken = chunk.subarray(0, left);
      left -= taken.length;
      rest = concatBytes([rest, taken]);
      while (rest.length >= rowBytes) {
        let text = '';
        for (let rows = 0; rows < 64 && rest.length >= rowBytes; rows++, rest = rest.subarray(rowBytes))
          text += formatRow(rest.subarray(0, rowBytes));
        await (text === '' ? giveWay(process) : printText(process, text));
      }
      if (left === 0) return false;
    }
    return true;
  });
  if (rest.length > 0) await printText(process, formatRow(rest));
  if (status === 0 || offset > 0) await printText(process, formatRow(new Uint8Array(0)));
  return status;
}

/** Reads a type such as `c`, `x1` or `u4`. Throws UsageError. */
function cellType(name: string): CellType {
  if (name === 'c') return { size: 1, width: 3, show: ([byte = 0]) => characterOf(byte) };
  const [, kind = '', sizeText] = /^([doux])([1248CSIL])?$/.exec(name) ?? [];
  const radix = ownValue(radixes, kind);
  if (radix === undefined) throw unsupported(`the type '${name}'`);
  const size = Number(sizeText) || 2 ** 'CSIL'.indexOf(sizeText ?? 'I');
  const range = 1n << BigInt(size * 8);
  const width = (kind === 'd' ? -range / 2n : range - 1n).toString(radix).length;
  const show = (bytes: Uint8Array) => {
    const value = bytes.reduceRight((sum, byte) => (sum << 8n) + BigInt(byte), 0n);
    if (radix !== 10) return value.toString(radix).padStart(width, '0');
    return `${kind === 'd' ? BigInt.asIntN(size * 8, value) : value}`;
  };
  return { size, width, show };
}

function cells(row: Uint8Array, { size, show }: CellType, byteWidth: number): string {
  let text = '';
  for (let at = 0; at < row.length; at += size)
    text += show(row.subarray(at, at + size)).padStart(Math.ceil((at + size) * byteWidth) - text.length);
  return text;
}

const isPrintable = (byte: number) => byte >= 32 && byte < 127;

function characterOf(byte: number): string {
  const letter = byte === 0 ? '0' : 'abtnvfr'[byte - 7];
  if (letter !== undefined) return `\\${letter}`;
  return isPrintable(byte) ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0');
}

function canonicalRow(row: Uint8Array): string {
  const hex = Array.from(row, (byte) => byte.toString(16).padStart(2, '0'));
  const text = Array.from(row, (byte) => (isPrintable(byte) ? String.fromCharCode(byte) : '.')).join('');
  return `  ${hex.slice(0, 8).join(' ').padEnd(23)}  ${hex.slice(8).join(' ').padEnd(23)}  |${text}|`;
}
