import { type CompletedCommand, type Machine, parseFlags } from '../../shared/index.ts';
import { allRevisions } from '../release/secret-storage.ts';
import { globalFlags, type GlobalValues } from './command.ts';
import { allCommands } from './command-list.ts';
import { createConnection } from './connect.ts';

/** A command for Tab completion, by its name. The name of a group, or '', stands for the commands in it. */
export function completedCommand(machine: Machine, name: string): CompletedCommand {
  const command = allCommands[name];
  if (command !== undefined) {
    const namesRelease = (count: number) => command.usage.includes('RELEASE') && (count === 0 || name === 'uninstall');
    return {
      flags: { ...globalFlags, ...command.flags },
      operands: async (count, values) => (namesRelease(count) ? releaseNames(machine, values) : []),
    };
  }
  const prefix = name === '' ? '' : `${name} `;
  const words = Object.keys(allCommands).flatMap((other) =>
    other.startsWith(prefix) ? other.slice(prefix.length).split(' ', 1) : [],
  );
  const commands = words.map((word) => [word, () => completedCommand(machine, prefix + word)]);
  return { flags: globalFlags, commands: Object.fromEntries(commands) };
}

async function releaseNames(machine: Machine, values: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const args = Object.entries(values).flatMap(([name, value]) => (name in globalFlags ? `--${name}=${value}` : []));
  const flags = parseFlags(globalFlags, args).values as GlobalValues;
  const connection = createConnection(machine, flags, 'helm __complete');
  try {
    const cluster = await connection.cluster();
    return (await allRevisions(cluster, cluster.namespace, '')).map(({ name }) => name);
  } finally {
    connection.dispose();
  }
}
