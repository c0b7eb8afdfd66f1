import type { Flag, Invocation, OperandCount } from '../shared/index.ts';
import { TabWriter } from '../../formats/index.ts';
import type { DockerCommand } from './docker-command.ts';

const typeNames: Readonly<Record<Flag['kind'], string>> = {
  boolean: '',
  text: ' string',
  integer: ' int',
  duration: ' duration',
  list: ' strings',
  texts: ' list',
};

/** The text of --help. It lists only what this docker has. */
export function dockerHelp(path: string, command: DockerCommand): string {
  const flags = Object.entries(command.flags ?? {})
    .filter(([, { hidden }]) => !hidden)
    .sort(byName);
  const options = section('Options', flags.map(flagLine));
  if (command.commands === undefined)
    return [`Usage:  ${usageLine(path, command)}`, command.summary, ...options].join('\n\n');
  const entries = Object.entries(command.commands)
    .filter(([, inner], index, all) => all.findIndex(([, other]) => other === inner) === index)
    .sort(byName);
  const listed = (areGroups: boolean) =>
    entries
      .filter(([, inner]) => 'commands' in inner === areGroups)
      .map(([name, { summary }]) => `${name.padEnd(11)} ${summary}`);
  return [
    `Usage:  ${path}${options.length > 0 ? ' [OPTIONS]' : ''} COMMAND`,
    command.summary,
    ...section('Management Commands', listed(true)),
    ...section('Commands', listed(false)),
    ...options,
    `Run '${path} COMMAND --help' for more information on a command.`,
  ].join('\n\n');
}

/** A problem of a command line, and how the command is used. */
export function withUsage(problem: string, path: string, command: DockerCommand, verb = 'Run'): string {
  return `${problem}\n\nUsage:  ${usageLine(path, command)}\n\n${verb} '${path} --help' for more information`;
}

/** The error for a wrong number of arguments. Docker: cli/required.go. */
export function countError({ path, command }: Invocation<DockerCommand>, [min, max]: OperandCount): Error {
  const counted = (number: number) => `${number} argument${number === 1 ? '' : 's'}`;
  const problem = (rule: string, verb?: string) =>
    new Error(withUsage(`docker: '${path}' ${rule}`, path, command, verb));
  if (max === 0) return problem('accepts no arguments');
  if (max === min) return problem(`requires ${counted(min)}`);
  if (max === Infinity) return problem(`requires at least ${counted(min)}`, 'See');
  return problem(`requires ${min === 0 ? '' : `at least ${min} and `}at most ${counted(max)}`);
}

function usageLine(path: string, command: DockerCommand): string {
  if ('commands' in command) return path === 'docker' ? 'docker [OPTIONS] COMMAND [ARG...]' : path;
  return [path, command.flags && '[OPTIONS]', command.usage].filter(Boolean).join(' ');
}

function flagLine([name, { short, kind, help, default: usual }]: readonly [string, Flag]): string {
  const note = usual && !Array.isArray(usual) ? ` (default ${JSON.stringify(usual)})` : '';
  return `${short === undefined ? '   ' : `-${short},`} --${name}${typeNames[kind]}\t${help}${note}`;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  const writer = new TabWriter({ minWidth: 0, padding: 3 });
  writer.write(lines.map((line) => `  ${line}`).join('\n'));
  return lines.length === 0 ? [] : [`${title}:\n${writer.flush()}`];
}

const byName = ([one]: readonly [string, unknown], [other]: readonly [string, unknown]) => (one < other ? -1 : 1);
