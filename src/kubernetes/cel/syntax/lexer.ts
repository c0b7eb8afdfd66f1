import type { Issue } from '../issue.ts';

/** A token. `kind` is its name in syntax errors: '+' with quotes, IDENTIFIER without. */
export interface Token {
  readonly kind: string;
  readonly text: string;
  readonly offset: number;
}

/** No variable or function may have one of these names. */
export const reservedWords: ReadonlySet<string> = new Set([
  ...['as', 'break', 'const', 'continue', 'else', 'false', 'for', 'function', 'if', 'import', 'in', 'let', 'loop'],
  ...['package', 'namespace', 'null', 'return', 'true', 'var', 'void', 'while'],
]);
const keywords: ReadonlySet<string> = new Set(['in', 'true', 'false', 'null']);

const spacePattern = /[\t \r\n\f]+|\/\/[^\n]*/y;
const punctuation = /[=!<>]=|&&|\|\||[-<>[\]{}().,!?:+*/%]/y;
const float = /\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?/y;
const uint = /0x[0-9a-fA-F]+[uU]|\d+[uU]/y;
const int = /0x[0-9a-fA-F]+|\d+/y;
const identifier = /[A-Za-z_][A-Za-z0-9_]*/y;
const escapedIdentifier = /`[A-Za-z0-9_./ -]+`/y;
const escape = String.raw`\\(?:[abfnrtv"'\\?${'`'}]|[0-3][0-7][0-7]|[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})`;
const string = new RegExp(
  [
    String.raw`[rR]"""[^]*?"""`,
    String.raw`[rR]'''[^]*?'''`,
    String.raw`[rR]"[^"\n\r]*"`,
    String.raw`[rR]'[^'\n\r]*'`,
    String.raw`"""(?:${escape}|[^\\])*?"""`,
    String.raw`'''(?:${escape}|[^\\])*?'''`,
    String.raw`"(?:${escape}|[^\\"\n\r])*"`,
    String.raw`'(?:${escape}|[^\\'\n\r])*'`,
  ].join('|'),
  'y',
);
const unclosedPattern = new RegExp(
  String.raw`[bB]?(?:[rR]"[^"\n\r]*|[rR]'[^'\n\r]*|"(?:${escape}|[^\\"\n\r])*|'(?:${escape}|[^\\'\n\r])*)`,
  'y',
);

/** The first pattern that matches decides the kind of a token. A mark's kind is its own text, in quotes. */
const kinds: readonly (readonly [kind: string, pattern: RegExp])[] = [
  ['BYTES', new RegExp(`[bB](?:${string.source})`, 'y')],
  ['STRING', string],
  ['NUM_FLOAT', float],
  ['NUM_UINT', uint],
  ['NUM_INT', int],
  ['IDENTIFIER', identifier],
  ['ESC_IDENTIFIER', escapedIdentifier],
  ['mark', punctuation],
];

/** Splits a source into tokens; the last is EOF. Reports and skips invalid text. Kubernetes: cel-go, CEL.g4. */
export function tokenize(source: string, issues: Issue[]): Token[] {
  const tokens: Token[] = [];
  let offset = 0;
  const match = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = offset;
    return pattern.exec(source)?.[0];
  };
  while (offset < source.length) {
    const space = match(spacePattern);
    if (space !== undefined) {
      offset += space.length;
      continue;
    }
    const token = nextToken();
    if (token === undefined) {
      offset += unknown();
    } else {
      tokens.push(token);
      offset += token.text.length;
    }
  }
  tokens.push({ kind: '<EOF>', text: '<EOF>', offset });
  return tokens;

  function nextToken(): Token | undefined {
    for (const [kind, pattern] of kinds) {
      const text = match(pattern);
      if (text !== undefined) return { kind: kind === 'mark' || keywords.has(text) ? `'${text}'` : kind, text, offset };
    }
    return undefined;
  }

  /** Reports invalid text. Returns how many UTF-16 units to skip. */
  function unknown(): number {
    const unclosed = match(unclosedPattern);
    const character = String.fromCodePoint(source.codePointAt(offset) ?? 0);
    // As in ANTLR, the message also contains the character at which the token stopped.
    const stop = unclosed === undefined ? '' : stopAfter(offset + unclosed.length);
    const text = unclosed === undefined ? doubled(character) : unclosed + stop;
    issues.push({ offset, message: `Syntax error: token recognition error at: '${escapeWhitespace(text)}'` });
    return Math.max(text.length, 1);
  }

  function stopAfter(at: number): string {
    return source.slice(at, at + (source[at] === '\\' ? 2 : 1));
  }

  /** For &, | and =, the message also contains the next character, because they begin tokens of two characters. */
  function doubled(character: string): string {
    if (character !== '&' && character !== '|' && character !== '=') return character;
    const next = source.codePointAt(offset + 1);
    return next === undefined ? character : character + String.fromCodePoint(next);
  }
}

/** Shows text in an error message like ANTLR. */
function escapeWhitespace(text: string): string {
  return text.replaceAll('\t', '\\t').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}
