import type { Argument, Option } from './flag.ts';
import { UsageError } from './usage-error.ts';

/** How a command line is split. */
export interface Syntax {
  /**
   * By default, letters may share a dash, as with getopt. `words`: an option is a word after one dash or two, as in
   * `-out FILE`. `operands`: the command has a grammar of its own, as find has, so the options end at the first word
   * that is not exactly one of them.
   */
  readonly syntax?: 'words' | 'operands';
  /** True if the first operand ends the options. */
  readonly flagsFirst?: boolean;
}

type OptionsBySpelling = ReadonlyMap<string, Option>;

/** Splits a command line into options and operands. Throws UsageError when it reaches a wrong option. */
export function* getopt(
  args: readonly string[],
  options: OptionsBySpelling,
  { syntax, flagsFirst = syntax === 'operands' }: Syntax,
): Iterable<Argument> {
  const rest = args.values();
  let hasEnded = false;
  for (const arg of rest) {
    if (hasEnded || (syntax === 'operands' ? !options.has(arg) : arg === '-' || !arg.startsWith('-'))) {
      hasEnded ||= flagsFirst;
      yield { option: undefined, spelling: '', value: arg };
    } else if (arg === '--') hasEnded = true;
    else if (syntax !== undefined || arg.startsWith('--')) yield readWord(arg, options, rest, syntax === 'words');
    else yield* readLetters(arg, options, rest);
  }
}

/** True if the option takes the next word, unless a value is attached. */
export const needsValue = (option: Option | undefined): boolean =>
  option?.placeholder !== undefined && !/^\[[^\]]*\]$/.test(option.placeholder);

function readWord(arg: string, options: OptionsBySpelling, rest: Iterator<string>, anyDashes: boolean): Argument {
  const equals = arg.indexOf('=');
  const typed = equals < 0 ? arg : arg.slice(0, equals);
  const spelling = !anyDashes || options.has(typed) ? typed : typed.startsWith('--') ? typed.slice(1) : `-${typed}`;
  const option = options.get(spelling);
  if (option === undefined) throw new UsageError(`unrecognized option '${arg}'`);
  if (equals >= 0 && option.placeholder === undefined)
    throw new UsageError(`option '${typed}' doesn't allow an argument`);
  const value: string | undefined = equals >= 0 ? arg.slice(equals + 1) : needsValue(option) ? rest.next().value : '';
  if (value === undefined) throw new UsageError(`option '${typed}' requires an argument`);
  return { option, spelling, value };
}

function* readLetters(arg: string, options: OptionsBySpelling, rest: Iterator<string>): Iterable<Argument> {
  for (let at = 1; at < arg.length; at++) {
    const spelling = `-${arg[at]}`;
    const option = options.get(spelling);
    if (option === undefined) throw new UsageError(`unrecognized option: ${arg[at]}`);
    if (option.placeholder === undefined) yield { option, spelling, value: '' };
    else {
      const value: string | undefined = arg.slice(at + 1) || (needsValue(option) ? rest.next().value : '');
      if (value === undefined) throw new UsageError(`option requires an argument: ${arg[at]}`);
      yield { option, spelling, value };
      return;
    }
  }
}
