import type { Regex } from './regex.ts';

/** Start and end of a match, then those of its groups. */
export type RegexMatch = readonly [start: number, end: number, ...groups: number[]];

/** Up to `count` matches from left to right. A negative count finds all. `spend` may throw to stop the search. */
export function matchesOf(regex: Regex, text: string, count: number, spend: (steps: number) => void): RegexMatch[] {
  const matches: RegexMatch[] = [];
  for (let from = 0; from <= text.length && matches.length !== count;) {
    const search = regex.searchFirst(text, from);
    do spend(20 + regex.size);
    while (!search.run(50 + regex.size));
    const match = search.match as RegexMatch | undefined;
    if (match === undefined) break;
    const [start, end] = match;
    // An empty match directly after another match does not count.
    if (end > start || start !== matches.at(-1)?.[1]) matches.push(match);
    from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
  }
  return matches;
}

/**
 * Returns a function that gives the parts of a replacement, with the groups of a match for `$1`, `${1}` and `${name}`.
 * As in Go's Regexp.Expand, `$1x` means the group with the name `1x`.
 */
export function replacer(pattern: string, replacement: string): (text: string, match: readonly number[]) => string[] {
  const names = [...pattern.matchAll(/\\.|\[\^?\]?(?:\\.|[^\]\\])*\]?|\((?:\?P?<(\w+)>|(?!\?))/gs)]
    .filter(([token]) => token[0] === '(')
    .map(([, name]) => name);
  const parts = replacement.split(/\$(\$|[\p{L}\p{Nd}_]+|\{[\p{L}\p{Nd}_]+\})/u).map((part, index) => {
    if (index % 2 === 0 || part === '$') return part;
    const name = part.replace(/[{}]/g, '');
    return /^(0|[1-9]\d*)$/.test(name) ? Number(name) : names.indexOf(name) + 1 || '';
  });
  return (text, match) =>
    parts.map((part) =>
      typeof part === 'string' ? part : text.substring(match[2 * part] ?? 0, match[2 * part + 1] ?? 0),
    );
}
