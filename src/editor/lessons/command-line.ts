// What a typed line tells about its end. The subcommand decides, because kubectl may have an alias.

/** Commands that run until the learner ends them. */
const endless: readonly RegExp[] = [
  /^watch /,
  /^\S+ (?:-\S+ (?:[^\s-]\S* )?)*(?:port-forward|proxy|attach) /,
  / (?:get|events) (?:\S+ )*?(?:-A?wA?(?:[lno]\S*)?|--watch(?:-only)?)(?:=true)? /,
  / logs (?:\S+ )*?(?:-p?fp?|--follow)(?:=true)? /,
  // A prompt, such as `exec -it web -- sh`. A program with arguments, such as `ls /data`, usually ends by itself.
  / (?:exec|run|debug) (?:(?!-- )\S+ )*?(?:-i?ti?|--tty)(?:=true)? (?:(?!-- )\S+ )*(?:-- \S+ |-- \S*sh (?:(?:-[il]+|--login) )+)?$/,
];

/** True if the line's exit code may be that of a kubectl command, such as `kubectl get`. */
export function endsWithCommand(line: string, command: string): boolean {
  return lastWordsOf(line).includes(command.split(' ')[1] ?? command);
}

/** True if the line's last command does not end by itself, such as `kubectl get pods -w`. */
export function isEndless(line: string): boolean {
  const command = `${lastWordsOf(line).join(' ')} `;
  return endless.some((pattern) => pattern.test(command));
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
