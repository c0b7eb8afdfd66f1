import { say } from '../../base/index.ts';
import { asksForHelp, findCommand, type Machine, parseFlags } from '../shared/index.ts';
import { root } from './command-list.ts';
import { howToRestore } from './commands/snapshot.ts';
import { createConnection } from './connection.ts';
import { globalFlags, type GlobalValues } from './global-flags.ts';
import { labHint, targetFlags, type TargetValues, withLab } from './target.ts';

/** Commands that ask no member, so that they work while the lab is not running. */
const offline = /^(version|help|completion|snapshot (status|restore))( |$)|^$/;

/** Runs the user's own etcdctl against the lab. Returns its exit code. */
export async function runInstalledEtcdctl(machine: Machine, command: string, args: readonly string[]): Promise<number> {
  const line = args.join(' ');
  const { name: commandName, unmatched } = findCommand(root, args);
  const words = commandName || (unmatched[0] ?? '');
  const given = Object.fromEntries(targetFlags.map((name) => [name, valueIn(args, `--${name}`)])) as TargetValues;
  const found = await withLab(machine, given).catch((error: unknown) => {
    if (!offline.test(words) && !asksForHelp(args)) throw error;
    return given;
  });
  const needsOne = words.startsWith('snapshot save') && given.endpoints === '' && found.endpoints.includes(',');
  const values = needsOne ? { ...found, endpoints: await firstToAnswer(machine) } : found;
  // It refuses a variable if the flag is given too.
  const environment = Object.fromEntries(
    targetFlags
      .filter((name) => given[name] === '' && values[name] !== '')
      .map((name) => [`ETCDCTL_${name.toUpperCase()}`, values[name]]),
  );
  // The terminal sends Ctrl-C to the other program too, which decides when to end.
  const interrupts = machine.onInterrupt(() => undefined);
  const { exitCode } = await machine.run({ command, args, environment }).finally(() => interrupts.dispose());
  if (exitCode === 0 && words.startsWith('snapshot restore'))
    await machine.errors.write(`${howToRestore('FILE', machine.errors.t)}\n`);
  if (exitCode !== 0 && /\/etc\/kubernetes|:2379\b/.test(line))
    await machine.errors.write(`${say(labHint, machine.errors.t)}\n`);
  return exitCode;
}

/** The address of one of the lab's members. */
async function firstToAnswer(machine: Machine): Promise<string> {
  const etcd = createConnection(machine, parseFlags(globalFlags, []).values as GlobalValues);
  try {
    const endpoints = await etcd.endpoints();
    const asked = endpoints.map((endpoint) => etcd.ask(async () => endpoint, [endpoint]));
    return await Promise.any(asked).catch(() => asked[0] ?? '');
  } finally {
    etcd.dispose();
  }
}

/** The value of a flag, written as --name=value or as --name value. Empty: the flag is not there. */
function valueIn(args: readonly string[], flag: string): string {
  const index = args.findIndex((word) => word === flag || word.startsWith(`${flag}=`));
  return (args[index] === flag ? args[index + 1] : args[index]?.slice(flag.length + 1)) ?? '';
}
