import { compileRegex, literally, ownValue, type Regex, RegexError } from '../../../../base/index.ts';
import { fail, Unsupported } from '../errors.ts';
import type { ViState } from '../state.ts';

/** A match in a line. `groups[0]` is its whole text. */
export interface LineMatch {
  readonly start: number;
  readonly end: number;
  readonly groups: readonly string[];
}

/** Finds the first match at or after a column. It takes linear time, and pauses. */
export type Matcher = (line: string, from: number) => Promise<LineMatch | undefined>;

interface Translation {
  source: string;
  ignoresCase?: boolean;
  /** What each group of the source stands for: `(`, `zs` or `ze`. */
  readonly groups: string[];
}

const stepsPerPause = 10_000;
const groupsMax = 11;
const characterSet = /^\[\^?\]?(?:\[:[a-z]+:\]|\\.|(?!\[:[a-z]+:\])[^\]\\])*\]/s;
/** The signs that are special without a backslash after `\v`, `\m`, `\M` and `\V`. */
const magicSigns = { v: '^$.*[~()|+?={<>@%&', m: '^$.*[~', M: '^$', V: '' };
const classes: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '\\w',
  a: 'A-Za-z',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  o: '0-7',
  h: 'A-Za-z_',
};
const equivalents: Readonly<Record<string, string>> = {
  '.': '.',
  '*': '*',
  '+': '+',
  '?': '?',
  '=': '?',
  '|': '|',
  ')': ')',
  '%(': '(?:',
  '<': '\\<',
  '>': '\\>',
  t: '\\t',
  r: '\\r',
  e: '\\x1b',
  k: '[\\w\\pL]',
};

/** Compiles a pattern in Vim's syntax, and remembers it for `n`. An empty one is the last one. Throws ViError. */
export function usePattern(vi: ViState, typed: string, ignoresCase?: boolean): Matcher {
  const pattern = typed || vi.last.pattern || fail('E35: No previous regular expression');
  const { ignorecase, smartcase } = vi.settings;
  const translation = translate(pattern);
  const hasCapital = /\p{Lu}/u.test(pattern.replace(/\\./g, ''));
  const folds = translation.ignoresCase ?? ignoresCase ?? (ignorecase && !(smartcase && hasCapital));
  const regex = compile((folds ? '(?i)' : '') + translation.source, pattern);
  // For Vim a word ends where the script changes, so \<web\> matches in "web을".
  const hasUnicodeWords = /[^\0-\x7f]/.test(pattern);
  vi.last.pattern = pattern;
  return async (line, from) => {
    const search = regex.searchFirst(line, from, hasUnicodeWords);
    do await vi.keyboard.pause();
    while (!search.run(stepsPerPause));
    return search.match && toMatch(line, search.match, translation.groups);
  };
}

/** Splits `pattern/rest` at the delimiter. The rest is undefined if there is none, as after an unclosed `[`. */
export function splitPattern(text: string, delimiter: string): [string, string | undefined] {
  let pattern = '';
  for (let index = 0; index < text.length;) {
    if (text[index] === delimiter) return [pattern, text.slice(index + 1)];
    const token =
      text[index] === '['
        ? (characterSet.exec(text.slice(index))?.[0] ?? text.slice(index))
        : text.slice(index, index + (text[index] === '\\' ? 2 : 1));
    pattern += token === '\\?' && delimiter === '?' ? '?' : token;
    index += token.length;
  }
  return [pattern, undefined];
}

function compile(source: string, pattern: string): Regex {
  try {
    return compileRegex(source, { wordEdges: true, sizeMax: 5000 });
  } catch (error) {
    if (error instanceof RegexError) fail(`E383: Invalid search string: ${pattern}`);
    throw error;
  }
}

function toMatch(line: string, edges: readonly number[], roles: readonly string[]): LineMatch {
  let [start = 0, end = 0] = edges;
  const groups: string[] = [];
  for (const [index, role] of roles.entries()) {
    const [from = -1, to = -1] = edges.slice(2 * index + 2);
    if (role === '(') groups.push(line.slice(from, to));
    else if (from >= 0 && role === 'zs') start = from;
    else if (from >= 0) end = from;
  }
  return { start, end: Math.max(start, end), groups: [line.slice(start, end), ...groups] };
}

/** Rewrites a pattern in RE2's syntax. */
function translate(pattern: string): Translation {
  const result: Translation = { source: '', groups: [] };
  let magic: string = magicSigns.m;
  let rest = pattern;
  let previous = '|';
  let closableSet = characterSet;
  const take = (expected: RegExp): string => {
    const token = expected.exec(rest)?.[0] ?? '';
    rest = rest.slice(token.length);
    return token;
  };
  const special = (name: string): string => {
    const startsBranch = ['|', '(', '(?:'].includes(previous);
    if (name === '^') return startsBranch ? '^' : '\\^';
    if (name === '$') return magic === magicSigns.v || /^(?:$|\\[|)cC])/.test(rest) ? '$' : '\\$';
    if (name === '*' && (startsBranch || previous === '^')) return '\\*';
    if (name === '{') return repetition(take(/^-?\d*(?:,\d*)?\\?\}/));
    if (name === '[') {
      rest = `[${rest}`;
      const set = take(closableSet);
      // After an unclosed [, look only for sets such as [:alpha:]. A full scan at each [ would take quadratic time.
      if (set === '') closableSet = /^\[:[a-z]+:\]/;
      return set.replace(/\\./gs, escapeInSet) || literally(take(/^./));
    }
    if (name !== '(' && name !== 'zs' && name !== 'ze') return atom(name);
    if (result.groups.push(name) > groupsMax) fail('E51: Too many \\(');
    return name === '(' ? '(' : '()';
  };
  while (rest !== '') {
    const isEscaped = take(/^\\(?=.)/s) !== '';
    const sign = take(/^./su);
    const isSpecial = magicSigns.v.includes(sign) ? magic.includes(sign) !== isEscaped : isEscaped && /\w/.test(sign);
    if (isSpecial && /[vmMV]/.test(sign)) magic = magicSigns[sign as keyof typeof magicSigns];
    else if (isSpecial && /c/i.test(sign)) result.ignoresCase = sign === 'c';
    else {
      previous = isSpecial ? special(/[z%]/.test(sign) ? sign + take(/^./) : sign) : literally(sign);
      result.source += previous;
    }
  }
  return result;
}

/** In a set, a backslash before most characters stands for itself. */
const escapeInSet = (pair: string): string => (/^.[\\\]^\-trnx]/.test(pair) ? pair : `\\${pair}`);

function atom(name: string): string {
  const members = ownValue(classes, name.toLowerCase());
  if (members !== undefined) return `(?-i:[${name < 'a' ? '^' : ''}${members}])`;
  const equivalent = ownValue(equivalents, name);
  if (equivalent === undefined)
    throw new Unsupported(name === '~' ? '~ in patterns. For a tilde, type \\~' : `\\${name} in patterns`);
  return equivalent;
}

function repetition(bounds: string): string {
  if (bounds === '') fail('E554: Syntax error in \\{...}');
  const [least, most = least] = bounds.replace(/[-\\}]/g, '').split(',');
  return `{${least || 0},${most}}${bounds.startsWith('-') ? '?' : ''}`;
}
