import { type Command, type FoundCommand, rootOf, subcommandOf, type Tool } from './command.ts';
import type { Flag } from './flag.ts';
import { findFlag } from './parse-flags.ts';

/** A command line up to the cursor. */
export interface TypedLine<C extends Command = Command> extends FoundCommand<C> {
  readonly operands: readonly string[];
  /** The flags that have a value. */
  readonly values: Readonly<Record<string, string>>;
  /** The word to complete. */
  readonly last: string;
}

/** The names that only a tool knows. */
export interface Completer<C extends Command> {
  operands(line: TypedLine<C>): Promise<readonly string[]>;
  /** With this, a flag that needs a value is offered with its `=`. */
  flagValues?(line: TypedLine<C>, flag: Flag): Promise<readonly string[]>;
}

/**
 * The answer to `TOOL __complete WORD…`: the commands, flags or names that fit the last word, one a line. It is empty
 * where a file or any text may follow. Cobra: ShellCompRequestCmd.
 */
export async function completeWords<C extends Command>(
  tool: Tool<C>,
  words: readonly string[],
  completer: Completer<C>,
): Promise<string> {
  const last = words.at(-1) ?? '';
  const candidates = await candidatesAfter(rootOf<C>(tool), words.slice(0, -1), last, completer);
  const fitting = [...new Set(candidates)].filter((word) => word.startsWith(last)).sort();
  return fitting.map((word) => `${word}\n`).join('');
}

async function candidatesAfter<C extends Command>(
  root: FoundCommand<C>,
  before: readonly string[],
  last: string,
  completer: Completer<C>,
): Promise<readonly string[]> {
  let found = root;
  const operands: string[] = [];
  const values: Record<string, string> = {};
  const valuesOf = async (flag?: Flag) =>
    (flag && completer.flagValues?.({ ...found, operands, values, last }, flag)) ?? [];
  for (let at = 0; at < before.length; at++) {
    const word = before[at] as string;
    const next = subcommandOf(found, word);
    if (next !== undefined) found = next;
    else if (word.startsWith('-')) {
      const [spelling = '', value] = word.split(/=(.*)/s);
      // Of `-dp`, only the last letter can have a value. In `-nweb`, the first has it.
      const isCluster = /^-\w+$/.test(spelling) && findFlag(found.flags, spelling.slice(0, 2))?.[1].bare !== undefined;
      const [name = '', flag] = findFlag(found.flags, isCluster ? `-${spelling.at(-1)}` : spelling) ?? [];
      if (flag === undefined || flag.bare !== undefined) continue;
      if (value === undefined && ++at === before.length) return valuesOf(flag);
      values[name] = value ?? (before[at] as string);
    } else if (found.command.run === undefined) return [];
    else operands.push(word);
  }
  if (last.startsWith('-')) {
    const [spelling = '', value] = last.split('=');
    if (value !== undefined)
      return (await valuesOf(findFlag(found.flags, spelling)?.[1])).map((each) => `${spelling}=${each}`);
    return listed(found.flags).map(([name, { bare }]) => `--${name}${completer.flagValues && !bare ? '=' : ''}`);
  }
  const { commands, complete } = found.command;
  if (commands && !complete && operands.length === 0) return listed(commands).map(([name]) => name);
  return completer.operands({ ...found, operands, values, last });
}

const listed = <T extends { readonly hidden?: true }>(all: Readonly<Record<string, T>>): readonly [string, T][] =>
  Object.entries(all).filter(([, { hidden }]) => !hidden);
