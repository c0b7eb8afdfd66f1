import { MemoryLimitError, readAllBytesMax } from '../kernel/process/process.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { forEachInput, forEachLine, linesOf, readLines, refuseExtraOperands } from '../lib/input.ts';
import { printLines, printText } from '../lib/output.ts';
import { withOutputFile } from '../lib/output-file.ts';
import { defineCommand, flag, unsupported, UsageError } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

export const nl = defineCommand({
  summary: 'Number lines',
  usage: '[FILE]...',
  flags: {
    style: flag.text('-b --body-numbering STYLE', 'Number all lines (a), those with text (t, default) or none (n)'),
    format: flag.text('-n --number-format FORMAT', 'Align left (ln), right (rn, default) or with zeros (rz)'),
    digits: flag.text('-w --number-width N', 'Make numbers N characters wide (default 6)'),
    separator: flag.text('-s --number-separator TEXT', 'Put TEXT after the number, not a tab'),
    start: flag.text('-v --starting-line-number N', 'Begin with N'),
    step: flag.text('-i --line-increment N', 'Count in steps of N'),
    sections: flag.notSimulated(
      '-p --no-renumber, -d --section-delimiter TEXT, -f --footer-numbering STYLE, -h --header-numbering STYLE',
    ),
    blankLines: flag.notSimulated('-l --join-blank-lines N'),
  },
  run(process, { style = 't', format = 'rn', digits, separator = '\t', start, step }, operands) {
    const [width, increment] = [parseCount(digits ?? '6', 1), parseCount(step ?? '1')];
    if (!['a', 't', 'n'].includes(style)) throw unsupported(`the numbering style '${style}'`);
    if (!['ln', 'rn', 'rz'].includes(format)) throw new UsageError(`invalid line numbering format: '${format}'`);
    if (width > 1000) throw unsupported('a width above 1000');
    let next = parseCount(start ?? '1');
    const label = (): string => {
      const number = String(next);
      next += increment;
      if (format === 'rz') return number.padStart(width, '0').replace(/^(0+)-/, '-$1');
      return format === 'ln' ? number.padEnd(width) : number.padStart(width);
    };
    return forEachLine(process, operands, (line) => {
      const isNumbered = style === 'a' || (style !== 'n' && line !== '');
      return printText(process, `${isNumbered ? label() + separator : ' '.repeat(width + separator.length)}${line}\n`);
    });
  },
});

export const rev = defineCommand({
  summary: 'Print each line backwards',
  usage: '[FILE]...',
  run(process, _flags, operands) {
    return forEachInput(process, operands, async (path) => {
      let end = '\n';
      for await (const line of linesOf(process, path, '\n', () => (end = '')))
        await printText(process, (await doWork(process, reversed(line))) + end);
    });
  },
});

function* reversed(line: string): Work<string> {
  let text = '';
  for (let to = line.length; to > 0;) {
    let from = Math.max(0, to - 10_000);
    if (/[\udc00-\udfff]/.test(line[from] as string)) from = Math.max(0, from - 1); // do not split a character in two
    text += [...line.slice(from, to)].reverse().join('');
    to = from;
    yield;
  }
  return text;
}

export const tac = defineCommand({
  summary: 'Print the lines of each file, the last one first',
  usage: '[FILE]...',
  run(process, _flags, operands) {
    return forEachInput(process, operands, async (path) => {
      const lines: string[] = [];
      let [length, isOpenEnded] = [0, false];
      for await (const line of linesOf(process, path, '\n', () => (isOpenEnded = true))) {
        length += line.length + 1;
        if (length > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
        if (isOpenEnded) await printText(process, line);
        else lines.push(line);
      }
      await printLines(process, lines.reverse());
    });
  },
});

export const shuf = defineCommand({
  summary: 'Print lines in a random order',
  usage: '[FILE]',
  flags: {
    shufflesOperands: flag.boolean('-e --echo', 'Shuffle the operands themselves'),
    range: flag.text('-i --input-range LOW-HIGH', 'Shuffle these numbers'),
    limits: flag.texts('-n --head-count N', 'Stop after N lines'),
    output: flag.text('-o --output FILE', 'Write to FILE'),
  },
  async run(process, { shufflesOperands, range, limits, output }, operands) {
    if (shufflesOperands && range !== undefined) throw new UsageError('cannot combine -e and -i options');
    if (!shufflesOperands) refuseExtraOperands(operands, range !== undefined ? 0 : 1);
    const [, low = 0, high = -2] = /^(\d+)-(\d+)$/.exec(range ?? '0-0')?.map(Number) ?? [];
    if (high < low - 1) throw new UsageError(`invalid input range: '${range}'`);
    const countMax = Math.min(...limits.map((count) => parseCount(count, 0)));
    const { lines, status } =
      shufflesOperands || range !== undefined || countMax === 0
        ? { lines: operands, status: 0 }
        : await readLines(process, operands);
    if (status !== 0) return status;
    const count = range !== undefined ? high - low + 1 : lines.length;
    return withOutputFile(process, output, async () => {
      /** A range may be huge, so only the places that were swapped are kept. */
      const swapped = new Map<number, number>();
      for (let at = 0; at < Math.min(count, countMax); at++) {
        const other = at + Math.floor(process.system.host.random.next() * (count - at));
        const chosen = swapped.get(other) ?? other;
        if (swapped.set(other, swapped.get(at) ?? at).size > 200_000) return process.complain('shuf: memory exhausted');
        await printText(process, `${range !== undefined ? low + chosen : lines[chosen]}\n`);
        await giveWay(process);
      }
      return 0;
    });
  },
});
