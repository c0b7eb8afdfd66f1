import { type Command, commandOf, findSubcommand, type Flags, optionsBySpelling } from '../../lib/command/index.ts';
import { loaded } from '../../lib/lazy-program.ts';
import type { Shell } from '../shell.ts';

type Candidates = readonly string[] | undefined;

/** The flags or subcommands that may follow some words. Undefined where an operand belongs. It runs no program. */
export async function declaredCandidates(
  shell: Shell,
  name: string,
  args: readonly string[],
  prefix: string,
): Promise<Candidates> {
  const builtin = shell.builtins.get(name);
  if (builtin !== undefined) return builtin.command && candidatesOf(builtin.command, args, prefix);
  const { process } = shell;
  const found = process.system.findExecutable([name], shell.get('PATH'), process.workingFolder);
  // For a script, the program is its interpreter.
  if ('error' in found || found.args.length > 1) return undefined;
  const command = await loaded(process, commandOf(found.program));
  return command && candidatesOf(command, args, prefix);
}

function candidatesOf<Context>(command: Command<Flags, Context>, args: readonly string[], prefix: string): Candidates {
  if (args.includes('--') || prefix.includes('=')) return undefined;
  const inner = findSubcommand(command, args);
  if (inner !== undefined) return candidatesOf(inner.command, inner.args, prefix);
  if (!prefix.startsWith('-')) return command.commands && Object.keys(command.commands);
  const options = optionsBySpelling(command);
  const hasOperand = args.some((arg, at) => !arg.startsWith('-') && !options.get(args[at - 1] ?? '')?.placeholder);
  if (command.flagsFirst && hasOperand) return undefined;
  return [...options.values()].flatMap(({ listed, unused }) => (unused ? [] : listed));
}
