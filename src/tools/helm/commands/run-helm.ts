import { say } from '../../../base/index.ts';
import { showInvisible } from '../../../formats/index.ts';
import {
  type Dialect,
  dispatch,
  findCommand,
  type Invocation,
  lackingCommands,
  type Machine,
  type OperandCount,
  realToolHint,
  unknownCommandMessage,
  UserFiles,
  withHelpAsFlag,
} from '../../shared/index.ts';
import { textInside } from '../../kubectl/index.ts';
import { fail, hintOf, lacking, MissingFeatureError } from '../errors.ts';
import type { Call, Command } from './command.ts';
import { lackingFlags, root } from './command-list.ts';
import { completeHelm } from './completion.ts';
import { createConnection } from './connect.ts';
import { helpText, usageLine } from './help.ts';
import { needsOurs, runInstalledHelm } from './installed-helm.ts';

/** Runs one command line. Never rejects; returns the exit code. */
export async function runHelm(machine: Machine, args: readonly string[]): Promise<number> {
  const userFiles = new UserFiles(machine.files);
  try {
    const installed = machine.environment['DRYDOCK_HELM'];
    if (installed && !(await needsOurs(machine, args))) return await runInstalledHelm(machine, installed, args);
    if (args[0] === '__complete') await machine.output.write(await completeHelm(machine, args.slice(1)));
    else await dispatch(dialectFor(rememberingReads(machine, userFiles)), findCommand(root, withHelpAsFlag(args)));
    return 0;
  } catch (error) {
    const message = textInside(error);
    const { t } = machine.errors;
    const advice = error instanceof MissingFeatureError ? realToolHint('helm', machine) : say(hintOf(error) ?? '', t);
    const hint = await userFiles.hintLine({ args, message, hint: advice }, t);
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

function dialectFor(machine: Machine): Dialect<Command> {
  const print = (line: string) => machine.output.write(`${line}\n`);
  const tell = (line: string) => machine.errors.write(`${line}\n`);
  return {
    printHelp: (invocation) => print(helpText(invocation)),
    warn: ({ warnings }) => tell(warnings(machine.errors.t).join('\n')),
    flagError(_invocation, { message, mistake }) {
      const missing = lackingFlags.find((flag) => flag === mistake?.unknownName);
      return missing ? lacking(`--${missing}`) : new Error(message);
    },
    countError,
    runGroup(invocation) {
      const { command, path, unmatched } = invocation;
      const [word = ''] = unmatched;
      if (lackingCommands(command).includes(word)) lacking(`'${path} ${word}'`);
      if (word !== '' && command === root) fail(`${unknownCommandMessage(root, word)}\nRun 'helm --help' for usage.`);
      return this.printHelp(invocation);
    },
    async run({ command, path }, { values, positional: args }) {
      const flags = values as Call['flags'];
      const { dispose, ...connection } = createConnection(machine, flags, path);
      try {
        await command.run?.({ machine, flags, args, print, tell, ...connection }, flags, args);
      } finally {
        dispose();
      }
    },
  };
}

function countError(invocation: Invocation, [least, most]: OperandCount, count: number): Error {
  const counted = (number: number) => `${number} argument${number === 1 ? '' : 's'}`;
  const bound = count < least ? `requires at least ${counted(least)}` : `accepts at most ${counted(most)}`;
  const problem = most === 0 ? 'accepts no arguments' : least === most ? `requires ${counted(least)}` : bound;
  return new Error(`"${invocation.path}" ${problem}\n\nUsage:  ${usageLine(invocation)}`);
}
