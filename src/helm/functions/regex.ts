import { compileRegex, messageOf } from '../../base/index.ts';
import { formatText, goFunction } from '../../template/index.ts';
import { nilList, textList } from './convert.ts';
import type { Functions } from './library.ts';
import type { Spend } from './meter.ts';

/** Start and end of a match, then those of its groups. */
type Match = readonly [start: number, end: number, ...groups: number[]];

/** The functions of regular expressions. Each has a twin, `mustRegex…`, that reports a broken pattern in other words. */
export function regexFunctions(spend: Spend): Functions {
  const functions: Functions = {
    regexQuoteMeta: goFunction(['string'], (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
  };
  for (const prefix of ['regex', 'mustRegex']) {
    const find = (pattern: string, text: string, count = -1) => {
      if (prefix === 'regex' && problemOf(pattern) !== undefined)
        throw new Error(formatText('regexp: Compile(%#q): %s', [pattern, problemOf(pattern)]));
      return matchesOf(pattern, text, count, spend);
    };
    const replace = (fill: (replacement: string, match: Match, text: string, pattern: string) => string) =>
      goFunction(['string', 'string', 'string'], (pattern, text, replacement) => {
        let [replaced, at] = ['', 0];
        for (const match of find(pattern, text)) {
          spend((replacement.length * (1 + match[1] - match[0])) / 16);
          replaced += text.slice(at, match[0]) + fill(replacement, match, text, pattern);
          at = match[1];
        }
        return replaced + text.slice(at);
      });
    Object.assign(functions, {
      [`${prefix}Match`]: goFunction(['string', 'string'], (pattern, text) =>
        prefix === 'regex' && problemOf(pattern) !== undefined ? false : find(pattern, text, 1).length > 0,
      ),
      [`${prefix}Find`]: goFunction(['string', 'string'], (pattern, text) => {
        const [start, end] = find(pattern, text, 1)[0] ?? [0, 0];
        return text.slice(start, end);
      }),
      [`${prefix}FindAll`]: goFunction(['string', 'string', 'int'], (pattern, text, count) => {
        const found = find(pattern, text, Number(count)).map(([start, end]) => text.slice(start, end));
        return found.length === 0 ? nilList('[]string') : textList(found);
      }),
      [`${prefix}ReplaceAll`]: replace(expand),
      [`${prefix}ReplaceAllLiteral`]: replace((replacement) => replacement),
      [`${prefix}Split`]: goFunction(['string', 'string', 'int'], (pattern, text, count) => {
        const matches = find(pattern, text, Number(count));
        if (count === 0n) return nilList('[]string');
        return textList(text === '' && pattern !== '' ? [''] : splitAt(matches, text, Number(count)));
      }),
    });
  }
  return functions;
}

function problemOf(pattern: string): string | undefined {
  try {
    compileRegex(pattern);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** Up to `count` matches from left to right. A negative count finds all. */
function matchesOf(pattern: string, text: string, count: number, spend: Spend): Match[] {
  const regex = compileRegex(pattern);
  const matches: Match[] = [];
  for (let from = 0; from <= text.length && matches.length !== count; ) {
    const search = regex.searchFirst(text, from);
    do spend(20 + regex.size);
    while (!search.run(50 + regex.size));
    const match = search.match as Match | undefined;
    if (match === undefined) break;
    const [start, end] = match;
    // An empty match directly after another match does not count.
    if (end > start || start !== matches.at(-1)?.[1]) matches.push(match);
    from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
  }
  return matches;
}

/** Fills in `$1`, `${1}` and `${name}`. As in Go, `$1x` means the group with the name `1x`. */
function expand(replacement: string, match: Match, text: string, pattern: string): string {
  return replacement.replace(/\$(?:\$|\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+))/gu, (_, braced, bare) => {
    const name: string | undefined = braced ?? bare;
    if (name === undefined) return '$';
    const group = /^(0|[1-9]\d*)$/.test(name) ? Number(name) : groupNames(pattern).indexOf(name) + 1 || -1;
    const [start = -1, end] = [match[group * 2], match[group * 2 + 1]];
    return start < 0 ? '' : text.slice(start, end);
  });
}

/** The name of each group in order. It is empty for a group without one. */
function groupNames(pattern: string): string[] {
  const tokens = [...pattern.matchAll(/\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\((?:\?P?<(\w+)>|(?!\?))/gs)];
  return tokens.filter(([token]) => token[0] === '(').map(([, name = '']) => name);
}

function splitAt(matches: readonly Match[], text: string, count: number): string[] {
  const parts: string[] = [];
  let [from, lastStart] = [0, 0];
  for (const [start, end] of matches) {
    if (parts.length === count - 1) break;
    if (end > 0) parts.push(text.slice(from, start));
    [from, lastStart] = [end, start];
  }
  return lastStart === text.length ? parts : [...parts, text.slice(from)];
}
