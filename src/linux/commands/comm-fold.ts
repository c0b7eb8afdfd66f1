import { encodeOutput } from '../kernel/process/byte-text.ts';
import { partsOfBytes } from '../lib/long-bytes.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { forEachInput, linesOf, readLines } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

export const comm = defineCommand({
  summary: 'Show which lines two sorted files share, in three columns',
  usage: 'FILE1 FILE2',
  flags: {
    hidesFirst: flag.boolean('-1', 'Hide the lines that only FILE1 has'),
    hidesSecond: flag.boolean('-2', 'Hide the lines that only FILE2 has'),
    hidesCommon: flag.boolean('-3', 'Hide the lines that both have'),
  },
  async run(process, { hidesFirst, hidesSecond, hidesCommon }, operands) {
    if (operands.length !== 2) return process.complain('Usage: comm [-123] FILE1 FILE2');
    const left = await readLines(process, operands.slice(0, 1));
    const right = await readLines(process, operands.slice(1));
    if (left.status !== 0 || right.status !== 0) return 1;
    const shown = [hidesFirst, hidesSecond, hidesCommon].flatMap((isHidden, at) => (isHidden ? [] : `${at + 1}`));
    for (let [i, j] = [0, 0]; i < left.lines.length || j < right.lines.length;) {
      const [a, b] = [left.lines[i], right.lines[j]];
      const column = a === b ? '3' : b === undefined || (a !== undefined && a < b) ? '1' : '2';
      if (column !== '2') i++;
      if (column !== '1') j++;
      const indent = shown.indexOf(column);
      if (indent >= 0) await printText(process, `${'\t'.repeat(indent)}${column === '2' ? b : a}\n`);
      else await giveWay(process);
    }
    return 0;
  },
});

/** A string with one character for each byte of a line. */
function* asBytes(line: string): Work<string> {
  let text = '';
  for (const part of partsOfBytes(encodeOutput(line))) {
    text += Array.from(part, (byte) => String.fromCharCode(byte < 128 ? byte : 0xdc00 + byte)).join('');
    yield;
  }
  return text;
}

/** Each character counts as one column. */
export const fold = defineCommand({
  summary: 'Break long lines',
  usage: '[FILE]...',
  flags: {
    countsBytes: flag.boolean('-b --bytes', 'Count bytes, not characters'),
    keepsWords: flag.boolean('-s --spaces', 'Break after a space where possible'),
    columns: flag.text('-w --width N', 'Break after N characters (default 80)'),
  },
  run(process, { countsBytes, keepsWords, columns }, operands) {
    const width = parseCount(columns ?? '80', 1);
    return forEachInput(process, operands, async (path) => {
      let end = '\n';
      for await (const text of linesOf(process, path, '\n', () => (end = ''))) {
        const line = countsBytes ? await doWork(process, asBytes(text)) : text;
        let from = 0;
        while (line.length - from > width) {
          const part = line.slice(from, from + width);
          const length = (keepsWords ? part.lastIndexOf(' ') + 1 : 0) || width;
          await printText(process, `${part.slice(0, length)}\n`);
          await giveWay(process);
          from += length;
        }
        await printText(process, line.slice(from) + end);
      }
    });
  },
});
