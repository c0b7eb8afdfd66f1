import { withParticles } from './korean-particles.ts';
import { message, type Strings } from './message.ts';
import { fillPlaceholders, literally } from './text.ts';

/** Ends the key of a server text in the bundle. VS Code's bundles add a text's context in the same way. */
export const serverKeySuffix: string = '/server';
/** Ends the key of a workflow text. */
export const workflowKeySuffix: string = '/workflow';
const hintKeySuffixes = [serverKeySuffix, workflowKeySuffix];

/** True for the key of a server text or a workflow text. */
export const isServerKey = (key: string): boolean => hintKeySuffixes.some((suffix) => key.endsWith(suffix));

/**
 * Declares a hint that the lab sends as a plain string: in an error, a warning, an event or a container's output.
 * Returns it in English, because it may be stored, and any client may read it. Our clients translate it for the screen.
 *
 * Each line is matched by itself, so it needs words that only we print. A value at the start or the end of a line must
 * be one word, unless the translation leaves it there. In a program's output a short one needs `ownMark`.
 */
export function serverText(text: string, ...values: readonly unknown[]): string {
  return fillPlaceholders(text, values.map(String));
}

/** Declares a message that the lab also sends as a server text. The bundle has it under both keys. */
export const serverMessage: typeof message = message;

/** The same as `serverText`, for the workflow runner's own lines. No other text is searched for them. */
export const workflowText: typeof serverText = serverText;

/**
 * Who wrote a text. That decides which hints it can hold.
 * - `server`: the lab, as an error, a warning, an event or a status.
 * - `workflow`: the workflow runner, which may quote the server.
 * - `program`: any program of a container or a node, so it may be the user's.
 */
export type TextSource = 'server' | 'workflow' | 'program';

/** Translates the hints in a text, and leaves the rest as it is. */
export type ServerTranslator = (text: string, source: TextSource) => string;

/** The labels by which a hint says that it is Drydock's. "The lab" alone is none: users have labs too. */
const ownMark =
  /^(?:drydock|hint): |(?:On a real cluster|With real Docker) this would|On a real machine|simulated node|This is a placeholder|a step in the lab|\bth(?:e|is) lab(?:'s| can't run)/i;

/** A user's program does not print so many characters of a hint by chance. */
const distinctiveLength = 30;

/** Creates the translator for a bundle. It reads the bundle at its first use. */
export function createServerTranslator(strings: Strings): ServerTranslator {
  const translators: Partial<Record<TextSource, (text: string) => string>> = {};
  return (text, source) => (translators[source] ??= translatorFor(strings, source))(text);
}

function translatorFor(strings: Strings, source: TextSource): (text: string) => string {
  const known = knownLines(strings, source === 'workflow' ? hintKeySuffixes : [serverKeySuffix]);
  if (known.length === 0) return (text) => text;
  const marked = known.filter(({ isMarked }) => isMarked);
  const isOwn = (line: string): boolean =>
    source !== 'program' || /(?:^|\s)drydock: /.test(line) || marked.some((hint) => translateLine(line, hint) !== line);
  // One search rules out nearly all of a long log.
  const filter = new RegExp(known.map(({ words }) => literally(words)).join('|'));
  return (text) =>
    filter.test(text)
      ? text.replace(/.+/g, (line) => (filter.test(line) && isOwn(line) ? known.reduce(translateLine, line) : line))
      : text;
}

/** One line of a server text. */
interface KnownLine {
  readonly english: string;
  readonly translation: string;
  /** Its longest part without a value. */
  readonly words: string;
  readonly isMarked: boolean;
}

const placeholder = /\{\d\}/g;
const valueLengthMax = 500;

/** The longest come first, because they may contain a shorter one. */
function knownLines(strings: Strings, suffixes: readonly string[]): readonly KnownLine[] {
  return Object.entries(strings)
    .filter(([key]) => suffixes.some((suffix) => key.endsWith(suffix)))
    .flatMap(([key, translated]) => {
      const translations = translated.split('\n');
      const lines = key.slice(0, key.lastIndexOf('/')).split('\n');
      return lines.map((english, index) => ({
        english,
        isMarked: ownMark.test(english) || literalLength({ english }) >= distinctiveLength,
        translation: translations[index] ?? english,
        words: english.split(placeholder).reduce((longest, part) => (part.length > longest.length ? part : longest)),
      }));
    })
    .filter(({ english, translation }) => english !== translation)
    .sort((a, b) => literalLength(b) - literalLength(a));
}

const literalLength = ({ english }: Pick<KnownLine, 'english'>): number => english.replace(placeholder, '').length;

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
    .map((part, index, parts) => literally(part) + (index === parts.length - 1 ? end : ''));
  const values = rest.map((next, index) => {
    if (next === '') return `(\\S{0,${valueLengthMax}})`;
    const character = first === '' && index === 0 ? '\\S' : '.';
    return `((?:(?!${next})${character}){0,${valueLengthMax}})${next}`;
  });
  return new RegExp((first || '(?<!\\S)') + values.join(''), 'g');
}
