import { formatDuration } from '../../formats/index.ts';
import { ownValue } from '../../base/index.ts';
import type { Flags } from '../shared/index.ts';
import { allCommands, lackingCommands } from './command-list.ts';
import { globalFlags } from './global-flags.ts';

/** The help of a command, of a group, or of etcdctl itself (''). The form is etcdctl's, the words are ours. */
export function helpLines(name: string): readonly string[] {
  const command = ownValue(allCommands, name);
  const members = Object.entries(allCommands).filter(([other]) => name === '' || other.startsWith(`${name} `));
  const summary = command?.summary ?? "Drydock's built-in client for etcd. Without --endpoints, it asks the lab's etcd";
  const usage = command === undefined ? '<command>' : command.usage;
  return [
    ...section('NAME', [`${name || 'etcdctl'} - ${summary}`]),
    ...section('USAGE', [['etcdctl', name, usage, '[flags]'].filter(Boolean).join(' ')]),
    ...section('COMMANDS', columns(members.map(([other, { summary: text }]) => [other, text]))),
    ...section('ONLY IN THE REAL ETCDCTL', name === '' ? [lackingCommands.join(', ')] : []),
    ...section('OPTIONS', flagLines(command?.flags ?? {})),
    ...section('GLOBAL OPTIONS', flagLines(globalFlags)),
  ];
}

const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : [`${title}:`, ...lines.map((line) => `  ${line}`), ''];

function flagLines(flags: Flags): readonly string[] {
  const shown = Object.entries(flags).filter(([, { hidden }]) => hidden !== true);
  return columns(
    shown.map(([name, { short, kind, default: value, help }]) => {
      const text = kind === 'duration' ? formatDuration(Number(value)) : JSON.stringify(value);
      return [`${short ? `-${short}, ` : '    '}--${name}${kind === 'boolean' ? '' : `=${text}`}`, help];
    }),
  );
}

function columns(rows: readonly (readonly [string, string])[]): readonly string[] {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `${left.padEnd(width)}  ${right}`);
}
