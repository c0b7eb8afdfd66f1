import { closest, ownValue } from '../../../base/index.ts';
import { showInvisible } from '../../../formats/index.ts';
import {
  completeWords,
  FlagError,
  type Flags,
  type Machine,
  parseFlags,
  realToolHint,
  UserFiles,
} from '../../shared/index.ts';
import { textInside } from '../../kubectl/index.ts';
import { fail, hintOf, lacking, MissingFeatureError } from '../errors.ts';
import { type Call, type Command, globalFlags } from './command.ts';
import { allCommands, findName, lackingCommands, lackingFlags } from './command-list.ts';
import { completedCommand } from './completion.ts';
import { createConnection } from './connect.ts';
import { helpText } from './help.ts';
import { needsOurs, runInstalledHelm } from './installed-helm.ts';

/** Runs one command line. Never rejects; returns the exit code. */
export async function runHelm(machine: Machine, args: readonly string[]): Promise<number> {
  const userFiles = new UserFiles(machine.files);
  try {
    const installed = machine.environment['DRYDOCK_HELM'];
    if (installed && !(await needsOurs(machine, args))) return await runInstalledHelm(machine, installed, args);
    await dispatch(rememberingReads(machine, userFiles), args[0] === 'help' ? [...args.slice(1), '--help'] : args);
    return 0;
  } catch (error) {
    const message = textInside(error);
    const advice = error instanceof MissingFeatureError ? realToolHint('helm', machine) : hintOf(error);
    const hint = await userFiles.hintLine({ args, message, hint: advice });
    await machine.errors.write(showInvisible(`Error: ${message}\n${hint ? `${hint.replace(/^h/, 'H')}\n` : ''}`));
    return 1;
  }
}

/** The same machine, which remembers the values and templates that it reads. Other files of a chart may be prose. */
function rememberingReads(machine: Machine, userFiles: UserFiles): Machine {
  const { files, input } = machine;
  const read = async (path: string) => {
    const bytes = await files.read(path);
    return /\.(ya?ml|tpl|json|helmignore)$/i.test(path) ? userFiles.remember(bytes, path) : bytes;
  };
  const readAll = async () => userFiles.remember(await input.readAll(), 'stdin');
  return { ...machine, files: { ...files, read }, input: Object.assign(Object.create(input), { readAll }) };
}

async function dispatch(machine: Machine, args: readonly string[]): Promise<void> {
  if (args[0] === '__complete')
    return machine.output.write(await completeWords(completedCommand(machine, ''), args.slice(1)));
  const print = (line: string) => machine.output.write(`${line}\n`);
  const tell = (line: string) => machine.errors.write(`${line}\n`);
  const { name, rest } = findName(args);
  const command = ownValue(allCommands, name);
  if (command === undefined) return print(helpText(groupOf(name)));
  const known: Flags = { ...globalFlags, ...command.flags };
  const { values, positional, warnings } = readFlags(known, rest);
  const flags = values as Call['flags'];
  if (flags.help) return print(helpText(name));
  for (const warning of warnings) await tell(warning);
  checkCount(name, command, positional.length);
  const { dispose, ...connection } = createConnection(machine, flags, `helm ${name}`);
  try {
    await command.run({ machine, flags, args: positional, print, tell, ...connection });
  } finally {
    dispose();
  }
}

/** Returns the name if it is '' or that of a group, such as `get`. */
function groupOf(name: string): string {
  if (lackingCommands.includes(name)) lacking(`'helm ${name}'`);
  const words = new Set(Object.keys(allCommands).map((other) => other.replace(/ .*/, '')));
  if (name === '' || words.has(name)) return name;
  const meant = closest(name, words);
  const suggestion = meant === undefined ? '' : `\n\nDid you mean this?\n\t${meant}\n`;
  return fail(`unknown command "${name}" for "helm"${suggestion}\nRun 'helm --help' for usage.`);
}

function readFlags(flags: Flags, args: readonly string[]) {
  try {
    return parseFlags(flags, args);
  } catch (error) {
    const missing = lackingFlags.find((flag) => textInside(error) === `unknown flag: --${flag}`);
    if (error instanceof FlagError && missing !== undefined) lacking(`--${missing}`);
    throw error;
  }
}

function checkCount(name: string, { takes: [least, most], usage }: Command, count: number): void {
  if (count >= least && count <= most) return;
  const counted = (number: number) => `${number} argument${number === 1 ? '' : 's'}`;
  const bound = count < least ? `requires at least ${counted(least)}` : `accepts at most ${counted(most)}`;
  const problem = most === 0 ? 'accepts no arguments' : least === most ? `requires ${counted(least)}` : bound;
  fail(`"helm ${name}" ${problem}\n\nUsage:  ${['helm', name, usage, '[flags]'].filter(Boolean).join(' ')}`);
}
