import { inEnglish, messageOf, parseBool, type Translate } from '../../base/index.ts';
import { durationProblem, FlagError, parseDuration, parseExactNumber, readPflags } from '../../formats/index.ts';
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

export { FlagError };

/** Reads arguments as pflag does. With flagsFirst, the first positional one ends the flags. Throws FlagError. */
export function parseFlags(flags: Flags, args: readonly string[], flagsFirst = false): ParsedArguments {
  const values: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(flags)) values[name] = flag.default;
  for (const [name, read] of Object.entries(readersOf(flags))) values[name] = read.bind(undefined, values as never);
  const given = new Set<string>();
  const written: string[] = [];

  const set = (name: string, value: string) => {
    const flag = flags[name] as Flag;
    try {
      values[name] = valueOf(flag, value, given.has(name) ? values[name] : undefined);
    } catch (error) {
      const shown = flag.short === undefined ? `--${name}` : `-${flag.short}, --${name}`;
      throw new FlagError(`invalid argument "${value}" for "${shown}" flag: ${messageOf(error)}`);
    }
    given.add(name);
    written.push(`--${name}=${value}`);
  };

  const { operands, beforeDashes } = readPflags(args, { flags: new Map(Object.entries(flags)), flagsFirst, set });
  const warningOf = (name: string, t: Translate) => warningFor(name, flags[name] as Flag, values[name], t);
  const warnedFlags = [...given].filter((name) => warningOf(name, inEnglish));
  const warnings = (t: Translate) => warnedFlags.flatMap((name) => warningOf(name, t) ?? []);
  return { values, given, written, positional: operands, beforeDashes, warnings, warnedFlags };
}

function warningFor(name: string, flag: Flag, value: unknown, t: Translate): string | undefined {
  if (flag.deprecated !== undefined) return `Flag --${name} has been deprecated, ${flag.deprecated}`;
  if (flag.unused?.warns !== true || value === flag.default) return undefined;
  return t('WARNING: --{0} has no effect in the lab: {1}.', name, t(flag.unused.reason));
}

/** The name and the flag that a word such as `--output` or `-o` stands for. */
export const findFlag = (flags: Flags, word: string): readonly [string, Flag] | undefined =>
  Object.entries(flags).find(([name, { short }]) => word === `--${name}` || (short && word === `-${short}`));

function valueOf(flag: Flag, value: string, before: unknown): unknown {
  switch (flag.kind) {
    case 'text':
      return value;
    case 'boolean':
      if (parseBool(value) !== undefined) return parseBool(value);
      throw new Error(`strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`);
    case 'integer': {
      if (!/^[+-]?\d+$/.test(value))
        throw new Error(`strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`);
      return parseExactNumber(value);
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
