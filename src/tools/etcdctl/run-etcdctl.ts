import { concatBytes, encodeText } from '../../base/index.ts';
import { argumentsHint, showInvisible } from '../../formats/index.ts';
import {
  type Dialect,
  dispatch,
  findCommand,
  type Invocation,
  lackingCommands,
  type Machine,
  type Output,
  type ParsedArguments,
  parseFlags,
  realToolHint,
  type Tool,
  unknownCommandMessage,
  withHelpAsFlag,
} from '../shared/index.ts';
import type { Call, Command, Lines } from './command.ts';
import { lackingFlags, root as etcdctl } from './command-list.ts';
import { createConnection } from './connection.ts';
import { etcdutl } from './etcdutl-commands.ts';
import { EtcdctlExit, lacking, MissingFeatureError, problemOf } from './exit.ts';
import { globalFlags } from './global-flags.ts';
import { helpLines } from './help.ts';
import { runInstalledEtcdctl } from './installed-etcdctl.ts';
import { checkFormat } from './output.ts';

/** Runs one command line. Never rejects; returns the exit code. */
export const runEtcdctl = (machine: Machine, args: readonly string[]): Promise<number> => run(etcdctl, machine, args);

/** Like runEtcdctl, for etcdutl. Only nodes and containers have it. */
export const runEtcdutl = (machine: Machine, args: readonly string[]): Promise<number> => run(etcdutl, machine, args);

async function run(root: Tool<Command>, machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const installed = machine.environment['DRYDOCK_ETCDCTL'];
    if (installed && !machine.isContainer) return await runInstalledEtcdctl(machine, installed, args);
    return await dispatch(dialectFor(root, machine), findCommand<Command>(root, withHelpAsFlag(args)));
  } catch (error) {
    const { exitCode, hint } = error instanceof EtcdctlExit ? error : { exitCode: 1, hint: '' };
    const advice = error instanceof MissingFeatureError ? realToolHint(root.name, machine) : hint;
    const message = problemOf(error);
    await writeLines(
      machine.errors,
      [message && `Error: ${message}`, advice, argumentsHint(args, machine.errors.t) ?? '']
        .filter(Boolean)
        .map(showInvisible),
    );
    return exitCode;
  }
}

function dialectFor(root: Tool<Command>, machine: Machine): Dialect<Command> {
  const print = (lines: Lines) => writeLines(machine.output, lines);
  const warn = (lines: Lines) => writeLines(machine.errors, lines);
  return {
    ...(root === etcdctl && { parse: (invocation) => parseWithVariables(machine, invocation) }),
    printHelp: (invocation) => print(helpLines(root, invocation)),
    warn: ({ warnings }) => warn(warnings(machine.errors.t)),
    flagError({ path }, { message, mistake }) {
      const missing = root === etcdctl && lackingFlags.find((flag) => flag === mistake?.unknownName);
      return missing ? lacking(`--${missing}`) : new EtcdctlExit('error', message, `Run '${path} --help' for usage.`);
    },
    runGroup(invocation) {
      const [word] = invocation.unmatched;
      if (word === undefined || invocation.command !== root) return this.printHelp(invocation);
      if (lackingCommands(root).includes(word)) throw lacking(`'${root.name} ${word}'`, root.name);
      throw new EtcdctlExit('error', unknownCommandMessage(root, word), `Run '${root.name} --help' for usage.`);
    },
    async run({ command }, { values, positional: args }) {
      const flags = { ...parseFlags(globalFlags, []).values, ...values } as Call['flags'];
      checkFormat(flags['write-out']);
      const etcd = createConnection(machine, flags);
      try {
        await command.run?.({ machine, flags, args, etcd, print, warn }, flags, args);
      } finally {
        etcd.dispose();
      }
    },
  };
}

/** Reads the flags. A variable counts for a global flag that is not given. */
function parseWithVariables({ environment }: Machine, { flags, args }: Invocation): ParsedArguments {
  const { given } = parseFlags(flags, args);
  const ofVariables = Object.keys(globalFlags).flatMap((flag) => {
    const value = environment[`ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`];
    return value && !given.has(flag) ? `--${flag}=${value}` : [];
  });
  return parseFlags(flags, [...ofVariables, ...args]);
}

function writeLines(output: Output, lines: Lines): Promise<void> {
  const parts = (typeof lines === 'string' ? [lines] : lines).flatMap((line) => [line, '\n']);
  return output.write(concatBytes(parts.map((part) => (typeof part === 'string' ? encodeText(part) : part))));
}
