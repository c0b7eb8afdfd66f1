import { ownValue } from '../../../base/index.ts';
import type { Process } from '../process/process.ts';

/** The options and operands of a command line. */
export interface Options {
  /** True if one of these options was given. Name it by its letter; by its long name only if it has no letter. */
  has(...names: readonly string[]): boolean;
  /** The value of an option. If it was given several times, the last one. */
  value(name: string): string | undefined;
  /** All values of an option. */
  values(name: string): readonly string[];
  /** The arguments that are not options. */
  readonly operands: readonly string[];
}

/** The command line is wrong. The message is getopt's. */
export class UsageError extends Error {}

/** Maps each long name to its letter. An option without a letter maps to ':' if it takes a value, and else to ''. */
export type LongOptions = Readonly<Record<string, string>>;

/** Parses the arguments of a process, as parseOptions does. */
export function optionsOf(process: Process, spec: string, long: LongOptions = {}): Options {
  return parseOptions(process.args.slice(1), spec, long);
}

/**
 * Parses a command line like getopt. `spec` has the letters of all options, with a `:` after each option that needs a
 * value, and `::` if it may have one in the same word. If it begins with `+`, the first operand ends the options. Throws UsageError.
 */
export function parseOptions(args: readonly string[], spec: string, long: LongOptions = {}): Options {
  const found = new Map<string, string[]>();
  const operands: string[] = [];
  const add = (name: string, value: string) => found.get(name)?.push(value) ?? found.set(name, [value]);
  const mayHaveValue = (letter: string) => spec.includes(`${letter}::`);
  const takesValue = (letter: string) => spec.includes(`${letter}:`) && !mayHaveValue(letter);
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string;
    const isOperand = arg === '-' || !arg.startsWith('-');
    if (arg === '--' || (isOperand && spec.startsWith('+'))) {
      operands.push(...args.slice(isOperand ? index : index + 1));
      break;
    }
    if (isOperand) operands.push(arg);
    else if (arg.startsWith('--')) {
      const equals = arg.indexOf('=');
      const name = arg.slice(2, equals < 0 ? undefined : equals);
      const letter = ownValue(long, name);
      if (letter === undefined) throw new UsageError(`unrecognized option '${arg}'`);
      const hasLetter = letter !== '' && letter !== ':';
      const key = hasLetter ? letter : name;
      if (hasLetter ? !takesValue(letter) : letter === '') add(key, equals < 0 ? '' : arg.slice(equals + 1));
      else if (equals >= 0) add(key, arg.slice(equals + 1));
      else if (index + 1 < args.length) add(key, args[++index] as string);
      else throw new UsageError(`option '--${name}' requires an argument`);
    } else {
      for (let at = 1; at < arg.length; at++) {
        const letter = arg[at] as string;
        if (':+'.includes(letter) || !spec.includes(letter)) throw new UsageError(`unrecognized option: ${letter}`);
        if (mayHaveValue(letter)) {
          add(letter, arg.slice(at + 1));
          break;
        }
        if (!takesValue(letter)) {
          add(letter, '');
          continue;
        }
        const value = arg.slice(at + 1) || args[++index];
        if (value === undefined) throw new UsageError(`option requires an argument: ${letter}`);
        add(letter, value);
        break;
      }
    }
  }
  return {
    has: (...names) => names.some((name) => found.has(name)),
    value: (name) => found.get(name)?.at(-1),
    values: (name) => found.get(name) ?? [],
    operands,
  };
}

/** The name that was used to call a program. */
export function programName(process: Process): string {
  return (process.args[0] ?? '').split('/').pop() ?? '';
}
