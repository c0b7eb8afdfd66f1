import { encodeOutput, toByteString } from '../kernel/process/byte-text.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { forEachLine } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, unsupported, UsageError } from '../lib/command/index.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';

/** How many ranges cut sorts before a possible pause. */
const rangesPerPart = 5000;

interface Range {
  readonly from: number;
  readonly to: number;
}

export const cut = defineCommand({
  summary: 'Print chosen parts of each line',
  usage: '[FILE]...',
  details: `LIST has numbers and ranges that count from 1, such as 1,3-5,7-.`,
  flags: {
    lists: flag.inOrder({
      fields: flag.text('-f --fields LIST', 'Choose fields'),
      bytes: flag.text('-b --bytes LIST', 'Choose bytes'),
      characters: flag.text('-c --characters LIST', 'The same as -b'),
    }),
    inputDelimiter: flag.text('-d --delimiter CHAR', 'Split fields at CHAR, not at tabs'),
    onlyDelimited: flag.boolean('-s --only-delimited', 'Skip lines without the delimiter'),
    inverts: flag.boolean('--complement', 'Print what LIST does not choose'),
    outputDelimiter: flag.text('--output-delimiter TEXT', 'Put TEXT between the parts'),
    wholeCharacters: flag.noEffect('-n', 'GNU and busybox ignore it too'),
  },
  async run(process, { lists, inputDelimiter, onlyDelimited, inverts, outputDelimiter }, operands) {
    const list = lists[0];
    if (list === undefined) return process.complain('cut: expected a list of bytes, characters, or fields');
    if (lists.length > 1) throw new UsageError('only one list may be specified');
    if (list.name !== 'fields' && (inputDelimiter !== undefined || onlyDelimited))
      throw new UsageError('-d and -s make sense only when operating on fields');
    const parts = list.value.split(/[, ]/);
    let ranges: readonly Range[] = [];
    for (let from = 0; from < parts.length; from += rangesPerPart) {
      ranges = mergeRanges([...ranges, ...parts.slice(from, from + rangesPerPart).map(parseRange)]);
      const pause = giveWay(process);
      if (pause !== undefined) await pause;
    }
    if (inverts) ranges = complementOf(ranges);
    const given = toByteString(encodeOutput(inputDelimiter ?? '\t')) || '\0';
    if (given.length > 1 && !hasBusybox(process)) throw new UsageError('the delimiter must be a single character');
    const delimiter = list.name === 'fields' ? given.slice(0, 1) : '';
    const joiner = outputDelimiter !== undefined ? outputDelimiter || '\0' : delimiter;
    if (joiner.length > 16) throw unsupported('an output delimiter of more than 16 characters');
    const cutLine = async (line: string) => {
      if (delimiter === '') await printText(process, `${await doWork(process, chosenBytes(line, ranges, joiner))}\n`);
      else if (line.includes(delimiter))
        await printText(process, `${await doWork(process, chosenFields(line, delimiter, ranges, joiner))}\n`);
      else if (!onlyDelimited) await printText(process, `${line}\n`);
    };
    return forEachLine(process, operands, cutLine, { asBytes: true });
  },
});

function parseRange(text: string): Range {
  const match = /^(?=-?\d)(\d*)(?:(-)(\d*))?$/.exec(text);
  if (match === null) throw new UsageError(`invalid field value '${text}'`);
  const from = Number(match[1] || '1');
  const to = match[2] === undefined ? from : match[3] === '' ? Infinity : Number(match[3]);
  if (from === 0) throw new UsageError('fields and positions are numbered from 1');
  if (to < from) throw new UsageError('invalid decreasing range');
  return { from, to };
}

/** Sorts ranges, and joins those that overlap. */
function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const merged: Range[] = [];
  for (const range of [...ranges].sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || range.from > last.to) merged.push(range);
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

function* chosenBytes(line: string, ranges: readonly Range[], joiner: string): Work<string> {
  const parts: string[] = [];
  for (const { from, to } of ranges) {
    if (from > line.length) break;
    if (parts.push(line.slice(from - 1, to)) % 1000 === 0) yield;
  }
  return parts.join(joiner);
}

function* chosenFields(line: string, delimiter: string, ranges: readonly Range[], joiner: string): Work<string> {
  let text: string | undefined;
  let next = 0;
  let position = 0;
  for (let from = 0; from <= line.length;) {
    const end = line.indexOf(delimiter, from);
    const to = end < 0 ? line.length : end;
    position++;
    while (position > (ranges[next]?.to ?? Infinity)) next++;
    if (position >= (ranges[next]?.from ?? Infinity))
      text = (text === undefined ? '' : text + joiner) + line.slice(from, to);
    from = to + 1;
    if (position % 1000 === 0) yield;
  }
  return text ?? '';
}
