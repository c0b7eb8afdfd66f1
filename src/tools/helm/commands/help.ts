import { formatDuration, TabWriter } from '../../../formats/index.ts';
import { ownValue } from '../../../base/index.ts';
import type { Flags } from '../../shared/index.ts';
import { globalFlags } from './command.ts';
import { allCommands, lackingCommands } from './command-list.ts';

const introduction = `Drydock's built-in helm. It installs charts into the lab, and stores releases as the real Helm does.

  helm create mine            start a chart
  helm template mine ./mine   see what it would apply
  helm install mine ./mine    install it`;

/** The help of a command, of a group, or of helm itself (''). The form is Helm's, the words are ours. */
export function helpText(name: string): string {
  const command = ownValue(allCommands, name);
  const members = Object.entries(allCommands).filter(([other]) => name === '' || other.startsWith(`${name} `));
  const usage = ['helm', name, command?.usage ?? '[command]', '[flags]'].filter(Boolean).join(' ');
  return [
    name === '' ? introduction : command?.summary.replace(/^./, (letter) => letter.toUpperCase()),
    section('Usage', [usage]),
    section(
      'Available Commands',
      members.map(([other, { summary }]) => `${other}\t${summary}`),
    ),
    section('Only in the real helm', name === '' ? [lackingCommands.join(', ')] : []),
    section('Flags', flagLines(command?.flags ?? {})),
    section('Global Flags', flagLines(globalFlags)),
  ]
    .filter(Boolean)
    .join('\n\n');
}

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
