import { inEnglish, messageOf, type Translate } from '../../base/index.ts';
import { durationProblem, parseDuration } from '../../formats/index.ts';
import { type Flag, type Flags, readersOf } from './flag.ts';

/** The arguments of a command after parsing. */
export interface ParsedArguments {
  /** Values by long name; flags that were not given have their defaults. Also the bound functions of `readBy`. */
  readonly values: Readonly<Record<string, unknown>>;
  /** The flags that were given. */
  readonly given: ReadonlySet<string>;
  /** The flags as they were given, e.g. `--filename=web.yaml`. */
  readonly written: readonly string[];
  readonly positional: readonly string[];
  /** How many positional arguments stand before `--`; undefined if there is no `--`. */
  readonly beforeDashes: number | undefined;
  /** Lines for stderr about flags that are deprecated or not simulated. Print them before the command runs. */
  readonly warnings: (t: Translate) => readonly string[];
  /** The flags that these lines are about. */
  readonly warnedFlags: readonly string[];
}

/** The arguments do not fit the flags. The message is upstream's, without its last line about `--help`. */
export class FlagError extends Error {}

/**
 * Reads arguments as pflag does: flags may stand anywhere, `-it` joins letters, `--` ends them. With flagsFirst, the
 * first positional argument ends them too. Throws FlagError.
 */
export function parseFlags(flags: Flags, args: readonly string[], flagsFirst = false): ParsedArguments {
  const values: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(flags)) values[name] = flag.default;
  for (const [name, read] of Object.entries(readersOf(flags))) values[name] = read.bind(undefined, values as never);
  const byLetter = new Map(
    Object.entries(flags).flatMap(([name, flag]) => (flag.short ? [[flag.short, name]] : [])) as [string, string][],
  );
  const given = new Set<string>();
  const written: string[] = [];
  const positional: string[] = [];
  let beforeDashes: number | undefined;

  const set = (name: string, flag: Flag, value: string) => {
    try {
      values[name] = valueOf(flag, value, given.has(name) ? values[name] : undefined);
    } catch (error) {
      const shown = flag.short === undefined ? `--${name}` : `-${flag.short}, --${name}`;
      throw new FlagError(`invalid argument "${value}" for "${shown}" flag: ${messageOf(error)}`);
    }
    given.add(name);
    written.push(`--${name}=${value}`);
  };

  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string;
    if (arg === '--') {
      beforeDashes = positional.length;
      positional.push(...args.slice(index + 1));
      break;
    }
    if (arg === '-' || !arg.startsWith('-')) {
      positional.push(...(flagsFirst ? args.slice(index) : [arg]));
      if (flagsFirst) break;
    } else if (arg.startsWith('--')) {
      const equals = arg.indexOf('=');
      const name = arg.slice(2, equals < 0 ? undefined : equals).replaceAll('_', '-');
      const flag = Object.hasOwn(flags, name) ? flags[name] : undefined;
      if (name === '' || name.startsWith('-')) throw new FlagError(`bad flag syntax: ${arg}`);
      if (flag === undefined) throw new FlagError(`unknown flag: --${name}`);
      if (equals >= 0) set(name, flag, arg.slice(equals + 1));
      else if (flag.bare !== undefined) set(name, flag, flag.bare);
      else if (index + 1 < args.length) set(name, flag, args[++index] as string);
      else throw new FlagError(`flag needs an argument: --${name}`);
    } else {
      for (let letters = arg.slice(1); letters !== ''; ) {
        const letter = letters[0] as string;
        const name = byLetter.get(letter);
        if (name === undefined) throw new FlagError(`unknown shorthand flag: '${letter}' in -${letters}`);
        const flag = flags[name] as Flag;
        const rest = letters.slice(1);
        if (rest.startsWith('=')) set(name, flag, rest.slice(1));
        else if (flag.bare !== undefined) {
          set(name, flag, flag.bare);
          letters = rest;
          continue;
        } else if (rest !== '') set(name, flag, rest);
        else if (index + 1 < args.length) set(name, flag, args[++index] as string);
        else throw new FlagError(`flag needs an argument: '${letter}' in -${letters}`);
        break;
      }
    }
  }
  const warningOf = (name: string, t: Translate) => warningFor(name, flags[name] as Flag, values[name], t);
  const warnedFlags = [...given].filter((name) => warningOf(name, inEnglish));
  const warnings = (t: Translate) => warnedFlags.flatMap((name) => warningOf(name, t) ?? []);
  return { values, given, written, positional, beforeDashes, warnings, warnedFlags };
}

function warningFor(name: string, flag: Flag, value: unknown, t: Translate): string | undefined {
  if (flag.deprecated !== undefined) return `Flag --${name} has been deprecated, ${flag.deprecated}`;
  if (flag.unused?.warns !== true || value === flag.default) return undefined;
  return t('WARNING: --{0} has no effect in the lab: {1}.', name, t(flag.unused.reason));
}

/** The name and the flag that a word such as `--output` or `-o` stands for. */
export const findFlag = (flags: Flags, word: string): readonly [string, Flag] | undefined =>
  Object.entries(flags).find(([name, { short }]) => word === `--${name}` || (short && word === `-${short}`));

/** Reads true or false as Go does. Returns undefined if the text is neither. Go: strconv.ParseBool. */
export function truthOf(text: string): boolean | undefined {
  if (/^(1|t|T|TRUE|true|True)$/.test(text)) return true;
  return /^(0|f|F|FALSE|false|False)$/.test(text) ? false : undefined;
}

function valueOf(flag: Flag, value: string, before: unknown): unknown {
  switch (flag.kind) {
    case 'text':
      return value;
    case 'boolean':
      if (truthOf(value) !== undefined) return truthOf(value);
      throw new Error(`strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`);
    case 'integer': {
      if (!/^[+-]?\d+$/.test(value))
        throw new Error(`strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`);
      return Number(value);
    }
    case 'duration': {
      const ms = parseDuration(value);
      if (Number.isNaN(ms)) throw new Error(durationProblem(value));
      return ms;
    }
    case 'texts':
      return [...((before as readonly string[] | undefined) ?? []), value];
    case 'list':
      return [...((before as readonly string[] | undefined) ?? []), ...splitCommas(value)];
  }
}

/** One line of comma-separated values; quotes keep a comma. */
function splitCommas(line: string): readonly string[] {
  if (line === '') return [];
  return [...line.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map((match) =>
    match[1] === undefined ? (match[2] as string) : match[1].replaceAll('""', '"'),
  );
}
