import { completionScripts, flag } from '../../shared/index.ts';
import { type Command, command } from './command.ts';

/** `helm completion SHELL` for each shell. */
export const completionCommands: Readonly<Record<string, Command>> = Object.fromEntries(
  Object.entries(completionScripts('helm')).map(([shell, script]) => [
    shell,
    command({
      summary: `print the Tab completion script for ${shell}`,
      flags: { 'no-descriptions': flag.noEffect(flag.boolean('completions never have descriptions')) },
      run: ({ machine }) => machine.output.write(script),
    }),
  ]),
);
