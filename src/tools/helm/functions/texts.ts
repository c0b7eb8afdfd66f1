import { formatText, gather, goFunction, type GoValue, printText, spread } from '../../../formats/template/index.ts';
import { toText, toTexts } from './convert.ts';
import { type Functions, textList, textTable } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

/** The functions that cut, join and compare texts. As in Go, lengths and places count bytes. */
export function textFunctions(spend: Spend): Functions {
  const join = (parts: readonly string[], separator: string) => {
    spend(parts.reduce((sum, part) => sum + 1 + (part.length + separator.length) / 4, 0));
    return parts.join(separator);
  };
  const split = (text: string, separator: string, count = -1) => {
    spend(text.length / (separator.length < 2 ? 1 : 4));
    const parts = separator === '' ? [...text] : text.split(separator);
    if (count < 0 || count >= parts.length) return parts;
    return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)];
  };
  const repeat = (count: bigint, text: string) => {
    if (count < 0n) throw new Error('strings: negative Repeat count');
    spend((Number(count) * text.length) / 4);
    return text.repeat(Number(count));
  };
  const indent = (width: bigint, text: string) => {
    const margin = repeat(width, ' ');
    return margin + join(text.split('\n'), `\n${margin}`);
  };
  /** The parts as a map with the keys _0, _1 and so on. */
  const numbered = (text: string, separator: string, count?: number) => {
    spend(text.length * 10);
    return textTable(Object.fromEntries(split(text, separator, count).map((part, at) => [`_${at}`, part])));
  };
  const each = (write: (value: GoValue) => string) =>
    goFunction(['...any'], (...values) => join(values.filter((value) => value !== null).map(write), ' '));
  return {
    hello: goFunction([], () => 'Hello!'),
    toString: goFunction(['any'], toText),
    toStrings: goFunction(['any'], (list) => textList(toTexts(list, spend))),
    quote: each((value) => formatText('%q', [toText(value)])),
    squote: each((value) => `'${printText([value])}'`),
    cat: each((value) => printText([value])),
    indent: goFunction(['int', 'string'], indent),
    nindent: goFunction(['int', 'string'], (width, text) => `\n${indent(width, text)}`),
    repeat: goFunction(['int', 'string'], repeat),
    replace: goFunction(['string', 'string', 'string'], (old, fresh, text) =>
      join(old === '' ? ['', ...split(text, ''), ''] : split(text, old), fresh),
    ),
    plural: goFunction(['string', 'string', 'int'], (one, many, count) => (count === 1n ? one : many)),
    contains: goFunction(['string', 'string'], (part, text) => text.includes(part)),
    hasPrefix: goFunction(['string', 'string'], (start, text) => text.startsWith(start)),
    hasSuffix: goFunction(['string', 'string'], (end, text) => text.endsWith(end)),
    trim: goFunction(['string'], trimSpace),
    trimAll: goFunction(['string', 'string'], (signs, text) => trimBy(text, (sign) => signs.includes(sign))),
    trimPrefix: goFunction(['string', 'string'], (start, text) =>
      text.slice(text.startsWith(start) ? start.length : 0),
    ),
    trimSuffix: goFunction(['string', 'string'], (end, text) =>
      text.slice(0, text.length - (text.endsWith(end) ? end.length : 0)),
    ),
    trunc: goFunction(['int', 'string'], (length, text) =>
      gather(length < 0n ? spread(text).slice(Number(length)) : spread(text).slice(0, Number(length))),
    ),
    substr: goFunction(['int', 'int', 'string'], (start, end, text) =>
      gather(cut(spread(text), Number(start), Number(end))),
    ),
    abbrev: goFunction(['int', 'string'], (width, text) => gather(abbreviate(spread(text), 0, Number(width)))),
    abbrevboth: goFunction(['int', 'int', 'string'], (from, width, text) =>
      from > 0n && width < 7n ? text : gather(abbreviate(spread(text), Number(from), Number(width))),
    ),
    wrap: goFunction(['int', 'string'], (width, text) => gather(join(wrap(spread(text), Number(width), false), '\n'))),
    wrapWith: goFunction(['int', 'string', 'string'], (width, end, text) =>
      gather(join(wrap(spread(text), Number(width), true), spread(end) || '\n')),
    ),
    join: goFunction(['string', 'any'], (separator, list) => join(toTexts(list, spend), separator)),
    splitList: goFunction(['string', 'string'], (separator, text) => textList(split(text, separator))),
    split: goFunction(['string', 'string'], (separator, text) => numbered(text, separator)),
    splitn: goFunction(['string', 'int', 'string'], (separator, count, text) =>
      numbered(text, separator, Number(count)),
    ),
  };
}

function cut(text: string, start: number, end: number): string {
  const refuse = (bounds: string) => new Error(`runtime error: slice bounds out of range ${bounds}`);
  if (start < 0 && end < 0) throw refuse(`[:${end}]`);
  if (start < 0 && end > text.length) throw refuse(`[:${end}] with length ${text.length}`);
  const last = end < 0 || end > text.length ? text.length : end;
  if (start > last) throw refuse(`[${start}:${last}]`);
  return text.slice(Math.max(start, 0), last);
}

/** Shortens a text to a width, with `...` where something is missing. The place `from` stays visible. */
function abbreviate(text: string, from: number, width: number): string {
  if (width < 4 || text.length <= width) return text;
  const room = width - 3;
  const start = Math.min(from, text.length - room);
  if (start <= 4) return `${text.slice(0, room)}...`;
  return `...${abbreviate(text.slice(start), 0, room)}`;
}

function wrap(text: string, wanted: number, cutsWords: boolean): string[] {
  const width = Math.max(wanted, 1);
  const lines: string[] = [];
  let at = 0;
  while (text.length - at > width) {
    const space = text.slice(at, at + width + 1).lastIndexOf(' ');
    const end = space >= 0 ? at + space : cutsWords ? at + width : text.indexOf(' ', at + width);
    if (text[at] === ' ') at++;
    else if (end < 0) break;
    else {
      lines.push(text.slice(at, end));
      at = text[end] === ' ' ? end + 1 : end;
    }
  }
  return [...lines, text.slice(at)];
}

const space = /\p{White_Space}/u;

/** Removes the characters for which a test holds from the ends of a text. */
function trimBy(text: string, isCut: (character: string) => boolean, side?: 'start'): string {
  let [start, end] = [0, text.length];
  while (start < end && isCut(text[start] as string)) start++;
  while (side === undefined && end > start && isCut(text[end - 1] as string)) end--;
  return text.slice(start, end);
}

/** Go: strings.TrimSpace. Unlike JavaScript's trim, it leaves U+FEFF and removes U+0085. */
export const trimSpace = (text: string, side?: 'start'): string =>
  trimBy(text, (character) => space.test(character), side);
