import { withParticles } from './korean-particles.ts';
import type { Strings } from './message.ts';
import { fillPlaceholders } from './text.ts';

/** Ends the key of a server text in the bundle. VS Code's bundles add a text's context in the same way. */
export const serverKeySuffix: string = '/server';

/**
 * Declares a hint that the lab sends as a plain string: in an error, a warning, an event or a container's output.
 * Returns it in English, because it may be stored, and any client may read it. Our clients translate it for the screen.
 *
 * Each line is matched by itself, so it needs words that only we print. A value at the start or the end of a line must
 * be one word, unless the translation leaves it there.
 */
export function serverText(text: string, ...values: readonly unknown[]): string {
  return fillPlaceholders(text, values.map(String));
}

/** Returns a function that translates the server texts inside any text, and leaves the rest as it is. */
export function createServerTranslator(strings: Strings): (text: string) => string {
  let lines: readonly KnownLine[] | undefined;
  let anyLine: RegExp | undefined;
  return (text) => {
    const known = (lines ??= knownLines(strings));
    // One search rules out nearly all of a long log.
    const filter = (anyLine ??= new RegExp(known.map(({ words }) => escapeRegExp(words)).join('|')));
    if (known.length === 0 || !filter.test(text)) return text;
    return text.replace(/.+/g, (line) => (filter.test(line) ? known.reduce(translateLine, line) : line));
  };
}

/** One line of a server text. */
interface KnownLine {
  readonly english: string;
  readonly translation: string;
  /** Its longest part without a value. */
  readonly words: string;
}

const placeholder = /\{\d\}/g;
const valueLengthMax = 500;

/** The longest come first, because they may contain a shorter one. */
function knownLines(strings: Strings): readonly KnownLine[] {
  return Object.entries(strings)
    .filter(([key]) => key.endsWith(serverKeySuffix))
    .flatMap(([key, translated]) => {
      const translations = translated.split('\n');
      const lines = key.slice(0, -serverKeySuffix.length).split('\n');
      return lines.map((english, index) => ({
        english,
        translation: translations[index] ?? english,
        words: english.split(placeholder).reduce((longest, part) => (part.length > longest.length ? part : longest)),
      }));
    })
    .filter(({ english, translation }) => english !== translation)
    .sort((a, b) => literalLength(b) - literalLength(a));
}

const literalLength = ({ english }: KnownLine): number => english.replace(placeholder, '').length;

function translateLine(line: string, { english, translation, words }: KnownLine): string {
  if (!line.includes(words)) return line;
  const indexes = (english.match(placeholder) ?? []).map((place) => Number(place[1]));
  return line.replace(patternOf(english), (_, ...found: string[]) => {
    const values: string[] = [];
    for (const [position, index] of indexes.entries()) values[index] = found[position] ?? '';
    return withParticles(fillPlaceholders(translation, values));
  });
}

/** A value never reaches past the words that follow it, so no log can make the pattern backtrack for long. */
function patternOf(english: string): RegExp {
  // The text must not end inside a word, such as at the dot of `nginx:1.27`.
  const end = /[\w.]$/.test(english) ? '(?![\\w/])' : '';
  const [first, ...rest] = english
    .split(placeholder)
    .map((part, index, parts) => escapeRegExp(part) + (index === parts.length - 1 ? end : ''));
  const values = rest.map((next, index) => {
    if (next === '') return `(\\S{0,${valueLengthMax}})`;
    const character = first === '' && index === 0 ? '\\S' : '.';
    return `((?:(?!${next})${character}){0,${valueLengthMax}})${next}`;
  });
  return new RegExp((first || '(?<!\\S)') + values.join(''), 'g');
}

const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
