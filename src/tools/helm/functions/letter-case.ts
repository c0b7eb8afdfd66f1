import { spread, goFunction } from '../../../formats/template/index.ts';
import type { Functions } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

/** Go maps one letter to one letter, so ß has no capital. */
const oneLetter = (letter: string, changed: string) => ([...changed].length === 1 ? changed : letter);
const upper = (text: string) =>
  text.replace(/[a-z]+|\P{ASCII}/gu, (found) =>
    found < '\x80' ? found.toUpperCase() : oneLetter(found, found.toUpperCase()),
  );
const lower = (text: string) =>
  text.replace(/[A-Z]+|\P{ASCII}/gu, (found) => (found === 'İ' ? 'i' : found.toLowerCase()));

/** The functions that change the case of letters and the joints of words. */
export function wordFunctions(spend: Spend): Functions {
  const changes: Readonly<Record<string, (text: string) => string>> = {
    upper,
    lower,
    title: (text) => text.replace(/(?<=^|[^\w\P{ASCII}]|\p{White_Space})./gu, upper),
    untitle: (text) => text.replace(/(?<=^|\p{White_Space})./gu, lower),
    swapcase: (text) => text.replace(/(\p{Ll})|\p{Lu}|\p{Lt}/gu, (letter, small) => (small ? upper : lower)(letter)),
    // These two take each byte for a letter, as sprig does.
    nospace: (text) => (/[\t-\r \x85\xa0]/.test(spread(text)) ? spread(text).replace(/[\t-\r \x85\xa0]/g, '') : text),
    initials: (text) => spread(text).replace(/[\t-\r \x85\xa0]+|(.)[^\t-\r \x85\xa0]*/gs, '$1'),
    snakecase: (text) => joinWords(text, '_'),
    kebabcase: (text) => joinWords(text, '-'),
    camelcase: pascalCase,
  };
  const metered = (change: (text: string) => string) =>
    goFunction(['string'], (text) => {
      spend(text.length);
      return change(text);
    });
  return Object.fromEntries(Object.entries(changes).map(([name, change]) => [name, metered(change)]));
}

const joint = String.raw`[-_\p{White_Space}]`;
/** A letter that is not a capital. Chinese characters don't count. */
const small = String.raw`(?:(?![\p{Lu}\u3400-\u4d85\u4e00-\u9fcc])\p{L})`;
const wordPattern = new RegExp(
  String.raw`(?<joint>${joint}+)|(?<sign>\p{P}+)|(?<capital>\p{Lu}${small}+|\p{Lu}+(?!${small}))|(?<small>${small}+)|(?<number>\p{N}+)|(?<other>(?:(?!${joint}|${small})[^\p{Lu}\p{N}\p{P}])+)`,
  'gu',
);

/** `HTTPServer2go` becomes `http_server_2go`. Go: xstrings, ToSnakeCase. */
function joinWords(text: string, mark: string): string {
  const words = [...text.matchAll(wordPattern)];
  const kinds = words.map(({ groups = {} }) => Object.keys(groups).find((kind) => groups[kind] !== undefined));
  const isEdge = (at: number) => kinds[at] === undefined || kinds[at] === 'joint' || kinds[at] === 'sign';
  let joined = '';
  /** True after a number that starts a word: small letters and numbers after it belong to it. */
  let isInNumber = false;
  for (const [at, [word]] of words.entries()) {
    const kind = kinds[at];
    const isAppended: boolean = kind === 'number' && !isInNumber && !isEdge(at - 1) && kinds[at + 1] !== 'small';
    const goesOn: boolean = isInNumber && (kind === 'small' || kind === 'number');
    if (!isEdge(at - 1) && !isEdge(at) && !isAppended && !goesOn) joined += mark;
    joined += kind === 'joint' ? mark.repeat(word.length) : lower(word);
    isInNumber = goesOn || (kind === 'number' && !isAppended);
  }
  return joined;
}

/** `http_server` becomes `HttpServer`. Of several joints, all but one stay. Go: xstrings, ToPascalCase. */
function pascalCase(text: string): string {
  const pattern = new RegExp(String.raw`(${joint}?)(?<=^|${joint})(?:(\p{Lu})(\p{Lu}*)|((?!${joint}).))`, 'gsu');
  const start = text.search(new RegExp(`(?!${joint}).`, 'su'));
  // Sprig repeats the last joint of a text that has nothing else.
  if (start < 0) return text + text.slice(-1);
  const rest = text
    .slice(start)
    .replace(pattern, (_, __, capital, capitals = '', other) => (capital ?? upper(other)) + lower(capitals));
  return text.slice(0, start) + rest;
}
