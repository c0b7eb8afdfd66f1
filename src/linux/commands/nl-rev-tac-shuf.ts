import { MemoryLimitError, type Program, readAllBytesMax } from '../kernel/process/process.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { forEachInput, forEachLine, linesOf, readLines, refuseExtraOperands } from '../lib/input.ts';
import { printLines, printText } from '../lib/output.ts';
import { withOutputFile } from '../lib/output-file.ts';
import { unsupported, UsageError } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';
import { parseCount } from '../lib/units.ts';
import { unapplied, warnOfFlag } from '../lib/error-messages.ts';

export const nl: Program = (process) => {
  const options = optionsOf(
    process,
    'b:n:w:s:v:i:',
    {
      'body-numbering': 'b',
      'number-format': 'n',
      'number-width': 'w',
      'number-separator': 's',
      'starting-line-number': 'v',
      'line-increment': 'i',
    },
    {},
    unapplied(
      process,
      'p d: f: h: l: no-renumber section-delimiter: footer-numbering: header-numbering: join-blank-lines:',
    ),
  );
  const [style, format, separator] = [
    options.value('b') ?? 't',
    options.value('n') ?? 'rn',
    options.value('s') ?? '\t',
  ];
  const [width, increment] = [parseCount(options.value('w') ?? '6', 1), parseCount(options.value('i') ?? '1')];
  if (style.startsWith('p')) warnOfFlag(process, `-b${style}`);
  else if (!['a', 't', 'n'].includes(style)) throw unsupported(`the numbering style '${style}'`);
  if (!['ln', 'rn', 'rz'].includes(format)) throw new UsageError(`invalid line numbering format: '${format}'`);
  if (width > 1000) throw unsupported('a width above 1000');
  let next = parseCount(options.value('v') ?? '1');
  const label = (): string => {
    const number = String(next);
    next += increment;
    if (format === 'rz') return number.padStart(width, '0').replace(/^(0+)-/, '-$1');
    return format === 'ln' ? number.padEnd(width) : number.padStart(width);
  };
  return forEachLine(process, options.operands, (line) => {
    const isNumbered = style === 'a' || (style !== 'n' && line !== '');
    return printText(process, `${isNumbered ? label() + separator : ' '.repeat(width + separator.length)}${line}\n`);
  });
};

export const rev: Program = (process) =>
  forEachInput(process, optionsOf(process, '').operands, async (path) => {
    let end = '\n';
    for await (const line of linesOf(process, path, '\n', () => (end = '')))
      await printText(process, (await doWork(process, reversed(line))) + end);
  });

function* reversed(line: string): Work<string> {
  let text = '';
  for (let to = line.length; to > 0; ) {
    let from = Math.max(0, to - 10_000);
    if (/[\udc00-\udfff]/.test(line[from] as string)) from = Math.max(0, from - 1); // do not split a character in two
    text += [...line.slice(from, to)].reverse().join('');
    to = from;
    yield;
  }
  return text;
}

export const tac: Program = (process) =>
  forEachInput(process, optionsOf(process, '').operands, async (path) => {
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

export const shuf: Program = async (process) => {
  const options = optionsOf(process, 'ei:n:o:', { echo: 'e', 'input-range': 'i', 'head-count': 'n', output: 'o' });
  if (options.has('e') && options.has('i')) throw new UsageError('cannot combine -e and -i options');
  if (!options.has('e')) refuseExtraOperands(options.operands, options.has('i') ? 0 : 1);
  const [, low = 0, high = -2] = /^(\d+)-(\d+)$/.exec(options.value('i') ?? '0-0')?.map(Number) ?? [];
  if (high < low - 1) throw new UsageError(`invalid input range: '${options.value('i')}'`);
  const countMax = Math.min(...options.values('n').map((count) => parseCount(count, 0)));
  const { lines, status } =
    options.has('e', 'i') || countMax === 0
      ? { lines: options.operands, status: 0 }
      : await readLines(process, options.operands);
  if (status !== 0) return status;
  const count = options.has('i') ? high - low + 1 : lines.length;
  return withOutputFile(process, options.value('o'), async () => {
    /** A range may be huge, so only the places that were swapped are kept. */
    const swapped = new Map<number, number>();
    for (let at = 0; at < Math.min(count, countMax); at++) {
      const other = at + Math.floor(process.system.host.random.next() * (count - at));
      const chosen = swapped.get(other) ?? other;
      if (swapped.set(other, swapped.get(at) ?? at).size > 200_000) return process.complain('shuf: memory exhausted');
      await printText(process, `${options.has('i') ? low + chosen : lines[chosen]}\n`);
      await giveWay(process);
    }
    return 0;
  });
};
