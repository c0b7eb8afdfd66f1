import { encodeOutput, toByteString } from '../../kernel/process/byte-text.ts';
import { numberLengthMax } from '../../lib/long-text.ts';
import { flag, type Flag, unsupported, UsageError } from '../../lib/command/index.ts';
import { compareVersions } from './version-order.ts';

/** A number of any length. Equal ranks are ordered by their digits, backwards if the rank is negative. */
interface Ranked {
  readonly rank: number;
  readonly digits: string;
}

/** What a key compares of one line. */
export type KeyValue = string | Ranked;

/** A sort key, for lines that are byte strings. */
export interface Key {
  extract(line: string): KeyValue;
  compare(a: KeyValue, b: KeyValue): number;
}

/** It also reverses the comparison of whole lines, which decides between equal keys. */
export const reverseFlag: Flag<boolean> = flag.boolean('-r --reverse', 'Turn the order around');

/** The keys of -k, or one for the whole line. */
export const keyFlags: Flag<readonly Key[]> = flag.group(
  {
    keys: flag.texts('-k --key FROM[,TO]', 'Compare these fields, such as 2,2 or 3nr'),
    separators: flag.texts('-t --field-separator CHAR', 'Split fields at CHAR, not at blanks'),
    // Each has the name by which a key asks for it.
    modifiers: flag.inOrder({
      r: reverseFlag,
      n: flag.boolean('-n --numeric-sort', 'Compare numbers'),
      g: flag.boolean('-g --general-numeric-sort', 'Compare numbers such as 1e3'),
      h: flag.boolean('-h --human-numeric-sort', 'Compare sizes such as 5K and 3M'),
      V: flag.boolean('-V --version-sort', 'Compare versions, so 1.9 is before 1.10'),
      M: flag.boolean('-M', 'Compare names of months'),
      f: flag.boolean('-f --ignore-case', 'Treat upper and lower case alike'),
      b: flag.boolean('-b --ignore-leading-blanks', 'Skip blanks at the start of a key'),
      d: flag.boolean('-d', 'Compare only letters, digits and blanks'),
      i: flag.boolean('-i', 'Compare only printable ASCII'),
    }),
  },
  ({ keys, separators, modifiers }) =>
    readKeys(keys, modifiers.map(({ name }) => name).join(''), readSeparator(separators)),
);

/** Throws UsageError. */
function readKeys(keys: readonly string[], common: string, separator: string | undefined): readonly Key[] {
  return (keys.length > 0 ? keys : ['1']).map((given) => {
    const match =
      /^0*([1-9]\d*)(?:\.0*([1-9]\d*))?([bdfghiMnrRV]*)(?:,0*([1-9]\d*)(?:\.(\d+))?([bdfghiMnrRV]*))?$/.exec(given);
    if (match === null) throw new UsageError(`invalid field specification '${given}'`);
    const [, field, offset = '1', first = '', endField, endOffset = '0', second = ''] = match;
    // A key with a modifier of its own takes none of the command's.
    const [atStart, atEnd] = first + second === '' ? [common, common] : [first, second];
    const locate = (line: string, number: string | undefined, modifiers: string): number => {
      const start = fieldStart(line, Number(number), separator);
      return modifiers.includes('b') ? skip(/[ \t\n]*/y, line, start) : start;
    };
    const endOf = (line: string): number => {
      if (endField === undefined) return line.length;
      if (Number(endOffset) > 0) return locate(line, endField, atEnd) + Number(endOffset);
      return fieldEnd(line, locate(line, endField, ''), separator);
    };
    return createKey(atStart + atEnd, (line) =>
      line.slice(locate(line, field, atStart) + Number(offset) - 1, endOf(line)),
    );
  });
}

/** Compares two values of one key, or two whole lines. */
export function compareValues(a: KeyValue, b: KeyValue): number {
  if (typeof a === 'string' || typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0;
  if (a.rank !== b.rank) return a.rank - b.rank;
  return a.rank < 0 ? compareValues(b.digits, a.digits) : compareValues(a.digits, b.digits);
}

function readSeparator(given: readonly string[]): string | undefined {
  if (given[0] === undefined) return undefined;
  if (new Set(given).size > 1) throw new UsageError('incompatible tabs');
  const separator = given[0] === '\\0' ? '\0' : toByteString(encodeOutput(given[0]));
  if (separator.length !== 1)
    throw new UsageError(separator === '' ? 'empty tab' : `multi-character tab '${given[0]}'`);
  return separator;
}

function skip(sticky: RegExp, line: string, from: number): number {
  sticky.lastIndex = from;
  return sticky.test(line) ? sticky.lastIndex : from;
}

/** Without a separator, the blanks before a field belong to it. */
function fieldEnd(line: string, start: number, separator: string | undefined): number {
  const end = separator === undefined ? skip(/[ \t\n]*[^ \t\n]*/y, line, start) : line.indexOf(separator, start);
  return end < 0 ? line.length : end;
}

function fieldStart(line: string, field: number, separator: string | undefined): number {
  let start = 0;
  for (let left = field - 1; left > 0 && start < line.length; left--)
    start = fieldEnd(line, start, separator) + (separator?.length ?? 0);
  return start;
}

function createKey(modifiers: string, select: (line: string) => string): Key {
  const has = (letter: string): boolean => modifiers.includes(letter);
  if (has('R')) throw unsupported('a random order (use shuf)');
  const [parse, ...others] = [...'ghMn'].filter(has).map((letter) => numberParsers[letter]);
  if (parse !== undefined && (others.length > 0 || /[diV]/.test(modifiers)))
    throw new UsageError(`options '-${[...'dfghiMnV'].filter(has).join('')}' are incompatible`);
  const ignored = has('d') ? /[^A-Za-z0-9 \t\n]+/g : has('i') ? /[^ -~]+/g : undefined;
  const compare: Key['compare'] = has('V') ? (a, b) => compareVersions(a as string, b as string) : compareValues;
  const foldsCase = has('f');
  return {
    extract(line) {
      const kept = ignored === undefined ? select(line) : select(line).replace(ignored, '');
      const text = foldsCase ? kept.toUpperCase() : kept;
      return parse === undefined ? text : parse(text.slice(0, numberLengthMax).replace(/^[ \t\n]+/, ''));
    },
    compare: has('r') ? (a, b) => compare(b, a) : compare,
  };
}

const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];

const numberParsers: Readonly<Record<string, (text: string) => Ranked>> = {
  n: (text) => parseDecimal(text, false),
  h: (text) => parseDecimal(text, true),
  M: (text) => ({ rank: months.indexOf(text.slice(0, 3).toUpperCase()), digits: '' }),
  g(text) {
    const plain = text.replace(/^([-+]?)inf/i, '$1Infinity').replace(/0x[\da-f]+/i, (hex) => String(Number(hex)));
    const rank = Number.parseFloat(plain);
    if (!Number.isNaN(rank)) return { rank, digits: '' };
    return { rank: -Infinity, digits: /^[-+]?nan/i.test(text) ? '1' : '2' }; // other text, then NaN, then numbers
  },
};

/** The unit counts first, so 2000 comes before 1K. */
function parseDecimal(text: string, hasUnit: boolean): Ranked {
  const [, minus, whole = '', fraction = '', unit = ''] =
    /^(-?)0*(\d*)(?:\.(\d*[1-9])?0*)?([kKMGTPEZY]?)/.exec(text) ?? [];
  const digits = whole + fraction;
  const power = hasUnit ? ' KMGTPEZY'.indexOf(unit.toUpperCase()) : 0;
  const size = digits === '' ? 0 : power * 2 * numberLengthMax + whole.length + 1;
  return { rank: minus ? -size : size, digits };
}
