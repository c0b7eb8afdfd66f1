import { concatBytes, decodeBase64, encodeBase64 } from '../../base/index.ts';
import { toByteString } from '../kernel/process/byte-text.ts';
import type { Process } from '../kernel/process/process.ts';
import { chunksOf, refuseExtraOperands } from '../lib/input.ts';
import { complainAbout, hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

export const base64 = defineCommand({
  summary: 'Encode or decode base64',
  usage: '[FILE]',
  flags: {
    decodes: flag.boolean('-d -D --decode', 'Decode'),
    ignoresGarbage: flag.boolean('-i --ignore-garbage', 'With -d, skip what is not base64'),
    wrap: flag.text('-w --wrap N', 'Break lines after N characters (default 76, 0 for never)'),
  },
  async run(process, { decodes, ignoresGarbage, wrap }, operands) {
    refuseExtraOperands(operands, 1);
    const width = parseCount(wrap ?? '76', 0);
    const path = operands[0] ?? '-';
    try {
      if (decodes) return await decode(process, path, ignoresGarbage);
      let column = 0;
      for await (const text of encodedParts(process, path)) {
        let shown = '';
        for (let from = 0; from < text.length;) {
          const to = width === 0 ? text.length : Math.min(text.length, from + width - column);
          shown += text.slice(from, to);
          column = width === 0 ? 0 : (column + to - from) % width;
          if (width > 0 && column === 0) shown += '\n';
          from = to;
        }
        await printText(process, shown);
      }
      if (column > 0) await printText(process, '\n');
      return 0;
    } catch (error) {
      return complainAbout(process, path, error);
    }
  },
});

async function* encodedParts(process: Process, path: string): AsyncGenerator<string> {
  let rest = new Uint8Array(0);
  for await (const chunk of chunksOf(process, path)) {
    const bytes = concatBytes([rest, chunk]);
    const whole = bytes.length - (bytes.length % 3);
    yield encodeBase64(bytes.subarray(0, whole));
    rest = bytes.slice(whole);
  }
  yield encodeBase64(rest);
}

/**
 * Decodes base64, also several padded values in a row. busybox ignores blanks and accepts missing padding. GNU's writes
 * what it can decode, and then fails.
 */
async function decode(process: Process, path: string, ignoresGarbage: boolean): Promise<number> {
  const isStrict = !hasBusybox(process);
  const ignored = ignoresGarbage ? /[^A-Za-z0-9+/=]/g : isStrict ? /\n/g : /[ \t-\r]/g;
  const fail = () => process.complain(isStrict ? 'base64: invalid input' : 'base64: truncated input');
  const write = async (letters: string): Promise<void> => {
    const parts = letters.split(/=+/).map((part) => {
      const usable = part.length % 4 === 1 ? part.slice(0, -1) : part;
      return decodeBase64(usable.padEnd(Math.ceil(usable.length / 4) * 4, '=')) ?? new Uint8Array(0);
    });
    await process.write(1, concatBytes(parts));
  };
  let rest = '';
  for await (const chunk of chunksOf(process, path)) {
    rest += toByteString(chunk).replace(ignored, '');
    const garbage = rest.search(/[^A-Za-z0-9+/=]/);
    const whole = garbage < 0 ? rest.length - (rest.length % 4) : garbage;
    await write(rest.slice(0, whole));
    if (garbage >= 0) return fail();
    rest = rest.slice(whole);
  }
  await write(rest);
  return rest.length === 1 || (isStrict && rest !== '') ? fail() : 0;
}
