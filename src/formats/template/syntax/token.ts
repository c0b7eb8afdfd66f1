import { encodeText } from '../../../base/index.ts';
import { quoteText } from '../format/quote.ts';

/** The kinds of tokens. Each keyword is its own kind. */
export type TokenKind =
  'error' | 'text' | 'leftDelimiter' | 'rightDelimiter' | 'end of file' | OperandKind | Keyword | Mark;

/** The tokens that can begin an operand. */
type OperandKind =
  'bool' | 'character' | 'complex' | 'field' | 'identifier' | 'number' | 'rawString' | 'string' | 'variable';

type Mark = ':=' | '=' | '|' | '(' | ')' | 'space' | 'other';

/** The keywords of the language. */
export const keywords = [
  'block',
  'break',
  'continue',
  'define',
  'else',
  'end',
  'if',
  'nil',
  'range',
  'template',
  'with',
] as const;

type Keyword = (typeof keywords)[number] | '.';

export interface Token {
  readonly kind: TokenKind;
  /** The token's source. For an error, its message. */
  readonly text: string;
  /** Where it begins in the template's text. */
  readonly position: number;
  /** The line where it begins, from 1. */
  readonly line: number;
}

/** The name of a token in error messages. */
export function tokenName(token: Token): string {
  if (token.kind === 'end of file') return 'EOF';
  if (token.kind === 'error') return token.text;
  if (token.kind === '.' || (keywords as readonly string[]).includes(token.kind)) return `<${token.text}>`;
  const characters = [...token.text];
  // Go counts bytes in this check, but cuts the text after 10 characters.
  if (encodeText(token.text).length > 10) return `${quoteText(characters.slice(0, 10).join(''))}...`;
  return quoteText(token.text);
}
