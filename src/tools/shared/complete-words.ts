import type { Flags } from './flag.ts';
import { findFlag } from './parse-flags.ts';

/** A command or a group of commands, as Tab completion sees it. */
export interface CompletedCommand {
  readonly flags: Flags;
  /** Undefined if it is no group. */
  readonly commands?: Readonly<Record<string, () => CompletedCommand>>;
  /** The names that may follow so many operands. `values` has the flags before them that have a value. */
  operands?(count: number, values: Readonly<Record<string, string>>): Promise<readonly string[]>;
}

/**
 * The answer to `TOOL __complete WORD…`: the commands, flags or names that fit the last word, one a line. It is empty
 * where a file or any text may follow. Cobra: ShellCompRequestCmd.
 */
export async function completeWords(root: CompletedCommand, words: readonly string[]): Promise<string> {
  const last = words.at(-1) ?? '';
  const fitting = (await candidatesAfter(root, words.slice(0, -1), last)).filter((word) => word.startsWith(last));
  return [...new Set(fitting)]
    .sort()
    .map((word) => `${word}\n`)
    .join('');
}

async function candidatesAfter(
  root: CompletedCommand,
  before: readonly string[],
  last: string,
): Promise<readonly string[]> {
  let current = root;
  let count = 0;
  const values: Record<string, string> = {};
  for (let at = 0; at < before.length; at++) {
    const word = before[at] as string;
    if (word.startsWith('-')) {
      const [name = '', value] = word.split(/=(.*)/s);
      // Of `-dp`, only the last letter can have a value.
      const found = findFlag(current.flags, /^-\w+$/.test(name) ? `-${name.at(-1)}` : name);
      if (found === undefined || found[1].bare !== undefined) continue;
      if (value === undefined && ++at === before.length) return [];
      values[found[0]] = value ?? (before[at] as string);
    } else if (current.commands === undefined) count++;
    else if (Object.hasOwn(current.commands, word)) current = current.commands[word]?.() ?? current;
    else return [];
  }
  if (last.startsWith('-'))
    return Object.entries(current.flags).flatMap(([name, { hidden }]) => (hidden ? [] : `--${name}`));
  return current.commands === undefined
    ? ((await current.operands?.(count, values)) ?? [])
    : Object.keys(current.commands);
}
