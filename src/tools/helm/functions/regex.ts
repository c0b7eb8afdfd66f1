import { compileRegex, literally, matchesOf, patternProblem, type RegexMatch, replacer } from '../../../base/index.ts';
import { formatText, goFunction } from '../../../formats/template/index.ts';
import { type Functions, nilList, textList } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

/** The functions of regular expressions. Each has a twin, `mustRegex…`, that reports a broken pattern in other words. */
export function regexFunctions(spend: Spend): Functions {
  return {
    regexQuoteMeta: goFunction(['string'], literally),
    ...searchFunctions('regex', spend),
    ...searchFunctions('mustRegex', spend),
  };
}

function searchFunctions(prefix: 'regex' | 'mustRegex', spend: Spend): Functions {
  const problemOf = (pattern: string) => (prefix === 'regex' ? patternProblem(pattern) : undefined);
  const find = (pattern: string, text: string, count = -1) => {
    const problem = problemOf(pattern);
    if (problem !== undefined) throw new Error(formatText('regexp: Compile(%#q): %s', [pattern, problem]));
    return matchesOf(compileRegex(pattern), text, count, spend);
  };
  const replace = (prepare: typeof replacer) =>
    goFunction(['string', 'string', 'string'], (pattern, text, replacement) => {
      const fill = prepare(pattern, replacement);
      let [replaced, at] = ['', 0];
      for (const match of find(pattern, text)) {
        spend((replacement.length * (1 + match[1] - match[0])) / 16);
        replaced += text.slice(at, match[0]) + fill(text, match).join('');
        at = match[1];
      }
      return replaced + text.slice(at);
    });
  return {
    [`${prefix}Match`]: goFunction(
      ['string', 'string'],
      (pattern, text) => problemOf(pattern) === undefined && find(pattern, text, 1).length > 0,
    ),
    [`${prefix}Find`]: goFunction(['string', 'string'], (pattern, text) => {
      const [start, end] = find(pattern, text, 1)[0] ?? [0, 0];
      return text.slice(start, end);
    }),
    [`${prefix}FindAll`]: goFunction(['string', 'string', 'int'], (pattern, text, count) => {
      const found = find(pattern, text, Number(count)).map(([start, end]) => text.slice(start, end));
      return found.length === 0 ? nilList('[]string') : textList(found);
    }),
    [`${prefix}ReplaceAll`]: replace(replacer),
    [`${prefix}ReplaceAllLiteral`]: replace((_, replacement) => () => [replacement]),
    [`${prefix}Split`]: goFunction(['string', 'string', 'int'], (pattern, text, count) => {
      const matches = find(pattern, text, Number(count));
      if (count === 0n) return nilList('[]string');
      return textList(text === '' && pattern !== '' ? [''] : splitAt(matches, text, Number(count)));
    }),
  };
}

function splitAt(matches: readonly RegexMatch[], text: string, count: number): string[] {
  const parts: string[] = [];
  let [from, lastStart] = [0, 0];
  for (const [start, end] of matches) {
    if (parts.length === count - 1) break;
    if (end > 0) parts.push(text.slice(from, start));
    [from, lastStart] = [end, start];
  }
  return lastStart === text.length ? parts : [...parts, text.slice(from)];
}
