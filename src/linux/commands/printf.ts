import { MemoryLimitError } from '../kernel/process/process.ts';
import { decodeEscapes, quoteIfNeeded } from '../shell/escapes.ts';
import { TextBuilder } from '../lib/long-text.ts';
import { printText } from '../lib/output.ts';
import { type Work, doWork } from '../lib/cpu-and-memory.ts';
import { literalArguments } from '../lib/literal-arguments.ts';
import { defineCommand } from '../lib/command/index.ts';

const widthMax = 10_000;
/** The maximum length of one printf's output, in characters. */
const textLengthMax = 16 * 1024 * 1024;
const wholeNumber = /^\s*(?:[-+]?\d{1,100}|0x[\da-f]{1,100})$/i;
const directive =
  /\\c|\\(?:x[0-9a-fA-F]{1,2}|0?[0-7]{1,3}|u[0-9a-fA-F]{1,4}|[^%])|%([-+ 0#]*)(\*|[1-9]\d*)?(?:\.(\*|\d+))?([a-zA-Z%])/sy;

/**
 * Formats text like printf. `problem` is an error to report after the text. If there are more arguments than the format
 * uses, the format is used again.
 */
export function* formatPrintf(
  format: string,
  args: readonly string[],
): Work<{ readonly text: string; readonly problem: string | undefined }> {
  const output = new TextBuilder();
  let problem: string | undefined;
  let index = 0;
  const next = () => args[index++];
  const number = (given: string | undefined): number => {
    if (given === undefined || given === '') return 0;
    if (/^["']/.test(given)) return given.codePointAt(1) ?? 0;
    const value = Number(given);
    if (Number.isNaN(value)) {
      problem = `${given}: invalid number`;
      return Number.parseInt(given, 10) || 0;
    }
    return value;
  };
  const integer = (given: string | undefined): bigint | number =>
    wholeNumber.test(given ?? '') ? BigInt(given ?? '') : Math.trunc(number(given));
  /** C's long double has all digits of a whole number. */
  const fixed = (given: string | undefined, decimals: number): string =>
    wholeNumber.test(given ?? '')
      ? `${integer(given)}${(0).toFixed(decimals).slice(1)}`
      : number(given).toFixed(decimals);
  let stopped = false;
  /** Formats one directive or escape. */
  function* print(match: RegExpExecArray): Work<string> {
    const [whole, flags = '', width, precision, letter] = match;
    if (letter === undefined) {
      stopped = whole === '\\c';
      return stopped ? '' : yield* decodeEscapes(whole);
    }
    if (letter === '%') return '%';
    const wide = Math.min(widthMax, width === '*' ? number(next()) : Number(width ?? '0'));
    const exact =
      precision === undefined ? undefined : Math.min(widthMax, precision === '*' ? number(next()) : Number(precision));
    const given = next();
    let value = '';
    switch (letter) {
      case 's':
        value = given ?? '';
        break;
      case 'b': {
        const raw = given ?? '';
        const stop = raw.indexOf('\\c');
        stopped = stop >= 0;
        value = yield* decodeEscapes(stop >= 0 ? raw.slice(0, stop) : raw);
        break;
      }
      case 'q':
        value = quoteIfNeeded(given ?? '');
        break;
      case 'c':
        value = (given ?? '').slice(0, 1);
        break;
      case 'd':
      case 'i':
      case 'u':
        value = signed(String(integer(given)), flags);
        break;
      case 'x':
        value = integer(given).toString(16);
        break;
      case 'X':
        value = integer(given).toString(16).toUpperCase();
        break;
      case 'o':
        value = integer(given).toString(8);
        break;
      case 'f':
      case 'F':
        value = signed(fixed(given, Math.min(100, exact ?? 6)), flags);
        break;
      case 'e':
      case 'E':
        value = number(given)
          .toExponential(Math.min(100, exact ?? 6))
          .replace(/e([+-])(\d)$/, 'e$10$2');
        break;
      case 'g':
      case 'G':
        value = String(Number(number(given).toPrecision(Math.max(1, Math.min(100, exact ?? 6)))));
        break;
      default:
        problem = `%${letter}: invalid directive`;
        return '';
    }
    if (exact !== undefined && (letter === 's' || letter === 'b')) value = value.slice(0, exact);
    if (exact !== undefined && 'diuxXo'.includes(letter))
      value = value.replace(/^(-?)(.*)$/, (_, sign: string, digits: string) => sign + digits.padStart(exact, '0'));
    if (flags.includes('#') && letter === 'x') value = `0x${value}`;
    if (flags.includes('-')) return value.padEnd(wide);
    if (flags.includes('0') && !'sbcq'.includes(letter))
      return value.startsWith('-') ? `-${value.slice(1).padStart(wide - 1, '0')}` : value.padStart(wide, '0');
    return value.padStart(wide);
  }
  while (true) {
    const before = index;
    for (let at = 0; at < format.length && !stopped;) {
      const special = nextSpecial(format, at);
      output.add(format.slice(at, special));
      directive.lastIndex = special;
      const match = directive.exec(format);
      output.add(match === null ? (format[special] ?? '') : yield* print(match));
      at = special + (match?.[0].length ?? 1);
      if (output.length > textLengthMax) throw new MemoryLimitError(textLengthMax);
      yield;
    }
    if (stopped || index >= args.length || index === before) return { text: output.text(), problem };
  }
}

/** The position of the next % or backslash, or the end of the text. */
function nextSpecial(text: string, from: number): number {
  const special = /[%\\]/g;
  special.lastIndex = from;
  return special.exec(text)?.index ?? text.length;
}

function signed(digits: string, flags: string): string {
  return digits.startsWith('-')
    ? digits
    : flags.includes('+')
      ? `+${digits}`
      : flags.includes(' ')
        ? ` ${digits}`
        : digits;
}

export const printf = defineCommand({
  summary: 'Print values in a format',
  usage: 'FORMAT [VALUE]...',
  details: `FORMAT is repeated until all values are used. It may contain:
  %s %c     A string, or its first character
  %b %q     A string with its escapes decoded, or quoted for the shell
  %d %x %o  An integer in decimal, hexadecimal or octal
  %f %e %g  A number with a fraction
  %-8.2f    The same, aligned left in 8 columns, with 2 decimals
  %% \\n \\t  A percent sign, a line end, a tab`,
  ...literalArguments,
  async run(process) {
    const [, format, ...args] = process.args;
    if (format === undefined) return process.complain('printf: usage: printf FORMAT [ARG]...');
    const { text, problem } = await doWork(process, formatPrintf(format, args));
    await printText(process, text);
    return problem === undefined ? 0 : process.complain(`printf: ${problem}`);
  },
});
