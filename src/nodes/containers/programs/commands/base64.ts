import { concatBytes, decodeBase64, encodeBase64 } from '../../../../base/index.ts';
import type { Process, Program } from '../../process/process.ts';
import { chunksOf, linesOf } from '../input.ts';
import { complainAbout } from '../error-messages.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';
import { parseCount } from '../units.ts';

export const base64: Program = async (process) => {
  const options = optionsOf(process, 'dw:iD', { decode: 'd', wrap: 'w' });
  const path = options.operands[0] ?? '-';
  try {
    if (options.has('d', 'D')) return await decode(process, path);
    const width = parseCount(options.value('w') ?? '76', 0);
    let column = 0;
    for await (const text of encodedParts(process, path)) {
      let shown = '';
      for (let from = 0; from < text.length; ) {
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
};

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

/** Decodes base64. Like busybox, ignores blanks and accepts missing padding. */
async function decode(process: Process, path: string): Promise<number> {
  let rest = '';
  const write = async (letters: string): Promise<boolean> => {
    const bytes = decodeBase64(letters.padEnd(Math.ceil(letters.length / 4) * 4, '='));
    if (bytes !== undefined) await process.write(1, bytes);
    return bytes !== undefined;
  };
  for await (const line of linesOf(process, path)) {
    for (let from = 0; from < line.length; from += 64 * 1024) {
      rest += line.slice(from, from + 64 * 1024).replace(/[ \t-\r=]/g, '');
      const whole = rest.length - (rest.length % 4);
      if (!(await write(rest.slice(0, whole)))) return process.complain('base64: truncated input');
      rest = rest.slice(whole);
    }
  }
  return (await write(rest)) ? 0 : process.complain('base64: truncated input');
}
