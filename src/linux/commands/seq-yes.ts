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
    const first = numbers.length > 1 ? (numbers[0] as number) : 1;
    const step = numbers.length === 3 ? (numbers[1] as number) : 1;
    const last = numbers.at(-1) as number;
    if (step === 0) return process.complain('seq: step is 0');
    const decimals = Math.max(...operands.map((text) => (text.split('.')[1] ?? '').length));
    const width = padsWithZeros ? Math.max(first.toFixed(decimals).length, last.toFixed(decimals).length) : 0;
    let part = '';
    for (let index = 0; ; index++) {
      const value = first + step * index;
      if (step > 0 ? value > last + 1e-9 : value < last - 1e-9) break;
      if (part.length >= 4096) {
        await printText(process, part);
        part = '';
      }
      const number = value.toFixed(decimals);
      if (index > 0) part += separator;
      part +=
        format === undefined
          ? number.padStart(width, '0')
          : (await doWork(process, formatPrintf(format, [number]))).text;
    }
    await printText(process, part === '' ? '' : `${part}\n`);
    return 0;
  },
});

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
