import { formatDuration, TabWriter } from '../../../formats/index.ts';
import { commandsBelow, type Flags, type FoundCommand, lackingCommands } from '../../shared/index.ts';
import { globalFlags } from './command.ts';
import { root } from './command-list.ts';

const introduction = `${root.summary}

  helm create mine            start a chart
  helm template mine ./mine   see what it would apply
  helm install mine ./mine    install it`;

/** The help of a command, of a group, or of helm itself. The form is Helm's, the words are ours. */
export function helpText(found: FoundCommand): string {
  const command = found.command.run && found.command;
  const below = commandsBelow(found);
  const members = below.flatMap(({ name, command: { run, summary } }) => (run ? `${name}\t${summary}` : []));
  const lacking = [found, ...below].flatMap((group) =>
    lackingCommands(group.command).map((word) => `${group.name} ${word}`.trimStart()),
  );
  return [
    found.command === root ? introduction : command?.summary.replace(/^./, (letter) => letter.toUpperCase()),
    section('Usage', [usageLine(found)]),
    section('Available Commands', members),
    section('Only in the real helm', found.command === root ? [lacking.sort().join(', ')] : []),
    section('Flags', flagLines(command?.flags ?? {})),
    section('Global Flags', flagLines(globalFlags)),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** How a command is typed. */
export const usageLine = ({ path, command }: FoundCommand): string =>
  [path, command.run ? command.usage : '[command]', '[flags]'].filter(Boolean).join(' ');

function section(title: string, lines: readonly string[]): string {
  const writer = new TabWriter({ minWidth: 0, padding: 3 });
  writer.write(lines.map((line) => `  ${line}`).join('\n'));
  return lines.length === 0 ? '' : `${title}:\n${writer.flush()}`;
}

function flagLines(flags: Flags): readonly string[] {
  return Object.entries(flags)
    .filter(([, { hidden, deprecated }]) => !hidden && !deprecated)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { short, kind, bare, default: value, help }]) => {
      const usual = kind === 'duration' ? formatDuration(Number(value)) : value ? String(value) : '';
      return `${short ? `-${short}, ` : '    '}--${name}${bare ? '' : ' VALUE'}\t${help}${usual && ` (default ${usual})`}`;
    });
}
