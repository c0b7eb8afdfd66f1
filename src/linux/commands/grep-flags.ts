import { baseName } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { matchesPattern } from '../shell/glob-pattern.ts';
import type { Work } from '../lib/cpu-and-memory.ts';
import { hasBusybox, programName } from '../lib/error-messages.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, parseOptions } from '../lib/parse-options.ts';

const longNames = {
  'ignore-case': 'i',
  'invert-match': 'v',
  count: 'c',
  quiet: 'q',
  silent: 'q',
  'line-number': 'n',
  'only-matching': 'o',
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'perl-regexp': 'P',
  recursive: 'r',
  'max-count': 'm',
  regexp: 'e',
  file: 'f',
  'word-regexp': 'w',
  'line-regexp': 'x',
  'with-filename': 'H',
  'no-filename': 'h',
  'files-with-matches': 'l',
  'files-without-match': 'L',
  'no-messages': 's',
  text: 'a',
  'after-context': 'A',
  'before-context': 'B',
  context: 'C',
  include: ':',
  exclude: ':',
  'exclude-dir': ':',
  'line-buffered': '',
  color: '::',
  colour: '::',
};

/** Reads grep's command line. `-3` means `-C 3`. Throws UsageError. */
export function grepOptions({ args }: Process): Options {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const isContext = (arg: string, index: number) =>
    index < end && /^-\d+$/.test(arg) && !/^-\w*[efmABC]$/.test(args[index - 1] ?? '');
  const words = args.map((arg, index) => (isContext(arg, index) ? `-C${arg.slice(1)}` : arg));
  return parseOptions(words.slice(1), 'EFGPaIivnclLqhHowxsrRe:f:m:A:B:C:', longNames, {
    'line-buffered': 'output is written before more input is awaited',
  });
}

/** The letter of the patterns' syntax. Throws UsageError. */
export function matcherOf(process: Process, options: Options): 'E' | 'F' | 'G' | 'P' {
  const given = new Set(options.inOrder('E', 'F', 'G', 'P').map(({ name }) => name));
  if (hasBusybox(process) && given.has('P')) throw new UsageError('unrecognized option: P');
  if (!hasBusybox(process) && given.size > 1) throw new UsageError('conflicting matchers specified');
  if (given.has('F') || programName(process) === 'fgrep') return 'F';
  return options.last('E', 'G', 'P') ?? (programName(process) === 'egrep' ? 'E' : 'G');
}

/** True if --include, --exclude or --exclude-dir leave out a file or folder. */
export function* isExcluded(options: Options, path: string, isFolder: boolean): Work<boolean> {
  function* matches(patterns: readonly string[]): Work<boolean> {
    for (const pattern of patterns) if (yield* matchesPattern(pattern, baseName(path))) return true;
    return false;
  }
  if (isFolder) return yield* matches(options.values('exclude-dir'));
  return (
    (yield* matches(options.values('exclude'))) ||
    (options.has('include') && !(yield* matches(options.values('include'))))
  );
}
