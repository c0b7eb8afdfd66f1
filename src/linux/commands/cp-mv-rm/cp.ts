import { folderName } from '../../kernel/files/path.ts';
import { defineCommand, flag, UsageError } from '../../lib/command/index.ts';
import { Destinations } from '../../lib/destinations.ts';
import { isSameEntry } from '../../lib/same-file.ts';
import { Copier } from './copier.ts';

const archive = flag.boolean('-a --archive', 'The same as -dpr');
const keepLinks = flag.boolean('-d', 'Keep symbolic and hard links');

export const cp = defineCommand({
  summary: 'Copy files and directories',
  usage: 'SOURCE... TARGET',
  flags: {
    isRecursive: flag.anyOf(flag.boolean('-r -R --recursive', 'Copy directories with their contents'), archive),
    preserves: flag.anyOf(flag.boolean('-p', 'Keep modes, owners and times'), archive),
    keepsHardLinks: flag.anyOf(keepLinks, archive),
    follows: flag.lastOf({
      all: flag.boolean('-L', 'Follow all symbolic links'),
      operands: flag.boolean('-H', 'Follow only the links on the command line'),
      none: flag.anyOf(flag.boolean('-P', 'Follow no symbolic links'), keepLinks, archive),
    }),
    overwrites: flag.lastOf({
      ask: flag.boolean('-i --interactive', 'Ask before overwriting'),
      never: flag.boolean('-n --no-clobber', 'Never overwrite'),
    }),
    onlyIfNewer: flag.boolean('-u', 'Overwrite only older files'),
    update: flag.text('--update [WHICH]', 'Which files to overwrite: older (the default), all or none'),
    forces: flag.boolean('-f --force', "Replace a file that can't be opened"),
    isVerbose: flag.boolean('-v --verbose', 'Name each file'),
    isExact: flag.boolean('-T', 'Copy to TARGET itself, never into it'),
  },
  async run(
    process,
    { isRecursive, preserves, keepsHardLinks, follows, overwrites, onlyIfNewer, update, forces, isVerbose, isExact },
    operands,
  ) {
    if (update && !['all', 'none', 'older'].includes(update))
      throw new UsageError(`invalid argument '${update}' for '--update'`);
    const destinations = new Destinations(process, operands, isExact ? 'none' : 'folder-or-link');
    const copier = new Copier(process, {
      isRecursive,
      follows: follows ?? (isRecursive ? 'none' : 'all'),
      preserves,
      keepsHardLinks,
      overwrites: update === 'none' ? 'never' : (overwrites ?? 'always'),
      onlyIfNewer: update === undefined ? onlyIfNewer : update !== 'all',
      forces,
      isVerbose,
      destinations,
    });
    process.system.host.originalImage?.provideFiles(process, destinations.sources);
    let status = 0;
    for (const source of destinations.sources) {
      const earlier = destinations.earlierSource(source);
      // For GNU's cp, a link to a folder is another parent than the folder itself.
      if (
        earlier !== undefined &&
        isSameEntry(process, earlier, source) &&
        isSameEntry(process, folderName(earlier), folderName(source))
      )
        await process.complain(`cp: warning: source file '${source}' specified more than once`);
      else if (!(await copier.copy(source, destinations.pathFor(source)))) status = 1;
    }
    return status;
  },
});
