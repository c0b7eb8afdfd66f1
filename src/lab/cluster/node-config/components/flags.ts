import { durationProblem, parseDuration } from '../../../../formats/index.ts';
import { words } from '../../../../linux/lib/index.ts';

type FlagType = 'bool' | 'int' | 'float' | 'duration' | 'list' | 'text';

/** The names of a program's flags by their type, separated by spaces. */
export type FlagTable = Readonly<Partial<Record<FlagType, string>>>;

/** A parsed command line. A list has its items joined by commas, and a bool is `true` or `false`. */
export interface CommandLine {
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** A mistake on a command line. The message is in pflag's words. */
export class FlagError extends Error {
  readonly problem: 'unknown' | 'missing' | 'invalid';
  readonly flag: string;
  readonly value: string;

  constructor(problem: FlagError['problem'], flag: string, message: string, value = '') {
    super(message);
    this.problem = problem;
    this.flag = flag;
    this.value = value;
  }
}

const shorthands = new Map([
  ['h', 'help'],
  ['v', 'v'],
]);

/** Parses the arguments after a program's name. Throws a FlagError. Go: spf13/pflag. */
export function parseFlags(args: readonly string[], table: FlagTable): CommandLine {
  const types = new Map(Object.entries(table).flatMap(([type, names]) => words(names).map((name) => [name, type])));
  const flags = new Map<string, string>();
  const operands: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string;
    if (arg === '--') return { flags, operands: operands.concat(args.slice(index + 1)) };
    if (arg.length < 2 || !arg.startsWith('-')) {
      operands.push(arg);
      continue;
    }
    const [typed, attached] = splitFlag(arg);
    const name = typed.replaceAll('_', '-');
    const type = types.get(name);
    if (type === undefined) throw new FlagError('unknown', typed, `unknown flag: --${typed}`);
    const text = attached ?? (type === 'bool' ? 'true' : args[++index]);
    if (text === undefined) throw new FlagError('missing', name, `flag needs an argument: ${arg}`);
    const value = checkedValue(name, type, text);
    flags.set(name, type === 'list' && flags.get(name) ? `${flags.get(name)},${value}` : value);
  }
  return { flags, operands };
}

/** The error for a value that a flag's type refuses. */
export function invalidValue(flag: string, value: string, reason: string): FlagError {
  const shown = flag === 'v' ? '-v, --v' : `--${flag}`;
  return new FlagError(
    'invalid',
    flag,
    `invalid argument ${JSON.stringify(value)} for "${shown}" flag: ${reason}`,
    value,
  );
}

/** The items of a list flag. */
export const itemsOf = (value: string | undefined): readonly string[] => (value ? value.split(',') : []);

function splitFlag(arg: string): readonly [name: string, value: string | undefined] {
  if (/^--[-=]/.test(arg)) throw new FlagError('unknown', arg, `bad flag syntax: ${arg}`);
  const equals = arg.indexOf('=');
  if (arg.startsWith('--'))
    return equals < 0 ? [arg.slice(2), undefined] : [arg.slice(2, equals), arg.slice(equals + 1)];
  const name = shorthands.get(arg.charAt(1));
  if (name === undefined) throw new FlagError('unknown', arg.slice(1), `unknown shorthand flag: '${arg[1]}' in ${arg}`);
  return [name, arg.length > 2 ? arg.slice(equals === 2 ? 3 : 2) : undefined];
}

function checkedValue(name: string, type: string, text: string): string {
  const quoted = JSON.stringify(text);
  const syntax = (parser: string) => invalidValue(name, text, `strconv.${parser}: parsing ${quoted}: invalid syntax`);
  if (type === 'bool') {
    if (/^(1|t|T|true|True|TRUE)$/.test(text)) return 'true';
    if (/^(0|f|F|false|False|FALSE)$/.test(text)) return 'false';
    throw syntax('ParseBool');
  }
  if (type === 'int' && !/^[-+]?\d+$/.test(text)) throw syntax(name === 'v' ? 'ParseUint' : 'ParseInt');
  if (type === 'float' && (text === '' || Number.isNaN(Number(text)))) throw syntax('ParseFloat');
  if (type === 'duration' && Number.isNaN(parseDuration(text))) throw invalidValue(name, text, durationProblem(text));
  return text;
}
