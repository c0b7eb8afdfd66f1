// Decides how a typed line ends. The subcommand decides, because kubectl may have an alias.
import { readTypedLine, type TypedCommand } from '../../formats/index.ts';

/** A prompt, such as that of `exec -it web -- sh`. A program with arguments, such as `ls /data`, usually ends by itself. */
const prompt = /^(?:\S*|\S*sh(?: -[il]+| --login)+)$/;

/** Such as `-it`. */
const stdinFlag = /^(?:-t?it?|--stdin|--interactive)(?:=|$)/;
/** Editors, pagers and remote shells. */
const keyboardPrograms: readonly string[] = [
  'vi',
  'vim',
  'nano',
  'less',
  'more',
  'man',
  'top',
  'ssh',
  'psql',
  'redis-cli',
];
/** They open a prompt if they get no arguments. */
const interpreters: readonly string[] = ['sh', 'bash', 'node', 'python', 'python3'];

/** True if the line's exit code may be that of a kubectl command, such as `kubectl get`. */
export function endsWithCommand(line: string, command: string): boolean {
  return lastCommandsOf(line).some(({ words }) => words.includes(command.split(' ')[1] ?? command));
}

/** True if one of the line's last commands does not end by itself, such as `kubectl get pods -w`. */
export function isEndless(line: string): boolean {
  return lastCommandsOf(line).some(runsUntilStopped);
}

/** True if a line of kubectl or docker connects the keyboard to a program in a container. */
export function isInteractive(line: string): boolean {
  const commands = readTypedLine(line);
  const takesKeys = ({ words }: TypedCommand): boolean =>
    hasFlagAfter(ownWords(words), ['exec', 'run', 'attach', 'debug'], stdinFlag);
  return ['kubectl', 'docker'].includes(commands[0]?.words[0] ?? '') && commands.some(takesKeys);
}

/** True if a line starts a program in which the learner goes on typing, such as an editor or a container's shell. */
export function readsKeys(line: string): boolean {
  const takesKeys = ({ words }: TypedCommand): boolean =>
    keyboardPrograms.includes(words[0] ?? '') ||
    (words.length === 1 && interpreters.includes(words[0] ?? '')) ||
    hasSubcommand(words, ['edit', 'ssh']) ||
    hasFlagAfter(ownWords(words), ['exec', 'run', 'attach', 'debug', 'start'], stdinFlag);
  return readTypedLine(line).some(takesKeys);
}

function runsUntilStopped({ words, redirections }: TypedCommand): boolean {
  const own = ownWords(words);
  const hasTerminal = hasFlagAfter(own, ['exec', 'run', 'debug'], /^(?:-i?ti?|--tty)(?:=true)?$/);
  return (
    words[0] === 'watch' ||
    hasSubcommand(words, ['port-forward', 'proxy', 'attach']) ||
    hasFlagAfter(words, ['get', 'events'], /^(?:-A?wA?(?:[lno].*)?|--watch(?:-only)?)(?:=true)?$/) ||
    hasFlagAfter(words, ['logs'], /^(?:-p?fp?|--follow)(?:=true)?$/) ||
    (hasTerminal && prompt.test([...words.slice(own.length + 1), ...redirections].join(' ')))
  );
}

/** Only flags and their values may stand between the program and its subcommand. */
function hasSubcommand([, ...args]: readonly string[], names: readonly string[]): boolean {
  const isOfFlag = (at: number): boolean => [args[at], args[at - 1]].some((word) => word?.startsWith('-'));
  return names.includes(args.find((word, at) => names.includes(word) || !isOfFlag(at)) ?? '');
}

function hasFlagAfter(words: readonly string[], subcommands: readonly string[], flag: RegExp): boolean {
  const at = words.findIndex((word) => subcommands.includes(word));
  return at > 0 && words.slice(at + 1).some((word) => flag.test(word));
}

/** The words before `--`. Those after it are for the program in the container. */
export const ownWords = (words: readonly string[]): readonly string[] =>
  words.includes('--') ? words.slice(0, words.indexOf('--')) : words;

/** The commands whose exit code the shell may report: the last one, and those that `&&` joins to it. */
function lastCommandsOf(line: string): readonly TypedCommand[] {
  const commands = readTypedLine(line);
  return commands.slice(commands.slice(0, -1).findLastIndex(({ operator }) => operator !== '&&') + 1);
}
