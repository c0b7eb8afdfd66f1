import { characterName, isPrintable, quoteText } from '../format/quote.ts';
import { keywords, type Token, type TokenKind } from './token.ts';

const space = /[ \t\r\n]/;
const spacePattern = /[ \t\r\n]*/y;
const wordPattern = /[\p{L}\p{Nd}_]*/uy;
const wordCharacter = /^[\p{L}\p{Nd}_]/u;
const string = /"(?:[^"\\\n]|\\[^\n])*"/y;
const characterPattern = /'(?:[^'\\\n]|\\[^\n])*'/y;
const rawString = /`[^`]*`/y;
const number =
  /[+-]?(?:0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][+-]?[\d_]*)?|0[oO][0-7_]*(?:\.[0-7_]*)?|0[bB][01_]*(?:\.[01_]*)?|[\d_]*(?:\.[\d_]*)?(?:[eE][+-]?[\d_]*)?)i?/y;

/** Splits a template into tokens. After an error, it returns only the end of file. Go: text/template/parse, lexer. */
export class Lexer {
  private at = 0;
  private start = 0;
  private line = 1;
  private lineEnd: number;
  private isInAction = false;
  private openParentheses = 0;

  private text: string;
  private readonly left: string;
  private readonly right: string;
  /** Tells if a function is named `break` or `continue`. Then the word means this function. */
  private readonly isFunction: (name: string) => boolean;

  constructor(text: string, left: string, right: string, isFunction: (name: string) => boolean) {
    this.text = text;
    this.left = left;
    this.right = right;
    this.isFunction = isFunction;
    this.lineEnd = text.indexOf('\n');
  }

  next(): Token {
    return this.isInAction ? this.readInAction() : this.readText();
  }

  private token(kind: TokenKind): Token {
    const token = { kind, text: this.text.slice(this.start, this.at), position: this.start, line: this.lineOfStart() };
    this.start = this.at;
    return token;
  }

  private lineOfStart(): number {
    while (this.lineEnd >= 0 && this.lineEnd < this.start) {
      this.line += 1;
      this.lineEnd = this.text.indexOf('\n', this.lineEnd + 1);
    }
    return this.line;
  }

  private error(text: string): Token {
    const token: Token = { kind: 'error', text, position: this.start, line: this.lineOfStart() };
    this.text = '';
    this.at = 0;
    this.start = 0;
    this.isInAction = false;
    return token;
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  private skipTo(position: number): void {
    this.at = position;
    this.start = position;
  }

  private readText(): Token {
    for (;;) {
      const found = this.text.indexOf(this.left, this.at);
      const end = found < 0 ? this.text.length : found;
      const isTrimmed = found >= 0 && this.isLeftTrim(found + this.left.length);
      const text = this.text.slice(this.start, end);
      this.at = this.start + (isTrimmed ? text.replace(/[ \t\r\n]+$/, '') : text).length;
      const token = this.at > this.start ? this.token('text') : undefined;
      this.skipTo(end);
      if (token !== undefined) return token;
      if (found < 0) return this.token('end of file');
      const inner = found + this.left.length + (isTrimmed ? 2 : 0);
      if (!this.text.startsWith('/*', inner)) return this.readLeftDelimiter(inner);
      const problem = this.skipComment(inner);
      if (problem !== undefined) return problem;
    }
  }

  private isLeftTrim(at: number): boolean {
    return this.text[at] === '-' && space.test(this.text[at + 1] ?? '');
  }

  private readLeftDelimiter(inner: number): Token {
    this.at += this.left.length;
    const token = this.token('leftDelimiter');
    this.skipTo(inner);
    this.isInAction = true;
    this.openParentheses = 0;
    return token;
  }

  private skipComment(inner: number): Token | undefined {
    this.skipTo(inner);
    const end = this.text.indexOf('*/', inner + 2);
    if (end < 0) return this.error('unclosed comment');
    this.at = end + 2;
    const length = this.rightDelimiterLength();
    if (length === 0) return this.error('comment ends before closing delimiter');
    this.skipTo(this.at + length);
    if (length > this.right.length) this.skipSpaces();
    return undefined;
  }

  /** The length of the right delimiter with its trim marker. Returns 0 if the text does not continue with one. */
  private rightDelimiterLength(): number {
    if (space.test(this.text[this.at] ?? '') && this.text.startsWith(`-${this.right}`, this.at + 1))
      return this.right.length + 2;
    return this.text.startsWith(this.right, this.at) ? this.right.length : 0;
  }

  private readRightDelimiter(length: number): Token {
    this.skipTo(this.at + length - this.right.length);
    this.at += this.right.length;
    const token = this.token('rightDelimiter');
    if (length > this.right.length) this.skipSpaces();
    this.isInAction = false;
    return token;
  }

  private skipSpaces(): void {
    this.skipTo(this.at + (this.match(spacePattern)?.length ?? 0));
  }

  private readInAction(): Token {
    const delimiter = this.rightDelimiterLength();
    if (delimiter > 0)
      return this.openParentheses === 0 ? this.readRightDelimiter(delimiter) : this.error('unclosed left paren');
    const point = this.text.codePointAt(this.at);
    if (point === undefined) return this.error('unclosed action');
    const character = String.fromCodePoint(point);
    if (space.test(character)) return this.readSpaces();
    switch (character) {
      case '"':
        return this.readQuoted('string', string, 'unterminated quoted string');
      case '`':
        return this.readQuoted('rawString', rawString, 'unterminated raw quoted string');
      case "'":
        return this.readQuoted('character', characterPattern, 'unterminated character constant');
      case '$':
        return this.readName('variable');
      case '.':
        if (this.at + 1 < this.text.length && !/\d/.test(this.text[this.at + 1] as string))
          return this.readName('field');
        return this.readNumber();
      default:
    }
    if (/[+\-\d]/.test(character)) return this.readNumber();
    if (wordCharacter.test(character)) return this.readWord();
    return this.readMark(character, point);
  }

  private readSpaces(): Token {
    const spaces = this.match(spacePattern)?.length ?? 0;
    this.at += spaces;
    // If a trim marker follows, the last space belongs to the delimiter.
    if (this.text.startsWith(`-${this.right}`, this.at)) {
      this.at -= 1;
      if (spaces === 1) return this.readRightDelimiter(this.right.length + 2);
    }
    return this.token('space');
  }

  private readQuoted(kind: TokenKind, pattern: RegExp, problem: string): Token {
    const text = this.match(pattern);
    if (text === undefined) return this.error(problem);
    this.at += text.length;
    return this.token(kind);
  }

  /** Reads a name after a dot or a dollar sign. */
  private readName(kind: 'variable' | 'field'): Token {
    this.at += 1;
    const name = this.match(wordPattern) ?? '';
    this.at += name.length;
    if (!this.isAtEndOfWord()) return this.badCharacter();
    return this.token(kind === 'field' && name === '' ? '.' : kind);
  }

  private readWord(): Token {
    const word = this.match(wordPattern) ?? '';
    this.at += word.length;
    if (!this.isAtEndOfWord()) return this.badCharacter();
    if (word === 'true' || word === 'false') return this.token('bool');
    const keyword = keywords.find((name) => name === word);
    if (keyword === undefined) return this.token('identifier');
    const isName = (keyword === 'break' || keyword === 'continue') && this.isFunction(keyword);
    return this.token(isName ? 'identifier' : keyword);
  }

  private isAtEndOfWord(): boolean {
    const next = this.text[this.at];
    return next === undefined || /[ \t\r\n.,|:()]/.test(next) || this.text.startsWith(this.right, this.at);
  }

  private badCharacter(): Token {
    return this.error(`bad character ${characterName(this.text.codePointAt(this.at) ?? 0)}`);
  }

  private readNumber(): Token {
    const isNumber = this.scanNumber();
    if (!isNumber || !/[+-]/.test(this.text[this.at] ?? '')) return isNumber ? this.token('number') : this.badNumber();
    // A complex number, such as 1+2i.
    return this.scanNumber() && this.text[this.at - 1] === 'i' ? this.token('complex') : this.badNumber();
  }

  private scanNumber(): boolean {
    this.at += this.match(number)?.length ?? 0;
    const next = String.fromCodePoint(this.text.codePointAt(this.at) ?? 0);
    if (!wordCharacter.test(next)) return true;
    this.at += next.length;
    return false;
  }

  private badNumber(): Token {
    return this.error(`bad number syntax: ${quoteText(this.text.slice(this.start, this.at))}`);
  }

  private readMark(character: string, point: number): Token {
    this.at += character.length;
    if (character === ':') {
      if (this.text[this.at] !== '=') return this.error('expected :=');
      this.at += 1;
      return this.token(':=');
    }
    if (character === '(') this.openParentheses += 1;
    if (character === ')') {
      this.openParentheses -= 1;
      if (this.openParentheses < 0) return this.error('unexpected right paren');
    }
    if (character === '=' || character === '|' || character === '(' || character === ')') return this.token(character);
    if (point < 0x80 && isPrintable(character)) return this.token('other');
    return this.error(`unrecognized character in action: ${characterName(point)}`);
  }
}
