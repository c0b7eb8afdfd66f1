import { scanFlags } from '../../formats/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type Command, type Flags, optionsBySpelling } from '../../linux/lib/index.ts';
import { isFlagName, markAsRead } from './web-app.ts';

/**
 * For a server that starts whatever its flags are. They are read as in Go, with one dash or two. Those that it does not
 * declare are skipped, and `serve` warns of them.
 */
export function lenient<F extends Flags>(command: Command<F>): Command<F> {
  return {
    ...command,
    syntax: 'words',
    rewrite(args, process) {
      const isSubcommand = Object.hasOwn(command.commands ?? {}, args[0] ?? '');
      return isSubcommand ? args : withDeclaredFlags(this as Command, args, process);
    },
  };
}

function withDeclaredFlags(command: Command, args: readonly string[], process: Process): readonly string[] {
  const options = optionsBySpelling(command);
  const switches = new Set<string>();
  const values: string[] = [];
  const operands: string[] = [];
  for (const { word, name, attached, next, takeValue } of scanFlags(args)) {
    if (!isFlagName(name)) {
      operands.push(word);
      continue;
    }
    const option = options.get(`-${name}`) ?? options.get(`--${name}`);
    if (option === undefined) continue;
    markAsRead(process, name);
    if (option.placeholder !== undefined) values.push(`-${name}=${takeValue() ?? ''}`);
    else if ((attached ?? next) === 'false') switches.delete(`-${name}`);
    else switches.add(`-${name}`);
  }
  return [...switches, ...values, '--', ...operands];
}
