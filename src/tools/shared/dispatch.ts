import { type Command, type Invocation, type OperandCount, operandCount } from './command.ts';
import { FlagError, type ParsedArguments, parseFlags } from './parse-flags.ts';

/** What differs between the tools: their wording, and the context of their commands. */
export interface Dialect<C extends Command> {
  /** Replaces parseFlags. */
  parse?(invocation: Invocation<C>): ParsedArguments;
  printHelp(invocation: Invocation<C>): Promise<void>;
  /** Reports flags that are deprecated or not simulated. Only called if there are any. */
  warn(parsed: ParsedArguments): Promise<void>;
  /** Rewords a FlagError of the parser or of the command. */
  flagError?(invocation: Invocation<C>, error: FlagError): Error;
  /** The error for a wrong number of operands. Without it, each command counts its own. */
  countError?(invocation: Invocation<C>, allowed: OperandCount, count: number): Error;
  /** Answers a command line that ends at a group. */
  runGroup(invocation: Invocation<C>): Promise<number | void>;
  /** Calls the command's `run` with its context. */
  run(invocation: Invocation<C>, parsed: ParsedArguments): Promise<number | void>;
}

/** Turns `help COMMAND` into `COMMAND --help`. */
export function withHelpAsFlag(args: readonly string[]): readonly string[] {
  return args[0] === 'help' ? [...args.slice(args[1] === 'help' ? 2 : 1), '--help'] : args;
}

/** Looks for --help or -h without parsing. After `--`, nothing is a flag. */
export function asksForHelp(args: readonly string[]): boolean {
  return (args.find((word) => ['--help', '-h', '--'].includes(word)) ?? '--') !== '--';
}

/** Checks a command line, and runs its command or prints its help. Resolves with the exit code. */
export async function dispatch<C extends Command>(dialect: Dialect<C>, invocation: Invocation<C>): Promise<number> {
  try {
    return (await (invocation.command.run ? checkAndRun(dialect, invocation) : dialect.runGroup(invocation))) ?? 0;
  } catch (error) {
    throw error instanceof FlagError && dialect.flagError ? dialect.flagError(invocation, error) : error;
  }
}

async function checkAndRun<C extends Command>(dialect: Dialect<C>, invocation: Invocation<C>): Promise<number | void> {
  const { command, flags, args } = invocation;
  const parsed = dialect.parse?.(invocation) ?? parseFlags(flags, args, command.flagsFirst);
  if (parsed.values['help'] === true) return dialect.printHelp(invocation);
  if (parsed.warnedFlags.length > 0) await dialect.warn(parsed);
  const [min, max] = operandCount(command);
  const count = parsed.positional.length;
  if (dialect.countError && (count < min || count > max)) throw dialect.countError(invocation, [min, max], count);
  return dialect.run(invocation, parsed);
}
