import { type Mark, yamlError } from './yaml-error.ts';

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
    return this.text.charAt(this.at);
  }

  /** True at `---` or `...` on a line's start. */
  get isAtDocumentMark(): boolean {
    const { text, at } = this;
    return at === this.lineStart && (text.startsWith('---', at) || text.startsWith('...', at)) && this.isBlank(3);
  }

  /** True if a space, a tab, a line break or the end is so many characters ahead. */
  isBlank(ahead: number): boolean {
    const next = this.text.charAt(this.at + ahead);
    return next === ' ' || next === '\t' || next === '' || isBreak(next);
  }

  /** Skips spaces, and also tabs if asked to. */
  skipBlanks(withTabs: boolean): void {
    for (let next = this.next; next === ' ' || (withTabs && next === '\t'); next = this.next) this.at++;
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
    const { next } = this;
    if (!isBreak(next)) return '';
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

const isBreak = (character: string): boolean => character === '\n' || character === '\u2028' || character === '\u2029';
