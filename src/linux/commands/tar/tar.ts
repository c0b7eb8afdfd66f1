import { TarError } from '../../../formats/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import type { Program } from '../../kernel/process/process.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { unsupported, UsageError } from '../../lib/command/index.ts';
import { parseOptions } from '../../lib/parse-options.ts';
import { GzipError } from '../../lib/zlib.ts';
import { createArchive } from './create.ts';
import { readArchive } from './read.ts';
import { TarRun } from './run.ts';

const longNames = {
  create: 'c',
  extract: 'x',
  list: 't',
  file: 'f',
  directory: 'C',
  verbose: 'v',
  gzip: 'z',
  'to-stdout': 'O',
  dereference: 'h',
  touch: 'm',
  'absolute-names': 'P',
  'preserve-permissions': 'p',
  'no-same-permissions': '',
  'keep-old-files': 'k',
  'skip-old-files': '',
  overwrite: '',
  exclude: ':',
  'strip-components': ':',
  'numeric-owner': '',
  'no-same-owner': '',
  warning: ':',
};
const noEffect = {
  'o no-same-owner': 'extracted files always belong to the user, and old programs can read each archive',
  S: 'holes are stored as zeros, which changes only the size of the archive',
};

const complaints: Readonly<Record<TarError['message'], string>> = {
  'archive/tar: invalid tar header': 'This does not look like a tar archive',
  'unexpected EOF': 'Unexpected EOF in archive',
};

/** tar with c, x and t, for ustar, GNU long names and pax paths. This is what kubectl cp and most people need. */
export const tar: Program = async (process) => {
  const options = parseOptions(withDashes(process.args.slice(1)), 'cxtf:C:vmpzjJOPkhoS', longNames, noEffect);
  if (options.has('j', 'J')) throw new UsageError('this lab has gzip (-z) and no other compression');
  const kinds = (given: readonly { readonly name: string }[]): number => new Set(given.map(({ name }) => name)).size;
  if (kinds(options.inOrder('c', 'x', 't')) !== 1)
    throw new UsageError("You must specify exactly one of the '-ctx' options");
  if (kinds(options.inOrder('k', 'skip-old-files', 'overwrite')) > 1)
    throw new UsageError("'--keep-old-files', '--skip-old-files' and '--overwrite' exclude each other");
  if (options.values('f').length > 1) throw unsupported('more than one archive');
  // Unknown keywords never cause a warning.
  for (const warning of options.values('warning'))
    if (warning !== 'no-unknown-keyword') throw unsupported(`--warning=${warning}`);
  const run = new TarRun(process, options);
  const isBusybox = hasBusybox(process);
  const fail = (message: string): Promise<number> => process.complain(`tar: ${message}`, isBusybox ? 1 : 2);
  try {
    await (options.has('c') ? createArchive : readArchive)(run);
  } catch (error) {
    if (error instanceof GzipError) return fail(isBusybox ? 'invalid magic' : `${run.archive}: ${error.message}`);
    if (error instanceof TarError) return process.complain(`tar: ${complaints[error.message]}`, 2);
    if (!(error instanceof FileError)) throw error;
    return fail(`${run.archive}: ${error.message}`);
  }
  if (!run.hasFailed) return 0;
  return fail(
    isBusybox ? 'error exit delayed from previous errors' : 'Exiting with failure status due to previous errors',
  );
};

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
