import { baseName, type Program, unlessFileError } from '../../../linux/kernel/index.ts';
import { defineCommand, flag, printLines, UsageError } from '../../../linux/lib/index.ts';

/** /bin and /sbin have the same files as /usr/bin. */
const folders = ['/usr/bin', '/usr/local/bin', '/usr/local/sbin'];

/** Finds programs in the standard folders, whatever PATH says. */
export const whereis: Program = defineCommand({
  summary: 'Show where a program is',
  usage: 'NAME...',
  helpFlags: '-h',
  flags: { binaries: flag.noEffect('-b', 'the node has no manuals or sources') },
  async run(process, _, names) {
    if (names.length === 0) throw new UsageError('not enough arguments');
    const exists = (path: string) => unlessFileError(() => process.system.files.find(path)) !== undefined;
    const lineOf = (name: string) =>
      [`${name}:`, ...folders.map((folder) => `${folder}/${name}`).filter(exists)].join(' ');
    await printLines(
      process,
      names.map((name) => lineOf(baseName(name))),
    );
    return 0;
  },
});
