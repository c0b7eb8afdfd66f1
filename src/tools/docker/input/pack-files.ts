import { concatBytes, message, MessageError, tarEnd, type TarEntry, writeEntry } from '../../../base/index.ts';
import type { Machine } from '../../shared/index.ts';
import type { PathFilter } from '../../../formats/index.ts';

/** An archive is made in memory. This stops `docker build` in a home folder early. */
const archiveBytesMax = 256 * 1024 * 1024;
const entryHeadBytes = 512;

/** Reads a file or a folder, which gets `name` in the archive. With an empty name, only a folder's contents count. */
export async function readTree(
  { files, platform }: Machine,
  start: string,
  name: string,
  filter?: PathFilter,
): Promise<readonly TarEntry[]> {
  const entries: TarEntry[] = [];
  let bytes = 0;
  const visit = async (path: string, name: string): Promise<void> => {
    const isIgnored = name !== '' && filter?.isIgnored(name) === true;
    if (isIgnored && !filter?.mayKeepInside(name)) return;
    const target = name === '' ? undefined : await files.linkTarget(path);
    const facts = target === undefined ? await files.stat(path) : undefined;
    const size = facts?.isFolder === false ? facts.sizeBytes : 0;
    bytes += entryHeadBytes + size;
    if (bytes > archiveBytesMax)
      throw new MessageError(
        filter
          ? message(
              "{0} has more than {1} MiB, the most that Drydock's docker sends. Is it the right folder? A .dockerignore can leave files out.",
              start,
              archiveBytesMax / 2 ** 20,
            )
          : message(
              "{0} has more than {1} MiB, the most that Drydock's docker sends",
              start,
              archiveBytesMax / 2 ** 20,
            ),
      );
    if (name !== '' && !isIgnored)
      entries.push({
        name,
        ...(target === undefined
          ? { type: facts?.isFolder ? 'folder' : 'file' }
          : { type: 'link', target: target.replaceAll('\\', '/') }),
        mode: platform === 'win32' ? 0o755 : (facts?.mode ?? 0o777), // Windows has no right to execute
        modifiedMs: facts?.modifiedMs ?? 0,
        data: size === 0 ? new Uint8Array() : await files.read(path), // reading a pipe or a socket would wait forever
      });
    if (facts?.isFolder)
      for (const child of await files.list(path))
        await visit(files.join(path, child), name === '' ? child : `${name}/${child}`);
  };
  await visit(start, name);
  return entries;
}

/** The bytes of a tar archive. */
export function packEntries(entries: readonly TarEntry[]): Uint8Array {
  return concatBytes([...entries.map(writeEntry), tarEnd]);
}
