import { parseBool } from '../../../../base/index.ts';
import { durationProblem, FlagError, parseDuration, readPflags } from '../../../../formats/index.ts';
import { words } from '../../../../linux/lib/index.ts';

type FlagType = 'bool' | 'int' | 'float' | 'duration' | 'list' | 'text';

/** The names of a program's flags by their type, separated by spaces. */
export type FlagTable = Readonly<Partial<Record<FlagType, string>>>;

/** A parsed command line. A list has its items joined by commas, and a bool is `true` or `false`. */
export interface CommandLine {
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

const shorthands = new Map([
  ['help', 'h'],
  ['v', 'v'],
]);

/** Parses the arguments after a program's name. Throws a FlagError. Go: spf13/pflag. */
export function parseFlags(args: readonly string[], table: FlagTable): CommandLine {
  const declared = new Map(
    Object.entries(table).flatMap(([type, names]) =>
      words(names).map((name) => [
        name,
        { type, short: shorthands.get(name), bare: type === 'bool' ? 'true' : undefined },
      ]),
    ),
  );
  const flags = new Map<string, string>();
  const set = (name: string, text: string): void => {
    const type = declared.get(name)?.type ?? 'text';
    const value = checkedValue(name, type, text);
    flags.set(name, type === 'list' && flags.get(name) ? `${flags.get(name)},${value}` : value);
  };
  return { flags, operands: readPflags(args, { flags: declared, set }).operands };
}

/** The error for a value that a flag's type refuses. */
export function invalidValue(flag: string, value: string, reason: string): FlagError {
  const shown = flag === 'v' ? '-v, --v' : `--${flag}`;
  const message = `invalid argument ${JSON.stringify(value)} for "${shown}" flag: ${reason}`;
  return new FlagError(message, { problem: 'invalid', flag, value });
}

/** The items of a list flag. */
export const itemsOf = (value: string | undefined): readonly string[] => (value ? value.split(',') : []);

function checkedValue(name: string, type: string, text: string): string {
  const quoted = JSON.stringify(text);
  const syntax = (parser: string) => invalidValue(name, text, `strconv.${parser}: parsing ${quoted}: invalid syntax`);
  if (type === 'bool' && parseBool(text) === undefined) throw syntax('ParseBool');
  if (type === 'int' && !/^[-+]?\d+$/.test(text)) throw syntax(name === 'v' ? 'ParseUint' : 'ParseInt');
  if (type === 'float' && (text === '' || Number.isNaN(Number(text)))) throw syntax('ParseFloat');
  if (type === 'duration' && Number.isNaN(parseDuration(text))) throw invalidValue(name, text, durationProblem(text));
  return type === 'bool' ? String(parseBool(text)) : text;
}
