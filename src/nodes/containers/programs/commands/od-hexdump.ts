import { concatBytes } from '../../../../base/index.ts';
import type { Program } from '../../process/process.ts';
import { chunksOf } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf, programName } from '../parse-options.ts';

export const od: Program = async (process) => {
  const options = optionsOf(process, 'cxbdoCA:t:N:vn:');
  const isCanonical = options.has('C') || programName(process) === 'hexdump';
  const base = isCanonical ? 16 : 8;
  const hasAddresses = options.value('A') !== 'n';
  const address = (offset: number) => (!hasAddresses ? '' : offset.toString(base).padStart(isCanonical ? 8 : 7, '0'));
  let left = Number(options.value('N') ?? options.value('n') ?? Infinity);
  let offset = 0;
  let rest = new Uint8Array(0);
  const show = async (bytes: Uint8Array) => {
    let text = '';
    for (let from = 0; from < bytes.length; from += 16) {
      const row = bytes.subarray(from, from + 16);
      text += `${address(offset)}${isCanonical ? canonicalRow(row) : plainRow(row, options.has('c'))}\n`;
      offset += row.length;
    }
    await printText(process, text);
  };
  for await (const chunk of chunksOf(process, options.operands[0] ?? '-')) {
    const taken = chunk.subarray(0, Math.min(left, chunk.length));
    left -= taken.length;
    const bytes = concatBytes([rest, taken]);
    for (let from = 0; from + 16 <= bytes.length; from += 4096)
      await show(bytes.subarray(from, Math.min(from + 4096, bytes.length - (bytes.length % 16))));
    rest = bytes.slice(bytes.length - (bytes.length % 16));
    if (left === 0) break;
  }
  await show(rest);
  if (hasAddresses) await printText(process, `${address(offset)}\n`);
  return 0;
};

function canonicalRow(row: Uint8Array): string {
  const hex = Array.from(row, (byte) => byte.toString(16).padStart(2, '0'));
  const text = Array.from(row, (byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
  return `  ${hex.slice(0, 8).join(' ').padEnd(23)}  ${hex.slice(8).join(' ').padEnd(23)}  |${text}|`;
}

function plainRow(row: Uint8Array, hasLetters: boolean): string {
  const cell = (byte: number) => {
    if (!hasLetters) return byte.toString(16).padStart(2, '0');
    const name = byte === 10 ? '\\n' : byte === 9 ? '\\t' : byte === 0 ? '\\0' : undefined;
    return (
      name ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'))
    ).padStart(3);
  };
  return ` ${Array.from(row, cell).join(' ')}`;
}
