import type { Program } from '../../process/process.ts';
import { forEachLine, readLines } from '../input.ts';
import { printLines, printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';
import { type Work, doWork, giveWay } from '../cpu-and-memory.ts';

export const nl: Program = (process) => {
  let number = 0;
  return forEachLine(
    process,
    process.args.slice(1).filter((arg) => !arg.startsWith('-')),
    async (line) => printText(process, line === '' ? '       \n' : `${String(++number).padStart(6)}\t${line}\n`),
  );
};

export const rev: Program = (process) =>
  forEachLine(process, process.args.slice(1), async (line) =>
    printText(process, `${await doWork(process, reversed(line))}\n`),
  );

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

export const tac: Program = async (process) => {
  const { lines, status } = await readLines(process, process.args.slice(1));
  await printLines(process, lines.reverse());
  return status;
};

export const shuf: Program = async (process) => {
  const options = optionsOf(process, 'ei:n:', { echo: 'e', 'input-range': 'i', 'head-count': 'n' });
  const [low = 0, high = -1] = options.value('i')?.split('-').map(Number) ?? [];
  const isGiven = options.has('e', 'i');
  const { lines, status } = isGiven
    ? { lines: options.operands, status: 0 }
    : await readLines(process, options.operands);
  const count = options.has('i') ? high - low + 1 : lines.length;
  /** A range may be huge, so only the places that were swapped are kept. */
  const swapped = new Map<number, number>();
  for (let at = 0; at < Math.min(count, Number(options.value('n') ?? count)); at++) {
    const other = at + Math.floor(process.system.host.random.next() * (count - at));
    const chosen = swapped.get(other) ?? other;
    if (swapped.set(other, swapped.get(at) ?? at).size > 200_000) return process.complain('shuf: memory exhausted');
    await printText(process, `${options.has('i') ? low + chosen : lines[chosen]}\n`);
    await giveWay(process);
  }
  return status;
};
