import { TarError } from '../../../base/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { defineCommand, flag, UsageError } from '../../lib/command/index.ts';
import { GzipError } from '../../lib/zlib.ts';
import { createArchive } from './create.ts';
import { readArchive } from './read.ts';
import { TarRun } from './run.ts';
import { settingFlags } from './settings.ts';

const complaints: Readonly<Record<TarError['message'], string>> = {
  'archive/tar: invalid tar header': 'This does not look like a tar archive',
  'unexpected EOF': 'Unexpected EOF in archive',
};

/** tar with c, x and t, for ustar, GNU long names and pax paths. This is what kubectl cp and most people need. */
export const tar = defineCommand({
  summary: 'Pack, unpack or list an archive',
  usage: '[FILE]...',
  usageExitCode: { gnu: 2, busybox: 1 },
  rewrite: withDashes,
  flags: {
    settings: settingFlags,
    places: flag.inOrder({
      folder: flag.text('-C --directory DIRECTORY', 'Work in DIRECTORY'),
      operand: flag.operands,
    }),
  },
  async run(process, { settings, places }) {
    const run = new TarRun(process, settings, places);
    const isBusybox = hasBusybox(process);
    const fail = (message: string): Promise<number> => process.complain(`tar: ${message}`, isBusybox ? 1 : 2);
    try {
      await (settings.mode === 'create' ? createArchive : readArchive)(run);
    } catch (error) {
      if (error instanceof GzipError) return fail(isBusybox ? 'invalid magic' : `${run.archive}: ${error.message}`);
      if (error instanceof TarError) return process.complain(`tar: ${complaints[error.message]}`, 2);
      if (!(error instanceof FileError)) throw error;
      return fail(`${run.archive}: ${error.message}`);
    }
    if (!run.hasFailed) return run.hasMissedFile ? 1 : 0;
    return fail(
      isBusybox ? 'error exit delayed from previous errors' : 'Exiting with failure status due to previous errors',
    );
  },
});

/** Turns the old style `cfz FILE` into `-c -f FILE -z`. */
function withDashes(args: readonly string[]): readonly string[] {
  const [first = '-', ...rest] = args;
  if (first.startsWith('-')) return args;
  const dashed = [...first].flatMap((letter) => {
    if (!'fC'.includes(letter)) return [`-${letter}`];
    if (rest.length === 0) throw new UsageError(`Old option '${letter}' requires an argument.`);
    return [`-${letter}`, rest.shift() as string];
  });
  return dashed.concat(rest);
}
