// The order of glibc's en_US.UTF-8 since version 2.28. Stored indexes depend on it, so it must never change. That is
// why it uses no Intl.Collator, and only those characters' properties that Unicode keeps stable.
import { decodeText } from '../../../base/index.ts';

/** The weights of a text. A level counts only if the levels before it are equal. */
type Levels = readonly [letters: number[], accents: number[], cases: number[], all: number[]];
type Ranges = readonly (readonly [first: number, last: number])[];

/** Punctuation, spaces and symbols. They count only on the last level. */
const symbols: Ranges = [
  [0, 0x2f],
  [0x3a, 0x40],
  [0x5b, 0x60],
  [0x7b, 0xa9],
  [0xab, 0xb1],
  [0xb4, 0xb4],
  [0xb6, 0xb8],
  [0xbb, 0xbb],
  [0xbf, 0xbf],
  [0xd7, 0xd7],
  [0xf7, 0xf7],
  [0x2000, 0x206f],
  [0x2190, 0x245f],
  [0x2500, 0x2bff],
  [0x3000, 0x3004],
  [0x3008, 0x3020],
  [0xfe00, 0xfe0f],
  [0x1f300, 0x1f9c0],
];
/** Hangul, private characters and new emoji. The locale lacks them, so they all weigh the same, and less than any symbol. */
const unknown: Ranges = [
  [0xac00, 0xf8ff],
  [0x1f9c1, 0x1faff],
];
/** Latin, Greek and Cyrillic letters, and the wide forms of ASCII. Other scripts sort by their code points. */
const alphabets: Ranges = [
  [0, 0x24f],
  [0x386, 0x3ce],
  [0x400, 0x45f],
  [0x1e00, 0x1eff],
  [0xff10, 0xff19],
  [0xff21, 0xff3a],
  [0xff41, 0xff5a],
];
/** They come before the digits. */
const currencies = '¤¢$£¥₩€';
const accents = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335';
/** The letters that glibc splits otherwise than Unicode. */
const expansions: ReadonlyMap<string, string> = new Map([
  ['ß', 's\u036fs'],
  ['æ', 'a\u036fe'],
  ['œ', 'o\u036fe'],
  ['ø', 'o\u0338'],
  ['đ', 'd\u0335'],
  ['ð', 'd\u036f'],
  ['ł', 'l\u0335'],
  ['й', 'й'],
]);
const codePointCount = 0x110000;

const isIn = (ranges: Ranges, code: number): boolean => ranges.some(([first, last]) => code >= first && code <= last);

const knownWeights = new Map<string, Levels>();
/** The first level of each ASCII character, or 0 if it has none. */
const asciiLetters = Uint8Array.from({ length: 0x80 }, (_, code) => weigh(String.fromCharCode(code))[0][0] ?? 0);

/** Compares two texts in UTF-8, like strcoll. Different texts may be equal. */
export function compareAsGlibc(one: Uint8Array, other: Uint8Array): number {
  const quick = compareAsciiLetters(one, other);
  if (quick !== 0) return quick;

  const otherLevels = levelsOf(other);
  for (const [level, weights] of levelsOf(one).entries()) {
    const others = otherLevels[level] ?? [];
    const at = weights.findIndex((weight, index) => weight !== others[index]);
    const difference = at < 0 ? weights.length - others.length : (weights[at] ?? 0) - (others[at] ?? -1);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Decides most comparisons without an allocation. Returns 0 if it can't. */
function compareAsciiLetters(one: Uint8Array, other: Uint8Array): number {
  for (let at = 0, otherAt = 0; ; at++, otherAt++) {
    while (at < one.length && asciiLetters[one[at] ?? 0] === 0) at++;
    while (otherAt < other.length && asciiLetters[other[otherAt] ?? 0] === 0) otherAt++;
    const code = one[at] ?? 0;
    const otherCode = other[otherAt] ?? 0;
    if ((code | otherCode) >= 0x80) return 0;
    const difference = (asciiLetters[code] ?? 0) - (asciiLetters[otherCode] ?? 0);
    if (difference !== 0 || code === 0) return difference;
  }
}

function levelsOf(bytes: Uint8Array): Levels {
  const levels: Levels = [[], [], [], []];
  for (const char of decodeText(bytes)) {
    const weights = knownWeights.get(char) ?? weigh(char);
    knownWeights.set(char, weights);
    for (let level = 0; level < levels.length; level++)
      for (const weight of weights[level] ?? []) levels[level]?.push(weight);
  }
  return levels;
}

function weigh(char: string): Levels {
  const code = char.codePointAt(0) ?? 0;
  const last = codePointCount + code;
  if (currencies.includes(char)) return [[currencies.indexOf(char) + 1], [1], [1], [last]];
  if (isIn(unknown, code)) return [[], [], [], [0]];
  if (isIn(symbols, code)) return [[], [], [], [code + 1]];

  const levels: Levels = [[], [], [], [last]];
  const lower = isIn(alphabets, code) ? char.toLowerCase() : char;
  const parts = isIn(alphabets, code) ? (expansions.get(lower) ?? lower.normalize('NFKD')) : char;
  for (const part of parts) {
    const partCode = part.codePointAt(0) ?? 0;
    const isAccent = partCode >= 0x300 && partCode <= 0x36f;
    if (!isAccent) levels[0].push(partCode);
    levels[1].push(isAccent ? accents.indexOf(part) + 2 + (accents.includes(part) ? 0 : partCode) : 1);
    levels[2].push(lower === char ? 1 : 2);
  }
  return levels;
}
