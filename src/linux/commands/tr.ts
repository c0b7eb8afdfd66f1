import { encodeOutput, toByteString } from '../kernel/process/byte-text.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { chunksOf, refuseExtraOperands } from '../lib/input.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';
import { characterClasses } from '../lib/regex/posix.ts';

/** The maximum number of characters in a set of tr. */
const setLengthMax = 65_536;
const allBytes = Array.from({ length: 256 }, (_, byte) => byte);

export const tr = defineCommand({
  summary: 'Replace the bytes of SET1 in standard input by those of SET2',
  usage: 'SET1 [SET2]',
  details: `A set may have ranges (a-z), escapes (\\n) and classes ([:digit:]).`,
  flagsFirst: true,
  flags: {
    deletes: flag.boolean('-d --delete', 'Remove the bytes of SET1'),
    squeezes: flag.boolean('-s --squeeze-repeats', 'Print a repeated byte of the last set only once'),
    inverts: flag.boolean('-c -C --complement', 'Take all bytes that are not in SET1'),
  },
  async run(process, { deletes, squeezes, inverts }, operands) {
    const isBusybox = hasBusybox(process);
    const [first, second] = operands;
    if (first === undefined) throw new UsageError('missing operand');
    if (!isBusybox) {
      if (second === undefined && deletes === squeezes) throw new UsageError(`missing operand after '${first}'`);
      refuseExtraOperands(operands, deletes && !squeezes ? 1 : 2);
    }
    const named = expandSet(first, 0, isBusybox);
    const from = inverts ? allBytes.filter((byte) => !named.includes(byte)) : named;
    const to = second === undefined ? from : expandSet(second, from.length, isBusybox);
    if (!deletes && to.length === 0 && from.length > 0)
      throw new UsageError('when not truncating set1, string2 must be non-empty');
    const table = [...allBytes];
    for (const [index, byte] of from.entries()) table[byte] = deletes ? -1 : (to[index] ?? (to.at(-1) as number));
    const squeezed = new Set(squeezes ? to : []);
    let previous = -1;
    for await (const chunk of chunksOf(process, '-')) {
      const output = new Uint8Array(chunk.length);
      let length = 0;
      for (const byte of chunk) {
        const next = table[byte] as number;
        if (next < 0 || (squeezes && next === previous && squeezed.has(next))) continue;
        output[length++] = next;
        previous = next;
      }
      await process.write(1, output.slice(0, length));
    }
    return 0;
  },
});

const letter = String.raw`(\\[0-3]?[0-7]{1,2}|\\.|.)`;
const setPart = new RegExp(String.raw`\[:(\w+):\]|\[=${letter}=\]|\[${letter}\*(\d*)\]|${letter}(?:-${letter})?`, 'gs');

/** The bytes of a set. `[x*]` fills it up to `fillLength`. Throws UsageError. */
function expandSet(text: string, fillLength: number, allowsReverse: boolean): readonly number[] {
  const bytes: number[] = [];
  let fill = { at: -1, byte: 0 };
  for (const [whole, name, equal, repeated, times = '', first = equal ?? '', last = first] of toByteString(
    encodeOutput(text),
  ).matchAll(setPart)) {
    const count = Number.parseInt(times || '0', times.startsWith('0') ? 8 : 10);
    if (bytes.length + count > setLengthMax) throw new UsageError('set is too long');
    if (name !== undefined) bytes.push(...classBytes(name));
    else if (repeated !== undefined && count === 0) fill = { at: bytes.length, byte: byteOf(repeated) };
    else if (repeated !== undefined) for (let left = count; left > 0; left--) bytes.push(byteOf(repeated));
    else if (byteOf(first) <= byteOf(last) || allowsReverse)
      bytes.push(...allBytes.slice(byteOf(first), byteOf(last) + 1));
    else throw new UsageError(`range-endpoints of '${whole}' are in reverse collating sequence order`);
  }
  if (fill.at < 0) return bytes;
  return bytes
    .slice(0, fill.at)
    .concat(Array(Math.max(0, fillLength - bytes.length)).fill(fill.byte), bytes.slice(fill.at));
}

function classBytes(name: string): readonly number[] {
  if (!Object.hasOwn(characterClasses, name)) throw new UsageError(`invalid character class '${name}'`);
  const pattern = new RegExp(`[${characterClasses[name]}]`);
  return allBytes.filter((byte) => pattern.test(String.fromCharCode(byte)));
}

function byteOf(written: string): number {
  if (/^\\[0-7]/.test(written)) return Number.parseInt(written.slice(1), 8);
  const control = written.length === 2 ? 'abtnvfr'.indexOf(written.slice(1)) : -1;
  return control >= 0 ? 7 + control : written.charCodeAt(written.length - 1) & 255;
}
