import type { Program } from '../../process/process.ts';
import { readLines } from '../input.ts';
import { numberLengthMax } from '../long-text.ts';
import { printLines, rewriteFile } from '../output.ts';
import { type Options, optionsOf } from '../parse-options.ts';
import { type Work, doWork } from '../cpu-and-memory.ts';
import { trimSpaceStart } from '../../white-space.ts';

/** A line with its sort keys, which are computed only once. */
interface Row {
  readonly line: string;
  readonly keys: readonly (string | number)[];
}

interface Key {
  readonly from: number;
  readonly to: number;
  readonly isReverse: boolean;
  readonly valueOf: (text: string) => string | number;
}

export const sort: Program = async (process) => {
  const options = optionsOf(process, 'nrufk:t:o:hVsbmcgiM', {
    'numeric-sort': 'n',
    reverse: 'r',
    unique: 'u',
    'ignore-case': 'f',
    key: 'k',
    'field-separator': 't',
    output: 'o',
    'human-numeric-sort': 'h',
    'version-sort': 'V',
    stable: 's',
    'ignore-leading-blanks': 'b',
    check: 'c',
    'general-numeric-sort': 'g',
  });
  const { lines, status } = await readLines(process, options.operands);
  const keys = readKeys(options);
  const [isVersion, isStable, isReverse] = [options.has('V'), options.has('s', 'u'), options.has('r')];
  const compareKeys = (a: Row, b: Row): number => {
    for (const [index, key] of keys.entries()) {
      const order = compareValues(a.keys[index] as string | number, b.keys[index] as string | number, isVersion);
      if (order !== 0) return key.isReverse ? -order : order;
    }
    return 0;
  };
  const compare = (a: Row, b: Row): number => {
    const order = compareKeys(a, b);
    if (order !== 0 || isStable) return order;
    const whole = compareValues(a.line, b.line, false);
    return isReverse ? -whole : whole;
  };
  if (options.has('c')) {
    const unsorted = await doWork(process, rowsOf(lines, keys, options.value('t')));
    const at = await doWork(process, firstDisorder(unsorted, compare));
    return at < 0 ? status : process.complain(`sort: ${options.operands[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
  }
  const rows = await doWork(process, sorted(rowsOf(lines, keys, options.value('t')), compare));
  const kept = options.has('u')
    ? rows.filter((row, index) => index === 0 || compareKeys(row, rows[index - 1] as Row) !== 0)
    : rows;
  const target = options.value('o');
  if (target === undefined) await printLines(process, linesOfRows(kept));
  else rewriteFile(process, target, kept.map(({ line }) => `${line}\n`).join(''));
  return status;
};

/** The index of the first row that belongs before the previous one, or -1. */
function* firstDisorder(rows: readonly Row[], compare: (a: Row, b: Row) => number): Work<number> {
  for (let index = 1; index < rows.length; index++) {
    if (compare(rows[index - 1] as Row, rows[index] as Row) > 0) return index;
    if (index % 500 === 0) yield;
  }
  return -1;
}

function* linesOfRows(rows: readonly Row[]): Generator<string> {
  for (const { line } of rows) yield line;
}

/** The keys of -k, or the whole line. */
function readKeys(options: Options): readonly Key[] {
  const valueOf = (letters: string): Key['valueOf'] => {
    const has = (letter: string) => letters.includes(letter) || options.has(letter);
    if (has('n') || has('g')) return (text) => Number.parseFloat(text.slice(0, numberLengthMax)) || 0;
    if (has('h')) return sizeIn;
    return has('f') ? (text) => text.toUpperCase() : (text) => text;
  };
  const keys = options.values('k').map((key) => {
    const match = /^(\d+)(?:\.\d+)?([a-zA-Z]*)(?:,(\d+)(?:\.\d+)?([a-zA-Z]*))?$/.exec(key);
    const letters = (match?.[2] ?? '') + (match?.[4] ?? '');
    return {
      from: Number(match?.[1] ?? '1'),
      to: match?.[3] === undefined ? Number.POSITIVE_INFINITY : Number(match[3]),
      isReverse: letters.includes('r') || options.has('r'),
      valueOf: valueOf(letters),
    };
  });
  return keys.length > 0 ? keys : [{ from: 0, to: 0, isReverse: options.has('r'), valueOf: valueOf('') }];
}

function* rowsOf(lines: readonly string[], keys: readonly Key[], separator: string | undefined): Work<readonly Row[]> {
  const rows: Row[] = [];
  for (const line of lines) {
    const fields =
      keys[0]?.from === 0 ? [] : separator === undefined ? trimSpaceStart(line).split(/[ \t]+/) : line.split(separator);
    rows.push({
      line,
      keys: keys.map(({ from, to, valueOf }) =>
        valueOf(from === 0 ? line : fields.slice(from - 1, to).join(separator ?? ' ')),
      ),
    });
    if (rows.length % 100 === 0) yield;
  }
  return rows;
}

function compareValues(a: string | number, b: string | number, isVersion: boolean): number {
  if (isVersion) return String(a).localeCompare(String(b), 'en', { numeric: true });
  return a < b ? -1 : a > b ? 1 : 0;
}

const runLength = 64;

/** A stable sort that can pause. It sorts short runs first, and then merges pairs of them. */
function* sorted<T>(making: Work<readonly T[]>, compare: (a: T, b: T) => number): Work<readonly T[]> {
  let items = yield* making;
  const runs: T[] = [];
  for (let from = 0; from < items.length; from += runLength) {
    for (const item of items.slice(from, from + runLength).sort(compare)) runs.push(item);
    yield;
  }
  items = runs;
  for (let length = runLength; length < items.length; length *= 2) {
    const merged: T[] = [];
    for (let from = 0; from < items.length; from += length * 2) {
      const middle = Math.min(from + length, items.length);
      const end = Math.min(middle + length, items.length);
      for (let left = from, right = middle; left < middle || right < end; ) {
        const takesLeft = right >= end || (left < middle && compare(items[left] as T, items[right] as T) <= 0);
        merged.push(items[takesLeft ? left++ : right++] as T);
        if (merged.length % 500 === 0) yield;
      }
    }
    items = merged;
  }
  return items;
}

function sizeIn(text: string): number {
  const match = /^[ \t]*(-?[\d.]+)[ \t]*([kKMGTP]?)/.exec(text);
  return match === null
    ? 0
    : Number(match[1]) * 1024 ** ['', 'K', 'M', 'G', 'T', 'P'].indexOf((match[2] ?? '').toUpperCase());
}
