import { closest, concatBytes, encodeText, ownValue } from '../../base/index.ts';
import { argumentsHint, showInvisible } from '../../formats/index.ts';
import { FlagError, type Machine, type Output, parseFlags, realToolHint } from '../shared/index.ts';
import type { Call, Lines } from './command.ts';
import { allCommands, lackingCommands, lackingFlags, wordPlaces } from './command-list.ts';
import { createConnection } from './connection.ts';
import { EtcdctlExit, lacking, MissingFeatureError, problemOf } from './exit.ts';
import { globalFlags } from './global-flags.ts';
import { helpLines } from './help.ts';
import { runInstalledEtcdctl } from './installed-etcdctl.ts';
import { checkFormat } from './output.ts';

/** Runs one command line. Never rejects; returns the exit code. */
export async function runEtcdctl(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const installed = machine.environment['DRYDOCK_ETCDCTL'];
    if (installed) return await runInstalledEtcdctl(machine, installed, args);
    await dispatch(machine, args);
    return 0;
  } catch (error) {
    const { exitCode, hint } = error instanceof EtcdctlExit ? error : { exitCode: 1, hint: '' };
    const advice = error instanceof MissingFeatureError ? realToolHint('etcdctl', machine) : hint;
    const message = problemOf(error);
    await writeLines(
      machine.errors,
      [message && `Error: ${message}`, advice, argumentsHint(args) ?? ''].filter(Boolean).map(showInvisible),
    );
    return exitCode;
  }
}

async function dispatch(machine: Machine, args: readonly string[]): Promise<void> {
  const print = (lines: Lines) => writeLines(machine.output, lines);
  const warn = (lines: Lines) => writeLines(machine.errors, lines);
  const { name, rest } = findName(args[0] === 'help' ? [...args.slice(1), '--help'] : args);
  const command = ownValue(allCommands, name);
  if (command === undefined) return print(helpLines(name));
  const { values, positional, warnings } = parseCommandLine(machine, name, rest);
  const flags = values as Call['flags'];
  if (flags.help) return print(helpLines(name));
  for (const warning of warnings) await warn(warning);
  checkFormat(flags['write-out']);
  const etcd = createConnection(machine, flags);
  try {
    await command.run({ machine, flags, args: positional, etcd, print, warn });
  } finally {
    etcd.dispose();
  }
}

/** Finds the name of a command or a group, or ''. Flags may stand before each of its words. */
function findName(args: readonly string[]): { readonly name: string; readonly rest: readonly string[] } {
  const [first, second] = wordPlaces(args);
  if (first === undefined) return { name: '', rest: args };
  const names = Object.keys(allCommands);
  const words = new Set(names.map((name) => name.replace(/ .*/, '')));
  const word = completed(args[first] as string, [...words, ...lackingCommands]);
  if (lackingCommands.includes(word)) throw lacking(`'etcdctl ${word}'`);
  if (!words.has(word)) {
    const meant = closest(word, words);
    const suggestion = meant === undefined ? '' : `\n\nDid you mean this?\n\t${meant}\n`;
    throw new EtcdctlExit(
      'error',
      `unknown command "${word}" for "etcdctl"${suggestion}`,
      "Run 'etcdctl --help' for usage.",
    );
  }
  const both = second === undefined ? '' : completed(`${word} ${args[second]}`, names);
  const hasTwo = Object.hasOwn(allCommands, both);
  return { name: hasTwo ? both : word, rest: args.filter((_, at) => at !== first && !(hasTwo && at === second)) };
}

/** The only name that starts with a text, or else the text. Cobra: EnablePrefixMatching. */
function completed(text: string, names: readonly string[]): string {
  const [only, ...more] = names.filter((name) => name.startsWith(text));
  return only !== undefined && more.length === 0 ? only : text;
}

/** Reads the flags. A variable counts for a global flag that is not given. */
function parseCommandLine({ environment }: Machine, name: string, args: readonly string[]) {
  const flags = { ...globalFlags, ...allCommands[name]?.flags };
  try {
    const { given } = parseFlags(flags, args);
    const ofVariables = Object.keys(globalFlags).flatMap((flag) => {
      const value = environment[`ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`];
      return value && !given.has(flag) ? `--${flag}=${value}` : [];
    });
    return parseFlags(flags, [...ofVariables, ...args]);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    const missing = lackingFlags.find((flag) => error.message === `unknown flag: --${flag}`);
    if (missing !== undefined) throw lacking(`--${missing}`);
    throw new EtcdctlExit('error', error.message, `Run 'etcdctl ${name} --help' for usage.`);
  }
}

function writeLines(output: Output, lines: Lines): Promise<void> {
  const parts = (typeof lines === 'string' ? [lines] : lines).flatMap((line) => [line, '\n']);
  return output.write(concatBytes(parts.map((part) => (typeof part === 'string' ? encodeText(part) : part))));
}
