import { type Mark, yamlError } from './yaml-error.ts';

const [tab, space, colon] = [0x09, 0x20, 0x3a];
const bracketSigns = new Set(Array.from(',?[]{}', (sign) => sign.charCodeAt(0)));
const isBreak = (code: number): boolean => code === 0x0a || code === 0x2028 || code === 0x2029;
const isBlank = (code: number): boolean => code === space || code === tab || isBreak(code);

/** Moves through a text whose lines end with \n, or with one of Unicode's two separators. */
export class Cursor {
  readonly text: string;
  at = 0;
  line = 0;
  private lineStart = 0;

  constructor(text: string) {
    this.text = text;
  }

  get column(): number {
    return this.at - this.lineStart;
  }

  get mark(): Mark {
    return { line: this.line, column: this.column };
  }

  /** The next character. Empty at the end. */
  get next(): string {
    return this.text[this.at] ?? '';
  }

  /** True at `---` or `...` on a line's start. */
  get isAtDocumentMark(): boolean {
    const { text, at } = this;
    return at === this.lineStart && (text.startsWith('---', at) || text.startsWith('...', at)) && this.isBlank(3);
  }

  /** True if a space, a tab, a line break or the end is so many characters ahead. */
  isBlank(ahead: number): boolean {
    const at = this.at + ahead;
    return at >= this.text.length || isBlank(this.text.charCodeAt(at));
  }

  /** Skips spaces, and also tabs if asked to. */
  skipBlanks(withTabs: boolean): void {
    const { text } = this;
    for (; this.at < text.length; this.at++) {
      const code = text.charCodeAt(this.at);
      if (code !== space && !(withTabs && code === tab)) return;
    }
  }

  /** Takes a word without quotes. It ends at a blank, at a colon before a blank, and in brackets at their signs. */
  takeWord(isInBrackets: boolean): string {
    const { text, at: start } = this;
    for (; this.at < text.length; this.at++) {
      const code = text.charCodeAt(this.at);
      if (isBlank(code) || (code === colon && this.isBlank(1)) || (isInBrackets && bracketSigns.has(code))) break;
    }
    return text.slice(start, this.at);
  }

  /** Takes what a sticky pattern matches here. It must not match a line break. */
  take(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return '';
    const taken = this.text.slice(this.at, pattern.lastIndex);
    this.at = pattern.lastIndex;
    return taken;
  }

  /** Takes a line break. Empty if none comes next. */
  takeBreak(): string {
    if (this.at >= this.text.length || !isBreak(this.text.charCodeAt(this.at))) return '';
    const { next } = this;
    this.startLine(++this.at);
    return next;
  }

  startLine(at: number): void {
    this.line++;
    this.lineStart = at;
  }

  /** place: where the mistake is, if that is not where it shows. */
  fail(problem: string, place = this.mark): never {
    throw yamlError(problem, place, this.line && this.line + 1);
  }
}
