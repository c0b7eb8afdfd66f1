import { decodeText, serverText } from '../../../base/index.ts';
import { FileError, type Process } from '../../../linux/kernel/index.ts';
import { modeOf, sizeOf } from '../../../linux/lib/index.ts';

/** A longer file is ignored. One line for each server is far less. */
const passwordFileBytesMax = 64 * 1024;

/** The text of `~/.pgpass` or PGPASSFILE. Empty if it can't be used. libpq: passwordFromFile. */
export async function readPasswordFile(process: Process): Promise<string> {
  const path = process.variable('PGPASSFILE') || `${process.variable('HOME') ?? ''}/.pgpass`;
  const ignore = async (why: string) => {
    await process.complain(`WARNING: password file "${path}" ${why}`);
    return '';
  };
  try {
    const { files } = process.system;
    const { node } = files.get(process.path(path));
    if (node.kind !== 'file') return await ignore('is not a plain file');
    if ((modeOf(node) & 0o077) !== 0)
      return await ignore('has group or world access; permissions should be u=rw (0600) or less');
    if (sizeOf(node) > passwordFileBytesMax)
      return await ignore(serverText('is too long: the lab reads at most {0} KiB', passwordFileBytesMax / 1024));
    return decodeText(files.readFile(process.path(path)));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return '';
  }
}

/** The password of the first line that fits `wanted`: host, port, database and user. */
export function passwordIn(text: string, wanted: readonly string[]): string | undefined {
  const plain = (field = '') => field.replace(/\\(.)/g, '$1');
  for (const line of text.split(/\r?\n/)) {
    const fields = [...`${line}:`.matchAll(/((?:\\.|[^\\:])*):/gy)].map(([, field]) => field);
    if (fields.length > 4 && wanted.every((value, index) => fields[index] === '*' || plain(fields[index]) === value))
      return plain(fields[4]);
  }
  return undefined;
}
