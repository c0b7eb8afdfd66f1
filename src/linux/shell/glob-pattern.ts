import { literally } from '../../base/index.ts';
import type { Work } from '../lib/cpu-and-memory.ts';
import { characterClasses, wideClasses } from '../lib/regex/posix.ts';

/** A part of a shell pattern: *, ?, [set] or a character. A character after \ has no special meaning. */
type Item =
  | { readonly kind: 'any' | 'one'; readonly source: string }
  | { readonly kind: 'letter'; readonly letter: string; readonly source: string }
  | { readonly kind: 'set'; readonly matches: (letter: string) => boolean; readonly source: string };

const stepsPerPart = 5000;

/**
 * Returns true if a pattern matches the whole text. The time grows with the product of both lengths in the worst case.
 * With `unicode`, classes such as [:alpha:] hold more than ASCII.
 */
export function* matchesPattern(pattern: string, text: string, unicode = false): Work<boolean> {
  const items = yield* parsePattern(pattern, unicode);
  let item = 0;
  let at = 0;
  let lastAny = -1;
  let lastAnyAt = 0;
  for (let steps = 1; at < text.length; steps++) {
    if (steps % stepsPerPart === 0) yield;
    const current = items[item];
    const letter = letterAt(text, at);
    if (current?.kind === 'any') {
      lastAny = item++;
      lastAnyAt = at;
    } else if (current !== undefined && matchesOne(current, letter)) {
      item++;
      at += letter.length;
    } else if (lastAny >= 0) {
      item = lastAny + 1; // the last * matches one more character
      lastAnyAt += letterAt(text, lastAnyAt).length;
      at = lastAnyAt;
    } else return false;
  }
  while (items[item]?.kind === 'any') item++;
  return item === items.length;
}

/**
 * How many characters at one end of a text a pattern matches: the fewest or the most possible. Returns undefined if it
 * does not match there.
 */
export function* matchAtEdge(
  pattern: string,
  text: string,
  edge: 'start' | 'end',
  wanted: 'shortest' | 'longest',
  unicode: boolean,
): Work<number | undefined> {
  const forward = yield* parsePattern(pattern, unicode);
  const items = edge === 'start' ? forward : [...forward].reverse();
  let found: number | undefined;
  /** The items that may come next. Each is in the set only once. */
  let open = new Set<number>();
  const reach = (next: Set<number>, item: number) => {
    next.add(item);
    for (let at = item; items[at]?.kind === 'any';) next.add(++at);
  };
  reach(open, 0);
  let steps = 0;
  for (let length = 0; ;) {
    if (open.has(items.length)) {
      found = length;
      if (wanted === 'shortest') return found;
    }
    if (length >= text.length || open.size === 0) return found;
    const letter = edge === 'start' ? letterAt(text, length) : letterBefore(text, text.length - length);
    const next = new Set<number>();
    for (const item of open) {
      const current = items[item];
      if (current?.kind === 'any') reach(next, item);
      else if (current !== undefined && matchesOne(current, letter)) reach(next, item + 1);
      if (++steps % stepsPerPart === 0) yield;
    }
    open = next;
    length += letter.length;
  }
}

/** Converts a pattern to a regular expression in RE2's syntax. */
export function* toExpressionSource(pattern: string, unicode: boolean): Work<string> {
  return (yield* parsePattern(pattern, unicode)).map((item) => item.source).join('');
}

/** True if a text contains characters that are special in a pattern. */
export function hasPattern(pattern: string): boolean {
  return /(^|[^\\])(\\\\)*[*?[]/.test(pattern);
}

/** Escapes a text, so that it matches only itself when used as a pattern. */
export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]]/g, '\\$&');
}

/** The text that a pattern without special characters matches. */
export function unescapePattern(pattern: string): string {
  return pattern.replace(/\\(.)/gs, '$1');
}

function* parsePattern(pattern: string, unicode: boolean): Work<readonly Item[]> {
  const items: Item[] = [];
  for (let at = 0; at < pattern.length;) {
    let letter = letterAt(pattern, at);
    const set = letter === '[' ? parseSet(pattern, at, unicode) : undefined;
    at += letter.length;
    if (letter === '*') {
      if (items.at(-1)?.kind !== 'any') items.push({ kind: 'any', source: '.*' });
    } else if (letter === '?') items.push({ kind: 'one', source: '.' });
    else if (set !== undefined) {
      const expression = new RegExp(`^${set.source}$`, 'u');
      items.push({ kind: 'set', matches: (candidate) => expression.test(candidate), source: set.source });
      at = set.end;
    } else {
      if (letter === '\\' && at < pattern.length) {
        letter = letterAt(pattern, at);
        at += letter.length;
      }
      items.push({ kind: 'letter', letter, source: literally(letter) });
    }
    if (items.length % 1000 === 0) yield;
  }
  return items;
}

/** The maximum length of a set. A longer one is treated as normal text. */
const setLengthMax = 1000;

/** Reads the set that starts at a bracket. Returns it in a form that both RE2 and JavaScript understand. */
function parseSet(
  pattern: string,
  start: number,
  unicode: boolean,
): { readonly source: string; readonly end: number } | undefined {
  const classes = unicode ? wideClasses : characterClasses;
  let at = start + 1;
  const isNegated = pattern[at] === '!' || pattern[at] === '^';
  if (isNegated) at++;
  let source = '';
  const take = () => {
    if (pattern[at] === '\\' && at + 1 < pattern.length) at++;
    const letter = letterAt(pattern, at);
    at += letter.length;
    return letter;
  };
  for (let isFirst = true; isFirst || pattern[at] !== ']'; isFirst = false) {
    if (at >= pattern.length || at > start + setLengthMax) return undefined;
    const name = pattern[at] === '[' ? /^\[:(\w+):\]/.exec(pattern.slice(at, at + 12))?.[1] : undefined;
    if (name !== undefined && Object.hasOwn(classes, name)) {
      source += classes[name];
      at += name.length + 4;
      continue;
    }
    const from = take();
    if (pattern[at] !== '-' || at + 1 >= pattern.length || pattern[at + 1] === ']') {
      source += inSet(from);
      continue;
    }
    at++;
    const to = take();
    if (from <= to) source += `${inSet(from)}-${inSet(to)}`;
  }
  if (source === '') source = '\uffff'; // a character that never occurs in texts
  return { source: `[${isNegated ? '^' : ''}${source}]`, end: at + 1 };
}

function inSet(letter: string): string {
  return letter.replace(/[\\\]^[-]/, '\\$&');
}

function matchesOne(item: Item, letter: string): boolean {
  return (
    item.kind === 'one' ||
    (item.kind === 'letter' && item.letter === letter) ||
    (item.kind === 'set' && item.matches(letter))
  );
}

function letterAt(text: string, at: number): string {
  return String.fromCodePoint(text.codePointAt(at) as number);
}

function letterBefore(text: string, end: number): string {
  const isPair =
    end >= 2 && /[\udc00-\udfff]/.test(text[end - 1] as string) && /[\ud800-\udbff]/.test(text[end - 2] as string);
  return text.slice(end - (isPair ? 2 : 1), end);
}
