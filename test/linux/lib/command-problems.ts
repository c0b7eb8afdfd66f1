import { type Command, flag, type Flags } from '../../../src/linux/lib/command/index.ts';
import { flagsNotDestructured } from '../../unread-flags.ts';

/** What is wrong with the declaration of a command and its subcommands. */
export async function problemsOfCommand<Context>(name: string, command: Command<Flags, Context>): Promise<string[]> {
  const { flags = {}, commands = {}, helpFlags = '' } = command;
  const spellings = [...flag.optionsIn(flags).flatMap((option) => option.spellings), '--help', ...helpFlags.split(' ')];
  const problems = [
    ...(await unread(flags, (values, unusable) => command.run(unusable, values, unusable))),
    ...spellings.filter((each, at) => spellings.indexOf(each) !== at).map((each) => `declares ${each} twice`),
    ...spellings
      .filter((each) => !(command.syntax ? /^(-.+)?$/ : /^(-.|--.+)?$/).test(each))
      .map((each) => `can't parse ${each}`),
  ].map((problem) => `${name} ${problem}`);
  for (const [word, inner] of Object.entries(commands))
    problems.push(...(await problemsOfCommand(`${name} ${word}`, inner)));
  return problems;
}

async function unread(flags: Flags, call: (values: never, unusable: never) => unknown): Promise<string[]> {
  const names = Object.entries(flags).flatMap(([name, each]) => ('read' in each ? [name] : []));
  const problems = (await flagsNotDestructured(names, call)).map((name) => `does not read ${name}`);
  for (const each of Object.values(flags))
    if ('group' in each) problems.push(...(await unread(each.group.flags, each.group.combine)));
  return problems;
}
