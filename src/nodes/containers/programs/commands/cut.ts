import type { Program } from '../../process/process.ts';
import { forEachLine } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';
import { type Work, doWork, giveWay } from '../cpu-and-memory.ts';

/** How many ranges cut sorts before a possible pause. */
const rangesPerPart = 5000;

interface Range {
  readonly from: number;
  readonly to: number;
}

export const cut: Program = async (process) => {
  const options = optionsOf(process, 'f:d:c:b:sn', {
    fields: 'f',
    delimiter: 'd',
    characters: 'c',
    bytes: 'b',
    'only-delimited': 's',
    complement: '',
    'output-delimiter': ':',
  });
  const list = options.value('f') ?? options.value('c') ?? options.value('b');
  if (list === undefined) return process.complain('cut: expected a list of bytes, characters, or fields');
  const parts = list.split(',');
  let ranges: readonly Range[] = [];
  for (let from = 0; from < parts.length; from += rangesPerPart) {
    ranges = mergeRanges([...ranges, ...parts.slice(from, from + rangesPerPart).map(parseRange)]);
    const pause = giveWay(process);
    if (pause !== undefined) await pause;
  }
  if (options.has('complement')) ranges = complementOf(ranges);
  const delimiter = options.value('d') ?? '\t';
  const joiner = options.value('output-delimiter')?.slice(0, 16) ?? delimiter;
  return forEachLine(process, options.operands, async (line) => {
    if (!options.has('f')) await printText(process, `${await doWork(process, chosen(line, '', ranges))}\n`);
    else if (line.includes(delimiter))
      await printText(process, `${await doWork(process, chosen(line, delimiter, ranges, joiner))}\n`);
    else if (!options.has('s')) await printText(process, `${line}\n`);
  });
};

function parseRange(text: string): Range {
  const match = /^(\d*)(?:(-)(\d*))?$/.exec(text);
  const from = Number(match?.[1] || '1');
  return { from, to: match?.[2] === undefined ? from : match[3] === '' ? Infinity : Number(match[3]) };
}

/** Sorts ranges, and joins those that touch. */
function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const merged: Range[] = [];
  for (const range of [...ranges].sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || range.from > last.to + 1) merged.push(range);
    else if (range.to > last.to) merged[merged.length - 1] = { from: last.from, to: range.to };
  }
  return merged;
}

/** The gaps between sorted ranges. */
function complementOf(ranges: readonly Range[]): readonly Range[] {
  return [...ranges, { from: Infinity, to: Infinity }]
    .map(({ from }, index) => ({ from: (ranges[index - 1]?.to ?? 0) + 1, to: from - 1 }))
    .filter(({ from, to }) => from <= to);
}

/** The selected fields of a line, or its selected characters if there is no delimiter. */
function* chosen(line: string, delimiter: string, ranges: readonly Range[], joiner = ''): Work<string> {
  let text: string | undefined;
  let next = 0;
  let position = 0;
  for (let from = 0; from <= line.length; ) {
    const end =
      delimiter === '' ? from + ((line.codePointAt(from) ?? 0) > 0xffff ? 2 : 1) : line.indexOf(delimiter, from);
    const to = end < 0 ? line.length : end;
    position++;
    while (position > (ranges[next]?.to ?? Infinity)) next++;
    if (position >= (ranges[next]?.from ?? Infinity))
      text = (text === undefined ? '' : text + joiner) + line.slice(from, to);
    from = to + (delimiter === '' ? 0 : delimiter.length);
    if (delimiter === '' && from >= line.length) break;
    if (position % 1000 === 0) yield;
  }
  return text ?? '';
}
