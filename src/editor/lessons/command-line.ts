// What a typed line tells about its end. The subcommand decides, because kubectl may have an alias.

/** A prompt, such as that of `exec -it web -- sh`. A program with arguments, such as `ls /data`, usually ends by itself. */
const prompt = /^(?:\S*|\S*sh(?: -[il]+| --login)+)$/;

/** True if the line's exit code may be that of a kubectl command, such as `kubectl get`. */
export function endsWithCommand(line: string, command: string): boolean {
  return lastWordsOf(line).includes(command.split(' ')[1] ?? command);
}

/** True if the line's last command does not end by itself, such as `kubectl get pods -w`. */
export function isEndless(line: string): boolean {
  const words = lastWordsOf(line);
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const hasTerminal = hasFlagAfter(words.slice(0, end), ['exec', 'run', 'debug'], /^(?:-i?ti?|--tty)(?:=true)?$/);
  return (
    words[0] === 'watch' ||
    hasSubcommand(words, ['port-forward', 'proxy', 'attach']) ||
    hasFlagAfter(words, ['get', 'events'], /^(?:-A?wA?(?:[lno].*)?|--watch(?:-only)?)(?:=true)?$/) ||
    hasFlagAfter(words, ['logs'], /^(?:-p?fp?|--follow)(?:=true)?$/) ||
    (hasTerminal && prompt.test(words.slice(end + 1).join(' ')))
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

/** In a pipeline or a list, the shell reports only the last command's exit code. Quoted strings become `_`. */
function lastWordsOf(line: string): readonly string[] {
  const [unquoted = ''] = line
    .replaceAll('\\\n', ' ')
    .replaceAll(/"[^"]*"|'[^']*'/g, '_')
    .split('<<');
  const last = unquoted.split(/[|;\n]/).findLast((part) => part.trim() !== '') ?? '';
  return last.trim().split(/\s+/);
}
