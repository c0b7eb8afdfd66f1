import { type GoValue, typeName, wholeNumberOf } from '../values.ts';
import { valueText } from './value-text.ts';
import { plain, type Verb } from './verb.ts';

/** The largest width and precision that Go accepts. */
const sizeMax = 1_000_000;

/** Formats values by a format with verbs. Mistakes appear in the result, as in `%!d(string=x)`. Go: fmt.Sprintf. */
export function formatText(format: string, values: readonly GoValue[]): string {
  return new Formatter(format, values).run();
}

class Formatter {
  private at = 0;
  private argument = 0;
  private isReordered = false;
  private isGoodIndex = true;
  private isAfterIndex = false;
  private text = '';

  private readonly format: string;
  private readonly values: readonly GoValue[];

  constructor(format: string, values: readonly GoValue[]) {
    this.format = format;
    this.values = values;
  }

  run(): string {
    while (this.at < this.format.length) {
      const percent = this.format.indexOf('%', this.at);
      this.text += this.format.slice(this.at, percent < 0 ? undefined : percent);
      if (percent < 0) break;
      this.at = percent + 1;
      this.isGoodIndex = true;
      this.isAfterIndex = false;
      if (!this.addVerb()) break;
    }
    if (!this.isReordered && this.argument < this.values.length) this.text += `%!(EXTRA ${this.extra()})`;
    return this.text;
  }

  private extra(): string {
    const extra = this.values.slice(this.argument);
    return extra.map((value) => (value == null ? '<nil>' : `${typeName(value)}=${valueText(value, plain)}`)).join(', ');
  }

  /** Adds the text for one verb. Returns false if the format ends before the verb. */
  private addVerb(): boolean {
    if (/[a-uxyz]/.test(this.format[this.at] ?? '')) {
      this.add({ ...plain, letter: this.format[this.at++] as string });
      return true;
    }
    const flags = /[#0+\- ]*/y;
    flags.lastIndex = this.at;
    const given = flags.exec(this.format)?.[0] ?? '';
    this.at += given.length;
    this.readIndex();
    let minus = given.includes('-');
    let zero = given.includes('0');
    let width = this.readSize('%!(BADWIDTH)');
    if (width !== undefined && width < 0) {
      width = -width;
      minus = true;
      zero = false;
    }
    const precision = this.readPrecision();
    if (!this.isAfterIndex) this.readIndex();
    const point = this.format.codePointAt(this.at);
    if (point === undefined) {
      this.text += '%!(NOVERB)';
      return false;
    }
    const letter = String.fromCodePoint(point);
    this.at += letter.length;
    const isValue = letter === 'v';
    this.add({
      letter,
      minus,
      zero,
      width,
      precision,
      plus: given.includes('+') && !isValue,
      sharp: given.includes('#') && !isValue,
      space: given.includes(' '),
      asSource: given.includes('#') && isValue,
      withNames: given.includes('+') && isValue,
    });
    return true;
  }

  private add(verb: Verb): void {
    if (verb.letter === '%') this.text += '%';
    else if (!this.isGoodIndex) this.text += `%!${verb.letter}(BADINDEX)`;
    else if (this.argument >= this.values.length) this.text += `%!${verb.letter}(MISSING)`;
    else this.text += valueText(this.values[this.argument++], verb);
  }

  /** Reads the index of the next argument, such as `[2]`. */
  private readIndex(): void {
    this.isAfterIndex = false;
    if (this.format[this.at] !== '[') return;
    this.isReordered = true;
    const end = this.format.indexOf(']', this.at);
    const inner = this.format.slice(this.at + 1, end);
    this.at = end < 0 ? this.at + 1 : end + 1;
    const isNumber = end >= 0 && /^\d+$/.test(inner) && Number(inner) <= sizeMax * 10;
    this.isAfterIndex = isNumber;
    if (isNumber && Number(inner) >= 1 && Number(inner) <= this.values.length) this.argument = Number(inner) - 1;
    else this.isGoodIndex = false;
  }

  /** Reads a width or precision: digits, or a star if an argument contains it. */
  private readSize(complaint: string): number | undefined {
    if (this.format[this.at] === '*') {
      this.at += 1;
      this.isAfterIndex = false;
      const value = this.argument < this.values.length ? wholeNumberOf(this.values[this.argument++]) : undefined;
      if (value !== undefined && value <= sizeMax && value >= -sizeMax) return Number(value);
      this.text += complaint;
      return undefined;
    }
    const digits = /\d*/y;
    digits.lastIndex = this.at;
    const given = digits.exec(this.format)?.[0] ?? '';
    if (given === '') return undefined;
    if (this.isAfterIndex) this.isGoodIndex = false;
    const isTooLarge = Number(given.slice(0, -1)) > sizeMax;
    this.at = isTooLarge ? this.format.length : this.at + given.length;
    return isTooLarge ? undefined : Number(given);
  }

  private readPrecision(): number | undefined {
    if (this.format[this.at] !== '.' || this.at + 1 >= this.format.length) return undefined;
    this.at += 1;
    if (this.isAfterIndex) this.isGoodIndex = false;
    this.readIndex();
    const isStar = this.format[this.at] === '*';
    const size = this.readSize('%!(BADPREC)');
    if (!isStar) return size ?? 0;
    if (size === undefined || size >= 0) return size;
    this.text += '%!(BADPREC)';
    return undefined;
  }
}
