// A flag is implemented, warned of or refused. test/tidy/flags.test.ts fails if a command declares an option
// that it neither reads nor lists in `noEffect`. That test reads the source, so name options with constants.
import { ownValue } from '../../base/index.ts';
import type { Process } from '../kernel/process/process.ts';
import { UsageError } from './command/usage-error.ts';

/** One use of an option. The value is '' if it has none. */
export interface GivenOption {
  readonly name: string;
  readonly value: string;
}

/** The options and operands of a command line. */
export interface Options {
  /** True if one of these options was given. Name it by its letter; by its long name only if it has no letter. */
  has(...names: readonly string[]): boolean;
  /** The value of an option. If it was given several times, the last one. */
  value(name: string): string | undefined;
  /** All values of an option. */
  values(name: string): readonly string[];
  /** Which of these options came last, for options that override each other. */
  last<Name extends string>(...names: readonly Name[]): Name | undefined;
  /** Every use of these options, in the order of the command line. Operands have the name ''. */
  inOrder(...names: readonly string[]): readonly GivenOption[];
  /** The arguments that are not options. */
  readonly operands: readonly string[];
}

/**
 * Maps each long name to its letter. An option without a letter maps to ':' if it needs a value, to '::' if it may
 * have one after `=`, and else to ''.
 */
export type LongOptions = Readonly<Record<string, string>>;

/** Maps declared options that change nothing here to the reason. A key has one name, or several with spaces between. */
export type NoEffect = Readonly<Record<string, string>>;

/** Options of the original that the lab lacks, and without which the result is still usable. */
export interface Unapplied {
  /** Letters and long names with spaces between, each with its colons: `v c: debug color::`. */
  readonly flags: string;
  /** Called once for each of them that is given. */
  warn(flag: string): void;
}

/** Parses the arguments of a process, as parseOptions does. */
export function optionsOf(
  process: Process,
  spec: string,
  long: LongOptions = {},
  noEffect: NoEffect = {},
  unapplied?: Unapplied,
): Options {
  return parseOptions(process.args.slice(1), spec, long, noEffect, unapplied);
}

/**
 * Parses a command line like getopt. `spec` has the letters of all options, with a `:` after each option that needs a
 * value, and `::` if it may have one in the same word. If it begins with `+`, the first operand ends the options.
 * Options in `noEffect` are accepted and left out of the result. Throws UsageError.
 */
export function parseOptions(
  args: readonly string[],
  spec: string,
  long: LongOptions = {},
  noEffect: NoEffect = {},
  unapplied?: Unapplied,
): Options {
  const lacking = tableOf(unapplied);
  const letters =
    spec +
    Object.entries(lacking)
      .flatMap((entry) => (entry[0].length === 1 ? entry : []))
      .join('');
  const names = unapplied === undefined ? long : { ...lacking, ...long };
  const given: GivenOption[] = [];
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string;
    const isOperand = arg === '-' || !arg.startsWith('-');
    if (arg === '--' || (isOperand && spec.startsWith('+'))) {
      for (const value of args.slice(isOperand ? index : index + 1)) given.push({ name: '', value });
      break;
    }
    const nextWord = () => args[++index];
    if (isOperand) given.push({ name: '', value: arg });
    else if (arg.startsWith('--')) given.push(readLong(arg, spec, names, nextWord));
    else for (const option of readLetters(arg, letters, nextWord)) given.push(option);
  }
  for (const name of givenOf(lacking, given)) unapplied?.warn(name.length === 1 ? `-${name}` : `--${name}`);
  return createOptions(given, noEffect);
}

/** Like parseOptions, for programs whose options are words after one dash or two: `-out FILE`, `-type=A`. */
export function parseWordOptions(
  args: readonly string[],
  long: LongOptions,
  noEffect: NoEffect = {},
  unapplied?: Unapplied,
): Options {
  const lacking = tableOf(unapplied);
  const names = { ...lacking, ...long };
  const given: GivenOption[] = [];
  const rest = args.values();
  for (const arg of rest) {
    if (arg === '-' || !arg.startsWith('-')) given.push({ name: '', value: arg });
    else given.push(readLong(arg, '', names, () => rest.next().value));
  }
  for (const name of givenOf(lacking, given)) unapplied?.warn(`-${name}`);
  return createOptions(given, noEffect);
}

const tableOf = (unapplied: Unapplied | undefined): LongOptions =>
  Object.fromEntries(Array.from(unapplied?.flags.matchAll(/([^\s:]+)(:*)/g) ?? [], (match) => match.slice(1)));

const givenOf = (table: LongOptions, given: readonly GivenOption[]): ReadonlySet<string> =>
  new Set(given.map(({ name }) => name).filter((name) => Object.hasOwn(table, name)));

type NextWord = () => string | undefined;

const colonsAfter = (letter: string, spec: string) =>
  ['::', ':'].find((colons) => spec.includes(letter + colons)) ?? '';

function readLong(arg: string, spec: string, long: LongOptions, nextWord: NextWord): GivenOption {
  const equals = arg.indexOf('=');
  const flag = equals < 0 ? arg : arg.slice(0, equals);
  const longName = flag.replace(/^--?/, '');
  const letter = ownValue(long, longName);
  if (letter === undefined) throw new UsageError(`unrecognized option '${arg}'`);
  const [name, colons] = /^:*$/.test(letter) ? [longName, letter] : [letter, colonsAfter(letter, spec)];
  if (equals >= 0 && colons === '') throw new UsageError(`option '${flag}' doesn't allow an argument`);
  if (equals >= 0) return { name, value: arg.slice(equals + 1) };
  const value = colons === ':' ? nextWord() : '';
  if (value === undefined) throw new UsageError(`option '${flag}' requires an argument`);
  return { name, value };
}

function* readLetters(arg: string, spec: string, nextWord: NextWord): Iterable<GivenOption> {
  for (let at = 1; at < arg.length; at++) {
    const name = arg[at] as string;
    if (':+'.includes(name) || !spec.includes(name)) throw new UsageError(`unrecognized option: ${name}`);
    const colons = colonsAfter(name, spec);
    const value = colons === '' ? '' : arg.slice(at + 1) || (colons === ':' ? nextWord() : '');
    if (value === undefined) throw new UsageError(`option requires an argument: ${name}`);
    yield { name, value };
    if (colons !== '') return;
  }
}

function createOptions(all: readonly GivenOption[], noEffect: NoEffect): Options {
  const dropped = Object.keys(noEffect).flatMap((names) => names.split(' '));
  const given = all.filter(({ name }) => !dropped.includes(name));
  const found = new Map<string, string[]>();
  for (const { name, value } of given) found.get(name)?.push(value) ?? found.set(name, [value]);
  const positions = new Map(given.map(({ name }, index) => [name, index]));
  const inOrder = (...names: readonly string[]) => given.filter(({ name }) => names.includes(name));
  return {
    has: (...names) => names.some((name) => found.has(name)),
    value: (name) => found.get(name)?.at(-1),
    values: (name) => found.get(name) ?? [],
    last: (...names) =>
      names.filter((name) => found.has(name)).sort((a, b) => (positions.get(b) ?? 0) - (positions.get(a) ?? 0))[0],
    inOrder,
    operands: found.get('') ?? [],
  };
}
