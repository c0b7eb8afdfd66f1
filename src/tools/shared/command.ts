import { closest, ownValue } from '../../base/index.ts';
import type { Flags, FlagValues } from './flag.ts';
import { findFlag } from './parse-flags.ts';

/**
 * A command, a group of commands, or both. `Context` is what its tool gives it to work with, and `Inherited` the values
 * of the tool's global flags. Cobra: Command.
 */
export interface Command<Context = never, F extends Flags = Flags, Inherited = unknown> {
  /** One line of help. */
  readonly summary: string;
  /** The operands as help shows them. A word in brackets is optional, and one with dots may be repeated. */
  readonly usage?: string;
  /** How many operands it takes, if the words of `usage` don't tell. */
  readonly count?: OperandCount;
  readonly aliases?: readonly string[];
  /** It works, but help and Tab do not list it. */
  readonly hidden?: true;
  readonly flags?: F;
  /** True if all commands below it inherit its flags. Cobra: PersistentFlags. */
  readonly sharesFlags?: true;
  /** True if the first operand ends the flags, because it starts another command line. */
  readonly flagsFirst?: true;
  readonly commands?: Readonly<Record<string, Command<Context, Flags, Inherited>>>;
  /** Subcommands of the real program that this one lacks, separated by whitespace. */
  readonly lacks?: string;
  /** The operands that Tab offers. */
  complete?(context: Context, flags: Readonly<Record<string, string>>): Promise<readonly string[]>;
  /**
   * Resolves with the exit code, or with nothing for 0. Destructure `flags` in the parameter list, so that the compiler
   * finds those that are not used.
   */
  run?(context: Context, flags: FlagValues<F> & Inherited, operands: readonly string[]): Promise<number | void>;
}

export type OperandCount = readonly [min: number, max: number];

/** The root of a tree of commands. */
export type Tool<C extends Command = Command> = C & {
  readonly name: string;
  /** True if an unambiguous prefix of a name is enough. Cobra: EnablePrefixMatching. */
  readonly matchesPrefixes?: true;
  /** Flags of subcommands that may come, with their values, before the name of the command. */
  readonly earlyFlags?: Flags;
};

/** A command at its place in the tree. */
export interface FoundCommand<C extends Command = Command> {
  readonly command: C;
  /** For example `minikube image load`. */
  readonly path: string;
  /** The path without the tool's name. */
  readonly name: string;
  readonly inherited: Flags;
  /** The inherited flags and its own. */
  readonly flags: Flags;
}

/** A command with the rest of its command line. */
export interface Invocation<C extends Command = Command> extends FoundCommand<C> {
  readonly args: readonly string[];
  /** The first operand, which is no subcommand, and all words after it. */
  readonly unmatched: readonly string[];
}

/** Erases the types of a command's flags. Each tool exports it with a signature that gives `run` its context. */
export function defineCommand<Erased extends Command>(command: Pick<Command, 'summary'>): Erased {
  return command as Erased; // run is only ever called with the values of its own flags
}

/** The tool itself. */
export function rootOf<C extends Command>(tool: Tool<C>): FoundCommand<C> {
  return { command: tool, path: tool.name, name: '', inherited: {}, flags: tool.flags ?? {} };
}

/** The subcommand with this name or alias. */
export function subcommandOf<C extends Command>(parent: FoundCommand<C>, word: string): FoundCommand<C> | undefined {
  const { commands = {}, sharesFlags } = parent.command;
  const key = Object.keys(commands).find((each) => commands[each]?.aliases?.includes(word)) ?? word;
  const command = ownValue(commands, key) as C | undefined;
  if (command === undefined) return undefined;
  const inherited = sharesFlags ? parent.flags : parent.inherited;
  const flags = { ...inherited, ...command.flags };
  return { command, path: `${parent.path} ${key}`, name: `${parent.name} ${key}`.trimStart(), inherited, flags };
}

/** All groups and commands below a command, depth first. */
export function commandsBelow<C extends Command>(parent: FoundCommand<C>): readonly FoundCommand<C>[] {
  return Object.keys(parent.command.commands ?? {})
    .flatMap((word) => subcommandOf(parent, word) ?? [])
    .flatMap((child) => [child, ...commandsBelow(child)]);
}

/** The subcommands that only the real program has. */
export const lackingCommands = ({ lacks }: Command): readonly string[] => lacks?.split(/\s+/) ?? [];

/** Cobra's message for a first word that is no command. */
export function unknownCommandMessage({ name, commands = {} }: Tool, word: string): string {
  const meant = closest(word, Object.keys(commands));
  return `unknown command "${word}" for "${name}"${meant === undefined ? '' : `\n\nDid you mean this?\n\t${meant}\n`}`;
}

/** Finds the command that a command line names. Flags may come before each name, as in `kubectl -n web get`. */
export function findCommand<C extends Command>(tool: Tool<C>, words: readonly string[]): Invocation<C> {
  let found = rootOf<C>(tool);
  const args = [...words];
  for (let at = 0; at < args.length && args[at] !== '--';) {
    const typed = args[at] as string;
    if (typed.startsWith('-') && typed !== '-') {
      const [, flag] = findFlag(found.flags, typed) ?? findFlag(tool.earlyFlags ?? {}, typed) ?? [];
      at += flag !== undefined && flag.bare === undefined ? 2 : 1;
      continue;
    }
    const word = tool.matchesPrefixes ? expandPrefix(found.command, typed) : typed;
    const next = subcommandOf(found, word);
    if (next === undefined) return { ...found, args, unmatched: [word, ...args.slice(at + 1)] };
    found = next;
    args.splice(at, 1);
  }
  return { ...found, args, unmatched: [] };
}

/** How many operands a command takes. */
export function operandCount({ count, usage = '' }: Command): OperandCount {
  const words = usage.match(/\S+/g) ?? [];
  const required = words.filter((word) => !word.startsWith('['));
  return count ?? [required.length, usage.includes('...') ? Infinity : words.length];
}

function expandPrefix(group: Command, prefix: string): string {
  const names = [...Object.keys(group.commands ?? {}), ...lackingCommands(group)];
  const [only = prefix, ...more] = names.filter((name) => name.startsWith(prefix));
  return more.length === 0 ? only : prefix;
}
