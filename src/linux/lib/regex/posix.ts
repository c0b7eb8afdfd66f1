import { literally } from '../../../base/index.ts';

/** A POSIX regular expression as a tree. */
export type PosixNode =
  /** One character. `source` is a character or a set, in a form that both RE2 and JavaScript understand. */
  | { readonly kind: 'letter'; readonly source: string }
  | { readonly kind: 'assert'; readonly assertion: Assertion }
  | { readonly kind: 'sequence'; readonly nodes: readonly PosixNode[] }
  | { readonly kind: 'choice'; readonly nodes: readonly PosixNode[] }
  | { readonly kind: 'repeat'; readonly node: PosixNode; readonly min: number; readonly max: number }
  | { readonly kind: 'group'; readonly index: number; readonly node: PosixNode }
  | { readonly kind: 'reference'; readonly index: number };

/** Written as in RE2, and \< and \> as in base's compileRegex. */
export type Assertion = '^' | '$' | '\\b' | '\\B' | '\\<' | '\\>';

/**
 * basic: \( \) \{ \} \| \+ \? are operators. extended: these operators have no backslash. emacs: like basic, but + and
 * ? have no backslash (GNU find).
 */
export type PosixSyntax = 'basic' | 'extended' | 'emacs';

/** A pattern is wrong. The message is the C library's. */
export class PatternError extends Error {}

const depthMax = 100;
const repeatMax = 32_767;

/**
 * Parses a pattern. escapesInSets: a backslash in [ ] is an escape, as in awk. Throws PatternError. POSIX: 9 Regular
 * Expressions.
 */
export function parsePosix(
  pattern: string,
  syntax: PosixSyntax,
  escapesInSets = false,
  unicodeClasses = false,
): PosixNode {
  return new PosixParser(pattern, syntax, escapesInSets, unicodeClasses ? wideClasses : characterClasses).parse();
}

class PosixParser {
  private readonly pattern: string;
  private readonly syntax: PosixSyntax;
  private readonly escapesInSets: boolean;
  private readonly classes: typeof characterClasses;
  private position = 0;
  private groups = 0;
  private readonly closed = new Set<number>();
  private depth = 0;

  constructor(pattern: string, syntax: PosixSyntax, escapesInSets: boolean, classes: typeof characterClasses) {
    this.classes = classes;
    this.pattern = pattern;
    this.syntax = syntax;
    this.escapesInSets = escapesInSets;
  }

  parse(): PosixNode {
    const node = this.choice();
    if (this.position < this.pattern.length) throw new PatternError('Unmatched ) or \\)');
    return node;
  }

  /** True if an operator comes next, written in this syntax. */
  private isAt(operator: string, at = this.position): boolean {
    return this.pattern.startsWith(this.written(operator), at);
  }

  private written(operator: string): string {
    if (this.syntax === 'extended' || operator === '*') return operator;
    return this.syntax === 'emacs' && (operator === '+' || operator === '?') ? operator : `\\${operator}`;
  }

  private takeIf(operator: string): boolean {
    if (!this.isAt(operator)) return false;
    this.position += this.written(operator).length;
    return true;
  }

  private choice(): PosixNode {
    if (++this.depth > depthMax) throw new PatternError('Regular expression too big');
    const nodes = [this.sequence()];
    while (this.takeIf('|')) nodes.push(this.sequence());
    this.depth--;
    return nodes.length === 1 ? (nodes[0] as PosixNode) : { kind: 'choice', nodes };
  }

  private sequence(): PosixNode {
    const nodes: PosixNode[] = [];
    while (this.position < this.pattern.length && !this.isAt('|') && !this.isAt(')')) {
      const last = nodes.at(-1);
      const isFirst = last === undefined || (last.kind === 'assert' && last.assertion === '^');
      const bounds = isFirst && this.syntax !== 'extended' ? undefined : this.bounds();
      if (bounds === undefined) nodes.push(this.atom(isFirst));
      // At the start there is nothing to repeat.
      else if (last !== undefined) nodes.splice(-1, 1, { kind: 'repeat', node: last, ...bounds });
    }
    return nodes.length === 1 ? (nodes[0] as PosixNode) : { kind: 'sequence', nodes };
  }

  private bounds(): { readonly min: number; readonly max: number } | undefined {
    if (this.takeIf('*')) return { min: 0, max: Infinity };
    if (this.takeIf('+')) return { min: 1, max: Infinity };
    if (this.takeIf('?')) return { min: 0, max: 1 };
    if (!this.isAt('{')) return undefined;
    const inner = this.pattern.slice(this.position + this.written('{').length);
    const match = /^(\d*)(?:(,)(\d*))?/.exec(inner) as RegExpExecArray;
    const [text, first, comma, last] = match;
    const end = inner.slice(text.length);
    if (!end.startsWith(this.written('}')) || (first === '' && comma === undefined)) {
      if (this.syntax === 'extended') return undefined; // here a brace is a normal character
      throw new PatternError(end === '' ? 'Unmatched \\{' : 'Invalid content of \\{\\}');
    }
    this.position += this.written('{').length + text.length + this.written('}').length;
    const min = Number(first);
    const max = comma === undefined ? min : last === '' ? Infinity : Number(last);
    if (min > max) throw new PatternError('Invalid content of \\{\\}');
    if (min > repeatMax || (max !== Infinity && max > repeatMax)) throw new PatternError('Regular expression too big');
    return { min, max };
  }

  private atom(isFirst: boolean): PosixNode {
    if (this.takeIf('(')) return this.group();
    const letter = this.letter();
    switch (letter) {
      case '.':
        return { kind: 'letter', source: '.' };
      case '[':
        return { kind: 'letter', source: this.set() };
      case '\\':
        return this.escape();
      case '^':
        return this.syntax === 'extended' || isFirst ? { kind: 'assert', assertion: '^' } : literal(letter);
      case '$':
        return this.syntax === 'extended' || this.position === this.pattern.length || this.isAt(')') || this.isAt('|')
          ? { kind: 'assert', assertion: '$' }
          : literal(letter);
      default:
        return literal(letter);
    }
  }

  private group(): PosixNode {
    const index = ++this.groups;
    const node = this.choice();
    if (!this.takeIf(')')) throw new PatternError('Unmatched ( or \\(');
    this.closed.add(index);
    return { kind: 'group', index, node };
  }

  private letter(): string {
    const letter = String.fromCodePoint(this.pattern.codePointAt(this.position) as number);
    this.position += letter.length;
    return letter;
  }

  private escape(): PosixNode {
    if (this.position === this.pattern.length) throw new PatternError('Trailing backslash');
    const letter = this.letter();
    if (/[1-9]/.test(letter)) {
      if (!this.closed.has(Number(letter))) throw new PatternError('Invalid back reference');
      return { kind: 'reference', index: Number(letter) };
    }
    switch (letter) {
      case '<':
      case '>':
      case 'b':
      case 'B':
        return { kind: 'assert', assertion: `\\${letter}` };
      case '`':
        return { kind: 'assert', assertion: '^' };
      case "'":
        return { kind: 'assert', assertion: '$' };
      case 'w':
        return { kind: 'letter', source: `[${this.classes['alnum']}_]` };
      case 'W':
        return { kind: 'letter', source: `[^${this.classes['alnum']}_]` };
      case 's':
        return { kind: 'letter', source: `[${this.classes['space']}]` };
      case 'S':
        return { kind: 'letter', source: `[^${this.classes['space']}]` };
      default:
        return literal(controls[letter] ?? letter);
    }
  }

  /** Reads a set after its opening bracket. */
  private set(): string {
    const isNegated = this.pattern[this.position] === '^';
    if (isNegated) this.position++;
    let source = '';
    for (let isFirst = true; ; isFirst = false) {
      if (this.position >= this.pattern.length) throw new PatternError('Unmatched [, [^, [:, [., or [=');
      if (this.pattern[this.position] === ']' && !isFirst) break;
      const name = this.named(':');
      if (name !== undefined) {
        if (!Object.hasOwn(characterClasses, name)) throw new PatternError('Invalid character class name');
        source += this.classes[name];
        continue;
      }
      const from = this.setLetter();
      const next = this.pattern[this.position + 1];
      if (this.pattern[this.position] !== '-' || next === undefined || next === ']') {
        source += inSet(from);
        continue;
      }
      this.position++;
      const to = this.setLetter();
      if ((from.codePointAt(0) as number) > (to.codePointAt(0) as number)) throw new PatternError('Invalid range end');
      source += `${inSet(from)}-${inSet(to)}`;
    }
    this.position++;
    return `[${isNegated ? '^' : ''}${source}]`;
  }

  private setLetter(): string {
    const named = this.named('.') ?? this.named('=');
    if (named !== undefined) {
      if ([...named].length !== 1) throw new PatternError('Invalid collation character');
      return named;
    }
    const letter = this.letter();
    const next = this.pattern[this.position] ?? '';
    if (letter !== '\\' || !(this.escapesInSets || next === 'n' || next === 't')) return letter;
    this.position += next.length;
    return controls[next] ?? next;
  }

  /** Reads the name between [: and :], or between other marks. Returns undefined if none comes next. */
  private named(mark: string): string | undefined {
    if (!this.pattern.startsWith(`[${mark}`, this.position)) return undefined;
    const end = this.pattern.indexOf(`${mark}]`, this.position + 2);
    if (end < 0) throw new PatternError('Unmatched [, [^, [:, [., or [=');
    const name = this.pattern.slice(this.position + 2, end);
    this.position = end + 2;
    return name;
  }
}

const controls: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07' };

/** The ASCII characters of each class, as they are written in a set. */
export const characterClasses: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: ' \t-\r',
  blank: ' \t',
  punct: '!-\\/:-@\\[-`\\{-~',
  print: ' -~',
  graph: '!-~',
  xdigit: '0-9A-Fa-f',
  cntrl: '\x00-\x1f\x7f',
};

const wideBlanks = '\u1680\u2000-\u2006\u2008-\u200a\u205f\u3000';

/** The classes of a UTF-8 locale. Without these, `s/[^[:print:]]//g` would delete all Korean text. */
export const wideClasses: typeof characterClasses = {
  ...characterClasses,
  alpha: '\\p{L}',
  alnum: '\\p{L}0-9',
  upper: '\\p{Lu}',
  lower: '\\p{Ll}',
  space: ` \t-\r\u2028\u2029${wideBlanks}`,
  blank: ` \t${wideBlanks}`,
  print: ' -~\u00a0-\u{10ffff}',
  graph: '!-~\u00a0-\u{10ffff}',
};

function literal(letter: string): PosixNode {
  return { kind: 'letter', source: literally(letter) };
}

function inSet(letter: string): string {
  return letter.replace(/[\\\]^[-]/, '\\$&');
}
