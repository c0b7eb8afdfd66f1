import { StreamOutput } from '../kernel/process/open-file.ts';
import { doWork } from '../lib/cpu-and-memory.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { formatPrintf } from './printf.ts';
import { isLoneHelp } from '../lib/literal-arguments.ts';

export const seq = defineCommand({
  summary: 'Print a sequence of numbers',
  usage: '[FIRST [STEP]] LAST',
  flagsFirst: true,
  // The blank keeps a negative number from being read as an option.
  rewrite: (args) => args.map((arg) => (/^-[\d.]/.test(arg) ? ` ${arg}` : arg)),
  flags: {
    separator: flag.text('-s --separator TEXT', 'Put TEXT between the numbers, not line ends'),
    padsWithZeros: flag.boolean('-w --equal-width', 'Fill shorter numbers with zeros'),
    format: flag.text('-f --format FORMAT', 'Print each as printf does, such as %.2f'),
  },
  async run(process, { separator = '\n', padsWithZeros, format }, operands) {
    const numbers = operands.map(Number);
    if (numbers.length === 0 || numbers.length > 3 || numbers.some(Number.isNaN))
      return process.complain(numbers.length === 0 ? 'seq: missing operand' : `seq: invalid number`);
    const first = operands.length > 1 ? (operands[0] as string) : '1';
    const step = operands.length === 3 ? (operands[1] as string) : '1';
    const last = operands.at(-1) as string;
    if (Number(step) === 0) return process.complain('seq: step is 0');
    const decimals = Math.max(...operands.map((text) => (text.split('.')[1] ?? '').length));
    const width = padsWithZeros ? Math.max(...[first, last].map((text) => Number(text).toFixed(decimals).length)) : 0;
    const sequence =
      decimals === 0 && [first, step].every(isWhole)
        ? wholeSequence(BigInt(first), BigInt(step), isWhole(last) ? BigInt(last) : Number(last))
        : fractionSequence(Number(first), Number(step), Number(last), decimals);
    let part = '';
    let between = '';
    for (const number of sequence) {
      if (part.length >= 4096) {
        await printText(process, part);
        part = '';
      }
      part += between;
      between = separator;
      part +=
        format === undefined
          ? number.padStart(width, '0')
          : (await doWork(process, formatPrintf(format, [number]))).text;
    }
    await printText(process, part === '' ? '' : `${part}\n`);
    return 0;
  },
});

const isWhole = (text: string): boolean => /^ ?[-+]?\d{1,100}$/.test(text);

function* wholeSequence(first: bigint, step: bigint, last: bigint | number): Iterable<string> {
  for (let value = first; step > 0 ? value <= last : value >= last; value += step) yield String(value);
}

function* fractionSequence(first: number, step: number, last: number, decimals: number): Iterable<string> {
  for (let index = 0; ; index++) {
    const value = first + step * index;
    if (step > 0 ? value > last + 1e-9 : value < last - 1e-9) return;
    yield value.toFixed(decimals);
  }
}

export const yes = defineCommand({
  summary: 'Print y, or the given words, again and again',
  usage: '[WORD]...',
  rewrite: (args, process) => (hasBusybox(process) && !isLoneHelp(args) ? ['--', ...args] : args),
  async run(process, _flags, words) {
    const line = `${words.join(' ') || 'y'}\n`;
    const block = line.repeat(Math.max(1, Math.floor(4096 / line.length)));
    const mayBeClosed = process.file(1) instanceof StreamOutput; // as in `yes | head`
    while (true) {
      if (!mayBeClosed) process.throttle.noteEndlessRound();
      await printText(process, block);
    }
  },
});
