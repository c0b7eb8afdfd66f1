import type { TextRange } from '../problem.ts';

/** A piece of a document that is content and not YAML's own syntax. Quotes and indentation are outside of it. */
export interface Span extends TextRange {
  /** A block scalar has one span for each line. */
  readonly kind: 'comment' | 'key' | 'plain' | 'quoted' | 'block';
  /** The straight form of the quote around it. Empty without quotes. */
  readonly quote: string;
  /** What the fields around it usually hold. */
  readonly holds: 'name' | 'prose' | 'command';
}

export interface Outline {
  /** In the order of the text. */
  readonly spans: readonly Span[];
  /** The outermost lists and maps in brackets. */
  readonly flows: readonly TextRange[];
}

/**
 * Tells a document's content from its syntax, also if the document is not valid YAML. Curly quotes around a value count
 * as quotes, and a long dash before an item counts as its dash. It gives no values and no errors.
 */
export function outlineOf(text: string): Outline {
  const scanner = new SpanScanner(text);
  scanner.scan();
  return scanner;
}

/** The index of the last range that starts at an offset or before it, or -1. The ranges must be in order. */
export function indexStartingAt(ranges: readonly TextRange[], offset: number): number {
  let [low, high] = [0, ranges.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle]?.start ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** True if an offset is in brackets. */
export function isInFlow({ flows }: Outline, offset: number): boolean {
  return offset < (flows[indexStartingAt(flows, offset)]?.end ?? -Infinity);
}

/** True if an offset is in a quoted string or a block scalar. Any line is right there. */
export function isInString({ spans }: Outline, offset: number): boolean {
  const span = spans[indexStartingAt(spans, offset)];
  return span !== undefined && offset < span.end && (span.kind === 'block' || span.kind === 'quoted');
}

const proseKeys = /^(data|stringData|annotations|value|description|message|summary)$/;
const commandKeys = /^(command|args)$/;
const doubleQuotes = '"\u201c\u201d\u201e\u201f\u2033\uff02';
const singleQuotes = "'\u2018\u2019\u201a\u201b\u2032\uff07";

const blanks = /[ \t]*/y;
const restOfLine = /[^\r\n]*/y;
const lineBreak = /\r\n?|\n/y;
const dash = /[-\u2010-\u2015\u2212\uff0d](?!\S)/y;
const anchorOrTag = /[&!][^\s,[\]{}]*/y;
const blockHeader = /[|>][-+\d\u2010-\u2015]{0,2}(?=[ \t]*(?:[#\r\n]|$))/y;
/** A full-width colon ends a key only after a word in Latin letters. */
const colon = /[ \t]*(?::(?!\S)|(?<=[\w"'\u201d\u2019])\uff1a)/y;
const colonInFlow = /[ \t]*[:\uff1a]/y;
const plainEnds = {
  key: /[\r\n]|[ \t]#|:(?!\S)|(?<=\w)\uff1a|$/g,
  value: /[\r\n]|[ \t]#|$/g,
  flow: /[\r\n,[\]{}]|[ \t]#|:(?!\S)|$/g,
};
/** Keys in brackets have no column that counts. They get this one, plus their depth. */
const flowColumn = 1e9;

class SpanScanner implements Outline {
  readonly spans: Span[] = [];
  readonly flows: TextRange[] = [];
  private readonly text: string;
  /** The keys around the current place, outermost first. */
  private readonly keys: { readonly column: number; readonly holds: Span['holds'] }[] = [];
  private at: number;
  private depth = 0;
  private flowStart = 0;
  /** The column of the last key or dash. */
  private ownerColumn = -1;
  /** The scalar that goes on in the lines that are indented more than its key or dash. */
  private open: 'block' | 'plain' | undefined;

  constructor(text: string) {
    this.text = text;
    this.at = text.startsWith('\ufeff') ? 1 : 0;
  }

  scan(): void {
    do this.scanLine();
    while (this.take(lineBreak));
  }

  private get holds(): Span['holds'] {
    return this.keys.at(-1)?.holds ?? 'name';
  }

  private get isAtLineEnd(): boolean {
    return '\r\n'.includes(this.text.charAt(this.at));
  }

  private scanLine(): void {
    const lineStart = this.at;
    this.take(blanks);
    if (this.isAtLineEnd) return;
    if (this.open !== undefined && this.scanContinuation(lineStart)) return;
    this.open = undefined;
    for (let hasKey = false; !this.isAtLineEnd; this.take(blanks))
      hasKey = this.scanToken(this.at - lineStart, hasKey) || hasKey;
  }

  /** Takes the line if it belongs to the scalar above it. */
  private scanContinuation(lineStart: number): boolean {
    const start = this.at;
    const spaces = this.text.slice(lineStart, start).search(/\t|$/);
    if (spaces <= this.ownerColumn) return false;
    this.take(restOfLine);
    // A line with a key is no part of a plain scalar. It is indented wrongly.
    if (this.open === 'plain' && /:(\s|$)|^#/.test(this.text.slice(start, this.at))) {
      this.at = start;
      return false;
    }
    this.add(this.open ?? 'plain', lineStart + spaces, this.at);
    return true;
  }

  /** Returns true if the token is a key. */
  private scanToken(column: number, hasKey: boolean): boolean {
    const { at: start, text } = this;
    const first = text.charAt(start);
    if (first === '#') {
      this.take(restOfLine);
      this.add('comment', start, this.at);
    } else if (first === '[' || first === '{') {
      if (this.depth++ === 0) this.flowStart = start;
      this.at++;
    } else if (this.depth > 0 && ']},:'.includes(first)) this.scanFlowSign(first);
    else if (this.depth === 0 && !hasKey && this.take(dash)) {
      this.leaveKeys(column + 1);
      this.ownerColumn = column;
    } else if (this.depth === 0 && this.take(blockHeader)) this.open = 'block';
    else if (!this.take(anchorOrTag)) return this.scanScalar(column, hasKey);
    return false;
  }

  private scanFlowSign(sign: string): void {
    this.at++;
    if (sign === ':') return;
    this.leaveKeys(flowColumn + this.depth);
    if (sign !== ',' && --this.depth === 0) this.flows.push({ start: this.flowStart, end: this.at });
  }

  private scanScalar(column: number, hasKey: boolean): boolean {
    const { start, end, quote } = this.takeQuoted() ?? this.takePlain(hasKey);
    const isInBrackets = this.depth > 0;
    if (isInBrackets ? !this.take(colonInFlow) : hasKey || !this.take(colon)) {
      this.add(quote === '' ? 'plain' : 'quoted', start, end, quote);
      if (quote === '' && !isInBrackets && this.holds === 'prose') this.open = 'plain';
      return false;
    }
    this.spans.push({ kind: 'key', start, end, quote, holds: 'name' });
    const keyColumn = isInBrackets ? flowColumn + this.depth : column;
    this.leaveKeys(keyColumn);
    const name = this.text.slice(start, end);
    const holds =
      this.holds === 'prose' || proseKeys.test(name) ? 'prose' : commandKeys.test(name) ? 'command' : 'name';
    this.keys.push({ column: keyColumn, holds });
    if (!isInBrackets) this.ownerColumn = column;
    return true;
  }

  private takePlain(hasKey: boolean): Pick<Span, 'start' | 'end' | 'quote'> {
    const start = this.at;
    const ends = plainEnds[this.depth > 0 ? 'flow' : hasKey ? 'value' : 'key'];
    ends.lastIndex = start + 1;
    this.at = ends.exec(this.text)?.index ?? this.text.length;
    return { start, end: start + this.text.slice(start, this.at).trimEnd().length, quote: '' };
  }

  private takeQuoted(): Pick<Span, 'start' | 'end' | 'quote'> | undefined {
    const first = this.text.charAt(this.at);
    const family = [doubleQuotes, singleQuotes].find((quotes) => quotes.includes(first));
    if (family === undefined) return undefined;
    const start = this.at + 1;
    const quote = family.charAt(0);
    const straight = first === quote ? this.findStraightEnd(start, quote) : undefined;
    const isOnOneLine = straight !== undefined && !this.text.slice(start, straight).includes('\n');
    const end = isOnOneLine ? straight : (this.findCurlyEnd(start, family, first === quote) ?? straight);
    if (end === undefined) return undefined;
    this.at = end + 1;
    return { start, end, quote };
  }

  private findStraightEnd(start: number, quote: string): number | undefined {
    const { text } = this;
    for (let at = start; at < text.length; at++) {
      if (quote === '"' ? text[at] === '\\' : text.startsWith("''", at)) at++;
      else if (text[at] === quote) return at;
    }
    return undefined;
  }

  /** The quote at the end of the value, on the same line. Undefined for a sentence that only starts with a quotation. */
  private findCurlyEnd(start: number, family: string, startsStraight: boolean): number | undefined {
    const { text } = this;
    const valueEnd = this.depth > 0 ? /[ \t]*(?:[,\]}:#\r\n]|$)/y : /[ \t]+#|[ \t]*(?:[\r\n]|$|:(?!\S))/y;
    // In brackets, a line can have any number of values.
    const last = this.depth > 0 ? Math.min(text.length, start + 2000) : text.length;
    for (let at = start; at < last && text[at] !== '\n'; at++) {
      const character = text.charAt(at);
      if (character === '\\' && family === doubleQuotes) at++;
      if (!family.includes(character)) continue;
      valueEnd.lastIndex = at + 1;
      if (valueEnd.test(text)) return at;
      if (this.depth > 0 && /[,[] ?$/.test(text.slice(at - 2, at))) return undefined; // the next item starts
      const isApostrophe = /^\p{L}\u2019\p{L}$/u.test(text.slice(at - 1, at + 2));
      if (character === family[0] || (!isApostrophe && (startsStraight || this.holds === 'prose'))) return undefined;
    }
    return undefined;
  }

  private leaveKeys(column: number): void {
    while ((this.keys.at(-1)?.column ?? -1) >= column) this.keys.pop();
  }

  private add(kind: Span['kind'], start: number, end: number, quote = ''): void {
    this.spans.push({ kind, start, end, quote, holds: kind === 'comment' ? 'prose' : this.holds });
  }

  /** Moves past what a sticky pattern matches here. */
  private take(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }
}
