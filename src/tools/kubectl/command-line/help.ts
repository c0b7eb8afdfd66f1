import type { Command } from './command.ts';
import type { Flag, Flags } from '../../shared/index.ts';

/** What `--help` prints: the form is kubectl's, the words are ours. */
export function helpText(command: Command, path: string): string {
  const { summary, aliases = [], examples = [], flags = {}, usage = '' } = command;
  const commands = Object.values(command.commands ?? {});
  const { description = `${summary}.`, groups = { 'Available Commands:': commands } } = command;
  const width = Math.max(11, ...commands.map(({ name }) => name.length)) + 3;
  return [
    description,
    '',
    ...(aliases.length === 0 ? [] : ['Aliases:', [command.name, ...aliases].join(', '), '']),
    ...(examples.length === 0
      ? []
      : [
          'Examples:',
          examples.map(([purpose, line]) => `  # ${purpose}\n  ${line.replaceAll('\n', '\n  ')}`).join('\n\n'),
          '',
        ]),
    ...Object.entries(groups).flatMap(([heading, entries]) => {
      const shown = entries.filter(({ hidden }) => hidden !== true);
      const lines = shown.map((entry) => `  ${entry.name.padEnd(width)}${entry.summary}`);
      return lines.length === 0 ? [] : [heading, ...lines, ''];
    }),
    ...flagLines(command.sharesFlags ? {} : flags, 'Options:'),
    'Usage:',
    `  ${path}${usage === '' ? '' : ` ${usage}`} [options]`,
    '',
    ...(commands.length === 0 ? [] : [`Use "${path} <command> --help" for more information about a given command.`]),
    'Use "kubectl options" for a list of global command-line options (applies to all commands).',
    '',
  ].join('\n');
}

/** Flags with their defaults, one under another. */
export function flagLines(flags: Flags, heading: string): readonly string[] {
  const shown = Object.entries(flags).filter(([, flag]) => flag.hidden !== true);
  if (shown.length === 0) return [];
  return [
    heading,
    ...shown
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([name, flag]) => [
        `    ${flag.short === undefined ? '' : `-${flag.short}, `}--${name}=${defaultText(flag)}:`,
        `\t${flag.help}`,
        '',
      ]),
  ];
}

function defaultText({ kind, default: value }: Flag): string {
  if (kind === 'text') return `'${String(value)}'`;
  if (kind === 'list' || kind === 'texts') return '[]';
  if (kind === 'duration') return `${Number(value) / 1000}s`;
  return String(value);
}
