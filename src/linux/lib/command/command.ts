import { ownValue } from '../../../base/index.ts';
import type { Process, Program } from '../../kernel/process/process.ts';
import { type Argument, boolean, type Flags, type FlagValues, type Option, optionsIn } from './flag.ts';
import { getopt, needsValue, type Syntax } from './getopt.ts';

/** What help, completion and the parser know of a command. A builtin's context is its shell. */
export interface Command<F extends Flags = Flags, Context = Process> extends Syntax {
  readonly summary: string;
  /** The operands as help shows them. */
  readonly usage?: string;
  /** The end of the help, for what is not a flag, such as find's tests. */
  readonly details?: string;
  readonly flags?: F;
  /** The original's other spellings of `--help`, such as `-h`. */
  readonly helpFlags?: string;
  /** The first operand selects one. It gets all other words, so it declares the flags that may come before it. */
  readonly commands?: Readonly<Record<string, Command<Flags, Context>>>;
  /** Translates old forms, such as `head -5`, before the line is parsed. */
  rewrite?(args: readonly string[], context: Context): readonly string[];
  /** Destructures all of its flags, so that the compiler finds those that it does not read. May throw UsageError. */
  run(context: Context, flags: FlagValues<F>, operands: readonly string[]): ReturnType<Program>;
}

/** A parsed command line. */
export interface Invocation<Context> {
  readonly command: Command<Flags, Context>;
  /** The names of the subcommands that lead to it. */
  readonly path: readonly string[];
  readonly line: readonly Argument[] | 'help';
}

const tables = new WeakMap<object, ReadonlyMap<string, Option>>();

/** All options of a command, with `--help`. */
export function optionsBySpelling<Context>(command: Command<Flags, Context>): ReadonlyMap<string, Option> {
  let table = tables.get(command);
  if (table === undefined) {
    const help = boolean(`${command.helpFlags ?? ''} --help`, 'Show this help');
    const options = [...optionsIn(command.flags ?? {}), ...help.options];
    table = new Map(options.flatMap((option) => option.spellings.map((spelling) => [spelling, option])));
    tables.set(command, table);
  }
  return table;
}

/** Finds the subcommand, and splits its line. Throws UsageError. */
export function parseCommandLine<Context>(
  command: Command<Flags, Context>,
  typed: readonly string[],
  context: Context,
  path: readonly string[] = [],
): Invocation<Context> {
  const args = command.rewrite?.(typed, context) ?? typed;
  const found = findSubcommand(command, args);
  if (found !== undefined) return parseCommandLine(found.command, found.args, context, [...path, found.name]);
  const options = optionsBySpelling(command);
  const line: Argument[] = [];
  for (const argument of getopt(args, options, command)) {
    if (argument.option === options.get('--help')) return { command, path, line: 'help' };
    line.push(argument);
  }
  return { command, path, line };
}

/** A subcommand, and the words without its name. */
export interface Subcommand<Context> {
  readonly name: string;
  readonly command: Command<Flags, Context>;
  readonly args: readonly string[];
}

/** Looks at the first word that is neither an option nor the value of one. */
export function findSubcommand<Context>(
  parent: Command<Flags, Context>,
  args: readonly string[],
): Subcommand<Context> | undefined {
  if (parent.commands === undefined) return undefined;
  const known = [parent, ...Object.values(parent.commands)].map(optionsBySpelling);
  for (const [at, name] of args.entries()) {
    const takesValue = (options: ReadonlyMap<string, Option>): boolean => needsValue(options.get(args[at - 1] ?? ''));
    const command = ownValue(parent.commands, name);
    if (command !== undefined && !takesValue(optionsBySpelling(command)))
      return { name, command, args: args.toSpliced(at, 1) };
    if (!name.startsWith('-') && !known.some(takesValue)) break;
  }
  return undefined;
}
