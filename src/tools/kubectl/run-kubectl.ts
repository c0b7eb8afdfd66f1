import { showInvisible } from '../../formats/index.ts';
import type { Call, Command } from './command-line/command.ts';
import { findPlugin, runPlugin } from './command-line/find-plugin.ts';
import {
  asksForHelp,
  type Dialect,
  dispatch,
  findCommand,
  type Invocation,
  type Machine,
  type ParsedArguments,
  parseFlags,
  UserFiles,
  withHelpAsFlag,
} from '../shared/index.ts';
import { globalFlags, type GlobalValues } from './command-line/global-flags.ts';
import { groupListHint } from './command-line/group-hint.ts';
import { helpText } from './command-line/help.ts';
import { unknownCommand } from './command-line/unknown-command.ts';
import { CommandError, describeError, fail, ServerUnreachable, usageError } from './errors.ts';
import { createKubectl, matchServerVersion } from './kubectl.ts';
import { AppliedFileRecorder } from './manifests/applied-file-recorder.ts';
import { PrintError } from './printers/object-printer.ts';
import { root } from './root-command.ts';

/** Runs one command line (without the program's name) and resolves with its exit code. Never rejects. */
export async function runKubectl(machine: Machine, args: readonly string[]): Promise<number> {
  const userFiles = new UserFiles(machine.files);
  const onUserText = (bytes: Uint8Array, name: string) => void userFiles.remember(bytes, name);
  try {
    return await dispatch(dialectFor({ ...machine, onUserText }), findCommand(root, withHelpAsFlag(args)));
  } catch (error) {
    if (error instanceof PrintError) await machine.output.write(error.output);
    const { text, exitCode } = describeError(error);
    if (text === '') return exitCode;
    const hint =
      error instanceof ServerUnreachable
        ? undefined
        : await userFiles.hintLine({ args, message: text }, machine.errors.t);
    await machine.errors.write(`${showInvisible(text.replace(/\n$/, ''))}\n${hint === undefined ? '' : `${hint}\n`}`);
    return exitCode;
  }
}

const dialectFor = (machine: Machine): Dialect<Command> => ({
  parse,
  printHelp: ({ command, path }) => machine.output.write(helpText(command, path)),
  warn: ({ warnings }) => machine.errors.write(`${warnings(machine.errors.t).join('\n')}\n`),
  flagError({ command, path, args }, { message, mistake }) {
    if (command.flagError !== undefined) return command.flagError(path, message);
    const today = command.todaysCommand?.(mistake?.unknownName ?? '', args, machine.errors.t);
    return new CommandError(`${message}\nSee '${path} --help' for usage.${today === undefined ? '' : `\n${today}`}`);
  },
  async runGroup(group) {
    const { command, path, args, unmatched } = group;
    if (command === root && unmatched[0] !== undefined) {
      if ((await findPlugin(machine, unmatched)) !== undefined) return runPlugin(machine, args);
      throw unknownCommand(unmatched[0], Object.values(root.commands ?? {}));
    }
    const parsed = parse(group);
    const { warnedFlags, positional, values } = parsed;
    if (warnedFlags.length > 0) await this.warn(parsed);
    if (positional.length > 0) throw usageError(path, `unknown command ${JSON.stringify(positional.join(' '))}`);
    if (command === root || values['help'] === true) return this.printHelp(group);
    await machine.errors.write(helpText(command, path));
    return 1;
  },
  run: (invocation, parsed) => run(machine, invocation, parsed),
});

/** --help wins over any mistake in the other flags. */
function parse({ command, flags, args }: Invocation<Command>): ParsedArguments {
  if (command.passesFlags) return parseFlags(flags, ['--', ...args]);
  return asksForHelp(args) ? { ...parseFlags({}, []), values: { help: true } } : parseFlags(flags, args);
}

async function run(machine: Machine, { command, path }: Invocation<Command>, parsed: ParsedArguments): Promise<number> {
  const missing = (command.required ?? []).filter((name) => !parsed.given.has(name));
  if (missing.length > 0) fail(`required flag(s) ${missing.map((name) => `"${name}"`).join(', ')} not set`);
  const globals = globalValues(command, parsed.values);
  const hint = groupListHint('--as-group', globals['as-group'], machine.errors.t);
  if (hint !== undefined) await machine.errors.write(`${hint}\n`);
  const kubectl = await createKubectl(machine, globals, path, command.changesConfig);
  const isApplied = command.appliesFiles && kubectl.config.isLab && parsed.values['dry-run'] === 'none';
  const appliedFiles = isApplied ? new AppliedFileRecorder() : undefined;
  const call: Call = {
    kubectl: Object.assign(kubectl, { appliedFiles }),
    path,
    commandLine: [path, ...parsed.positional, ...parsed.written].join(' '),
    flags: parsed.values as Call['flags'],
    args: parsed.positional,
    beforeDashes: parsed.beforeDashes,
    given: (flag) => parsed.given.has(flag),
  };
  let thrown: unknown;
  try {
    if (parsed.values['match-server-version'] === true) await matchServerVersion(kubectl);
    const exitCode = await command.run?.(call, call.flags, call.args);
    kubectl.checkWarnings();
    return exitCode ?? 0;
  } catch (error) {
    thrown = error;
    throw error;
  } finally {
    await appliedFiles?.send(machine, kubectl.config, thrown);
    kubectl.end();
  }
}

/** The values of global flags. `create rolebinding --user` has nothing to do with the kubeconfig's user. */
function globalValues(command: Command, values: Readonly<Record<string, unknown>>): GlobalValues {
  const entries = Object.entries(globalFlags).map(([name, flag]) => [
    name,
    command.flags?.[name] ? flag.default : values[name],
  ]);
  return Object.fromEntries(entries) as GlobalValues;
}
