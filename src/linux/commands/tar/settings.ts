import { serverText } from '../../../base/index.ts';
import { parseCount } from '../../lib/units.ts';
import { flag, type Flag, type FlagUse, unsupported, UsageError } from '../../lib/command/index.ts';

/** What tar's flags ask for. */
export interface TarSettings {
  readonly mode: 'create' | 'extract' | 'list';
  readonly archive: string;
  /** 0 lists no members, 1 their names, and more also their attributes. */
  readonly detail: number;
  readonly isZipped: boolean;
  readonly toStdout: boolean;
  readonly followsLinks: boolean;
  readonly touches: boolean;
  readonly keepsAbsoluteNames: boolean;
  readonly hasNumericOwners: boolean;
  readonly permissions: 'stored' | 'masked' | undefined;
  readonly oldFiles: 'keep' | 'skip' | 'overwrite' | undefined;
  readonly excluded: readonly string[];
  readonly strippedCount: number;
}

const kinds = (uses: readonly FlagUse<string>[]): number => new Set(uses.map(({ name }) => name)).size;

/** All flags but -C, whose place among the operands matters. */
export const settingFlags: Flag<TarSettings> = flag.group(
  {
    modes: flag.inOrder({
      create: flag.boolean('-c --create', 'Pack files into an archive'),
      extract: flag.boolean('-x --extract', 'Unpack an archive'),
      list: flag.boolean('-t --list', 'Show what an archive holds'),
    }),
    archives: flag.texts('-f --file ARCHIVE', 'Use this file, not standard input or output'),
    verbosity: flag.count('-v --verbose', 'Name each file; with -t, show its details'),
    isZipped: flag.boolean('-z --gzip', 'The archive is compressed with gzip'),
    hasOtherCompression: flag.boolean('-j -J', 'Refused: this lab has no bzip2 or xz'),
    excluded: flag.texts('--exclude GLOB', 'Leave out such names'),
    stripped: flag.text('--strip-components N', 'Unpack without the first N parts of each path'),
    toStdout: flag.boolean('-O --to-stdout', 'With -x, print the files'),
    followsLinks: flag.boolean('-h --dereference', 'Follow symbolic links'),
    touches: flag.boolean('-m --touch', 'Give unpacked files the present time'),
    keepsAbsoluteNames: flag.boolean('-P --absolute-names', 'Allow names that begin with / or contain ..'),
    hasNumericOwners: flag.boolean('--numeric-owner', 'Store and show the IDs of owners, not their names'),
    permissions: flag.lastOf({
      stored: flag.boolean('-p --preserve-permissions', 'Unpack without the umask (default for root)'),
      masked: flag.boolean('--no-same-permissions', 'Unpack with the umask'),
    }),
    oldFiles: flag.inOrder({
      keep: flag.boolean('-k --keep-old-files', 'Keep a file that exists, and report an error'),
      skip: flag.boolean('--skip-old-files', 'Keep it without an error'),
      overwrite: flag.boolean('--overwrite', 'Write into it, in place of making a new file'),
    }),
    warnings: flag.texts('--warning KEYWORD', 'Only no-unknown-keyword is accepted'),
    owners: flag.noEffect(
      '-o, --no-same-owner',
      'extracted files always belong to the user, and old programs can read each archive',
    ),
    sparse: flag.noEffect('-S', 'holes are stored as zeros, which changes only the size of the archive'),
  },
  ({
    modes,
    archives,
    verbosity,
    isZipped,
    hasOtherCompression,
    excluded,
    stripped,
    toStdout,
    followsLinks,
    touches,
    keepsAbsoluteNames,
    hasNumericOwners,
    permissions,
    oldFiles,
    warnings,
  }) => {
    if (hasOtherCompression) throw new UsageError(serverText('this lab has gzip (-z) and no other compression'));
    const mode = modes[0]?.name;
    if (mode === undefined || kinds(modes) > 1)
      throw new UsageError("You must specify exactly one of the '-ctx' options");
    if (kinds(oldFiles) > 1)
      throw new UsageError("'--keep-old-files', '--skip-old-files' and '--overwrite' exclude each other");
    if (archives.length > 1) throw unsupported('more than one archive');
    // Unknown keywords never cause a warning.
    for (const warning of warnings) if (warning !== 'no-unknown-keyword') throw unsupported(`--warning=${warning}`);
    return {
      mode,
      archive: archives[0] ?? '-',
      detail: verbosity + (mode === 'list' ? modes.length : 0),
      isZipped,
      toStdout,
      followsLinks,
      touches,
      keepsAbsoluteNames,
      hasNumericOwners,
      permissions,
      oldFiles: oldFiles[0]?.name,
      excluded,
      strippedCount: parseCount(stripped ?? '0', 0),
    };
  },
);
