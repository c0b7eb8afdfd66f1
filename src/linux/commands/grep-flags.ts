import { baseName } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { matchesPattern } from '../shell/glob-pattern.ts';
import type { Work } from '../lib/cpu-and-memory.ts';
import { hasBusybox, programName } from '../lib/error-messages.ts';
import { flag, type Flag, type FlagUse, UsageError } from '../lib/command/index.ts';

/** A syntax of patterns. */
export type Matcher = 'extended' | 'fixed' | 'basic' | 'perl';

/** True if a file or folder is left out. */
export type Exclusion = (path: string, isFolder: boolean) => Work<boolean>;

/** Replaces `-3` by `-C3`, except in BusyBox. */
export function shortContext(args: readonly string[], process: Process): readonly string[] {
  if (hasBusybox(process)) return args;
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const isContext = (arg: string, index: number) =>
    index < end && /^-\d+$/.test(arg) && !/^-\w*[efmABC]$/.test(args[index - 1] ?? '');
  return args.map((arg, index) => (isContext(arg, index) ? `-C${arg.slice(1)}` : arg));
}

/** The flags that choose the syntax of patterns. */
export const matcherFlags: Flag<readonly FlagUse<Matcher>[]> = flag.inOrder({
  basic: flag.boolean('-G', 'Use basic regular expressions (default of grep)'),
  extended: flag.boolean('-E --extended-regexp', 'Use extended ones, with + ? | ( ), as egrep does'),
  perl: flag.boolean('-P --perl-regexp', 'Use those of Perl'),
  fixed: flag.boolean('-F --fixed-strings', 'Search for plain text, as fgrep does'),
});

/** The syntax of the patterns. Throws UsageError. */
export function matcherOf(process: Process, matchers: readonly FlagUse<Matcher>[]): Matcher {
  const given = new Set(matchers.map(({ name }) => name));
  if (!hasBusybox(process) && given.size > 1) throw new UsageError('conflicting matchers specified');
  if (given.has('fixed') || programName(process) === 'fgrep') return 'fixed';
  return matchers.at(-1)?.name ?? (programName(process) === 'egrep' ? 'extended' : 'basic');
}

/** The flags that leave out files and folders by name. */
export const exclusionFlags: Flag<Exclusion> = flag.group(
  {
    included: flag.texts('--include GLOB', 'Read only files with such a name'),
    excluded: flag.texts('--exclude GLOB', 'Leave out files with such a name'),
    excludedFolders: flag.texts('--exclude-dir GLOB', 'Leave out directories with such a name'),
  },
  ({ included, excluded, excludedFolders }) =>
    function* (path, isFolder) {
      if (isFolder) return yield* nameMatches(path, excludedFolders);
      return (yield* nameMatches(path, excluded)) || (included.length > 0 && !(yield* nameMatches(path, included)));
    },
);

function* nameMatches(path: string, patterns: readonly string[]): Work<boolean> {
  for (const pattern of patterns) if (yield* matchesPattern(pattern, baseName(path))) return true;
  return false;
}
