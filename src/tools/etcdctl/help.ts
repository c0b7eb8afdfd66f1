import { formatDuration } from '../../formats/index.ts';
import { commandsBelow, type Flags, type FoundCommand, lackingCommands, type Tool } from '../shared/index.ts';

/** The help of a command, of a group, or of the tool itself. The form is etcdctl's, the words are ours. */
export function helpLines(root: Tool, found: FoundCommand): readonly string[] {
  const { name, command } = found;
  const members = commandsBelow(found).filter((member) => member.command.run);
  const { summary, usage, flags = {} } = command.run ? command : { summary: root.summary, usage: '<command>' };
  return [
    ...section('NAME', [`${name || root.name} - ${summary}`]),
    ...section('USAGE', [[root.name, name, usage, '[flags]'].filter(Boolean).join(' ')]),
    ...section('COMMANDS', columns(members.map((member) => [member.name, member.command.summary]))),
    ...section(`ONLY IN THE REAL ${root.name.toUpperCase()}`, name === '' ? [lackingCommands(root).join(', ')] : []),
    ...section('OPTIONS', flagLines(flags)),
    ...section('GLOBAL OPTIONS', flagLines(root.flags ?? {})),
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
