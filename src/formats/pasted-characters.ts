import { inEnglish, message, type Message, say, serverText, type Translate } from '../base/index.ts';

/** The kinds of characters that blogs, PDFs and word processors put in place of plain ones. */
export type PastedKind =
  | 'no-break space'
  | 'full-width space'
  | 'typographic space'
  | 'zero-width space'
  | 'invisible character'
  | 'line separator'
  | 'curly quote'
  | 'long dash'
  | 'full-width colon';

/** A character that looks like a plain one, or like nothing. */
export interface PastedCharacter {
  readonly offset: number;
  readonly character: string;
  readonly kind: PastedKind;
  /** What was meant. Empty for a character without width. */
  readonly plain: string;
}

const kinds: readonly (readonly [pattern: RegExp, kind: PastedKind, plain: string])[] = [
  [/[\u00a0\u2007\u202f]/, 'no-break space', ' '],
  [/[\u3000\u3164]/, 'full-width space', ' '],
  [/[\u2000-\u2006\u2008-\u200a\u205f]/, 'typographic space', ' '],
  [/[\u200b\u2060\ufeff]/, 'zero-width space', ''],
  [/[\u00ad\u200c-\u200f\u202a-\u202e\u2066-\u2069]/, 'invisible character', ''],
  [/[\u2028\u2029]/, 'line separator', '\n'],
  [/[\u201c-\u201f\u2033\uff02]/, 'curly quote', '"'],
  [/[\u2018-\u201b\u2032\uff07]/, 'curly quote', "'"],
  [/[\u2010-\u2015\u2212\uff0d]/, 'long dash', '-'],
  [/\uff1a/, 'full-width colon', ':'],
];
const anyKind = new RegExp(kinds.map(([pattern]) => pattern.source).join('|'), 'g');

/** All such characters of a text, in order. Whether one is a mistake depends on its place: prose may have them. */
export function* findPastedCharacters(text: string): Generator<PastedCharacter> {
  for (const { 0: character, index: offset } of text.matchAll(anyKind))
    for (const [pattern, kind, plain] of kinds) if (pattern.test(character)) yield { offset, character, kind, plain };
}

/** A character as Go's `%q` writes what it can't print: `\u00a0`. */
export function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Writes the characters that can't be seen, or told from a space, as `\u00a0`. For messages. */
export function showInvisible(text: string): string {
  return text.replace(anyKind, (character) => (/\p{P}|\p{S}/u.test(character) ? character : unicodeEscape(character)));
}

const kindNames: Readonly<Record<PastedKind, Message>> = {
  'no-break space': message('a no-break space'),
  'full-width space': message('a full-width space'),
  'typographic space': message('a typographic space'),
  'zero-width space': message('a zero-width space'),
  'invisible character': message('an invisible character'),
  'line separator': message('a line separator'),
  'curly quote': message('a curly quote'),
  'long dash': message('a long dash'),
  'full-width colon': message('a full-width colon'),
};

/** The line that a tool adds to an error. place: where the character is, such as `line 3 of a.yaml`. */
function pastedHint({ character, kind, plain }: PastedCharacter, place: string, t: Translate): string {
  return t(
    'hint: {0} has {1} ({2}), as text from a web page or PDF often does. {3}',
    place,
    say(kindNames[kind], t),
    unicodeEscape(character),
    remedyFor(plain, t),
  );
}

const remedyFor = (plain: string, t: Translate): string =>
  ({
    '': t('Delete it.'),
    ' ': t('Type a plain space in its place.'),
    '\n': t('Type a line break in its place.'),
    '-': t('Type a plain "-" (or "--") in its place.'),
  })[plain] ?? t('Type a plain {0} in its place.', plain);

/**
 * The hint for a command that has failed, if one of its arguments has a pasted character where prose would not: a dash
 * at its start, a quote at its start or end or after `=`, or any strange space. Or if it is JSON that has lost
 * its quotes.
 */
export function argumentsHint(args: readonly string[], t: Translate = inEnglish): string | undefined {
  for (const arg of args)
    for (const found of findPastedCharacters(arg)) {
      const { offset, kind } = found;
      const isAtEdge = offset === 0 || offset === arg.length - 1 || /[-={[:,]/.test(arg.charAt(offset - 1));
      const isProse = kind === 'long dash' ? arg.includes(' ') && offset > 1 : kind === 'curly quote' && !isAtEdge;
      if (!isProse) return pastedHint(found, t('the argument "{0}"', showInvisible(arg.slice(0, 60))), t);
    }
  return args.some((arg) => /^(?:-[\w-]{1,40}=?)?(?:\w{1,200}=)?'?\[? *\{ *[\w$][\w./-]* *:[^"]*$/.test(arg))
    ? say(lostQuotesHint, t)
    : undefined;
}

const lostQuotesHint = message(
  'hint: the JSON in an argument has no double quotes. Windows PowerShell and cmd remove them. Write each one as \\", such as \'{\\"spec\\":{\\"replicas\\":3}}\' in PowerShell, or put the JSON into a file (--patch-file).',
);

/**
 * The hint for a file that a tool has refused, if it has a pasted character outside of comments after `#` and of
 * quoted strings. A quote or dash counts only at the start of a key, a value or a word of a command.
 */
export function fileHint(text: string, name: string, t: Translate = inEnglish): string | undefined {
  const found = findInCode(text);
  return found && pastedHint(found, t('line {0} of {1}', found.line, name), t);
}

function findInCode(text: string): (PastedCharacter & { readonly line: number }) | undefined {
  if (text.search(anyKind) < 0) return undefined;
  for (const [index, line] of text.split('\n').entries()) {
    const code = line.replace(/"[^"]*"|'[^']*'|(?:^|[ \t])#.*/g, (skipped) => 'x'.repeat(skipped.length));
    for (const found of findPastedCharacters(code)) {
      const isVisible = found.kind === 'curly quote' || found.kind === 'long dash';
      const around = code.slice(Math.max(0, found.offset - 2), found.offset + 2);
      const isAtStart =
        found.offset < 2 || /^(?:[-: ] |.[=[{,]|, )/.test(around) || /^. [\u2010-\u2015]\w/.test(around);
      if (!isVisible || isAtStart) return { ...found, line: index + 1 };
    }
  }
  return undefined;
}

/** Calls a parser. If it refuses a text with a pasted character, the error ends with the hint. */
export function parseWithHint<T>(parse: (text: string) => T, text: string): T {
  try {
    return parse(text);
  } catch (error) {
    const found = findInCode(text);
    if (found === undefined || !(error instanceof Error)) throw error;
    const hint = serverText(
      'hint: line {0} of the file has {1} ({2}), as text from a web page or PDF often does.',
      found.line,
      kindNames[found.kind].text,
      unicodeEscape(found.character),
    );
    throw new Error(`${error.message}; ${hint} ${remedyFor(found.plain, inEnglish)}`);
  }
}
