/** The options of `set`, which a shell also takes when it starts. */
import { UsageError } from '../lib/command/index.ts';
import type { ShellState } from './shell-state.ts';
import { warnOfFlag } from '../lib/error-messages.ts';

/** Each long name, and its key in ShellState.options. */
const setOptionKeys: ReadonlyMap<string, string> = new Map([
  ['allexport', 'a'],
  ['errexit', 'e'],
  ['errtrace', 'E'],
  ['noclobber', 'C'],
  ['noexec', 'n'],
  ['noglob', 'f'],
  ['nounset', 'u'],
  ['pipefail', 'pipefail'],
  ['verbose', 'v'],
  ['xtrace', 'x'],
  ['monitor', 'm'],
  // These are only remembered.
  ['hashall', 'h'], // the shell keeps no table of commands
  ['posix', 'posix'], // it has no separate POSIX mode
  ['notify', 'b'], // it tells of ended jobs only at a prompt
]);

/** For the help of `set` and of the shells. */
export const setOptionsHelp = `Shell options (+ in place of - switches one off):
  -e  End at the first failure     -u  Refuse variables that are not set
  -x  Show each command            -v  Show each line that is read
  -a  Export all new variables     -f  Do not expand * and ?
  -C  Do not overwrite with >      -n  Only check the syntax
  -E  Keep trap ERR in functions   -m  Allow fg in a script
  -o pipefail  A pipeline fails if any of its commands does`;

/** Options that the lab lacks, and accepts with a warning. */
const unappliedNames = /^(?:emacs|vi|ignoreeof|nolog|privileged|interactive|stdin|debug)$/;
const unappliedBashNames =
  /^(?:braceexpand|functrace|histexpand|history|interactive-comments|keyword|onecmd|physical)$/;

/**
 * Applies the options at the start of `args`, or none if one is wrong. Returns the index of the first other word, and
 * which of `ownLetters` were given. Throws UsageError.
 */
export function applySetFlags(
  shell: ShellState,
  args: readonly string[],
  ownLetters = '',
): { readonly index: number; readonly own: string } {
  const changes = new Map<string, boolean>();
  let [index, own] = [0, ''];
  for (; /^[-+]./.test(args[index] ?? '') && args[index] !== '--'; index++) {
    const [sign, ...letters] = args[index] as string;
    if (letters[0] === '-') throw new UsageError(`illegal option ${args[index]}`);
    for (const letter of letters) {
      const name = letter === 'o' ? (args[++index] ?? '') : undefined;
      const key =
        name === undefined ? [...setOptionKeys.values()].find((known) => known === letter) : setOptionKeys.get(name);
      const isLacking = shell.lacks(name === undefined ? `set -${letter}` : `set -o ${name}`);
      if (key !== undefined && !isLacking) changes.set(key, sign === '-');
      else if (ownLetters.includes(letter)) own += letter;
      else if (unappliedNames.test(name ?? '') || (shell.flavor === 'bash' && unappliedBashNames.test(name ?? '')))
        warnOfFlag(shell.process, `${sign}o ${name}`);
      else throw new UsageError(`illegal option ${sign}${letter}${name === undefined ? '' : ` ${name}`}`);
    }
  }
  for (const [key, isOn] of changes) shell.options[isOn ? 'add' : 'delete'](key);
  return { index, own };
}
