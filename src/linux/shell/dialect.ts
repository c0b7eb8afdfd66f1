/** What bash has, and dash or busybox's ash lack. */
import type { Process } from '../kernel/process/process.ts';
import { distributionOf } from '../lib/distribution.ts';
import type { ShellFlavor } from './errors.ts';

/** The features for some flags of builtins, such as `read -a`. */
const flagsOf = (letters: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(letters).flatMap(([name, own]) => [...own].map((letter) => `${name} -${letter}`));

const onlyInBash = [
  ...'<<< |& ;& ;;& (( += arrays declare typeset pushd popd dirs shopt complete mapfile readarray builtin disown'.split(
    ' ',
  ),
  ...['case conversion', 'indirection', 'attributes of local', 'test -v'],
  ...flagsOf({ alias: 'p', export: 'aAf', hash: 'dlt', jobs: 'nrs', read: 'aeN', readonly: 'aAf' }),
  ...flagsOf({ set: 'h', trap: 'p', unset: 'n', wait: 'f' }),
];
const missing: Readonly<Record<ShellFlavor, ReadonlySet<string>>> = {
  bash: new Set(),
  ash: new Set(onlyInBash),
  dash: new Set([
    ...onlyInBash,
    ..."&> &>> <( $' [[ == function source let history substrings replacement".split(' '),
    ...flagsOf({ export: 'n', printf: 'v', read: 'stndu', wait: 'n' }),
    ...['set -o errtrace', 'set -o hashall', 'set -o pipefail', 'set -o posix'],
    ...['long options', 'options of type', 'extended arithmetic'],
    ...['read without a name', 'SIG in names of signals', '. FILE without ./'],
  ]),
};

/** Implements Lacks. The feature `CRLF` is to read a carriage return as a blank, which no real shell does. */
export function shellLacks(process: Process, flavor: ShellFlavor, feature: string): boolean {
  const { encoding, syntax } = process.system.spec.profile;
  if (feature === 'CRLF') return encoding === 'linux';
  if (syntax === 'permissive' || process.system.spec.isLenient || !missing[flavor].has(feature)) return false;
  if (process.system.host.originalImage?.hasBashAsSh(process)) return false;
  if (feature !== 'set -o pipefail') return true;
  const { id, release } = distributionOf(process);
  return release < (id === 'ubuntu' ? 2410 : 1300);
}
