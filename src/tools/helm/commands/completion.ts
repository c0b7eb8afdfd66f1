import { completeWords, type Machine, parseFlags } from '../../shared/index.ts';
import { allRevisions } from '../release/secret-storage.ts';
import { globalFlags, type GlobalValues } from './command.ts';
import { root } from './command-list.ts';
import { createConnection } from './connect.ts';

/** The answer to `helm __complete`. A usage line says whether the first operand is a release. */
export function completeHelm(machine: Machine, words: readonly string[]): Promise<string> {
  return completeWords(root, words, {
    async operands({ command, name, operands, values }) {
      const namesRelease = command.usage?.includes('RELEASE') && (operands.length === 0 || name === 'uninstall');
      return namesRelease ? releaseNames(machine, values) : [];
    },
  });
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
