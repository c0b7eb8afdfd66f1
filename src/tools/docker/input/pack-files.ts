import { concatBytes, message, MessageError, tarEnd, type TarEntry, writeEntry } from '../../../base/index.ts';
import type { FileFacts, Files, Machine } from '../../shared/index.ts';
import type { PathFilter } from '../../../formats/index.ts';

/** An archive is made in memory. This stops `docker build` in a home folder early. */
const archiveBytesMax = 256 * 1024 * 1024;
/** The engine takes no more. */
const contextFilesMax = 50_000;
const entryHeadBytes = 512;

/** An entry whose data may still be on disk, at `unread`. */
export interface ListedEntry extends TarEntry {
  readonly unread?: { readonly path: string; readonly facts: FileFacts };
}

/**
 * Lists a file or a folder, which gets `name` in the archive. With an empty name, only a folder's contents count. It
 * reads no file, so that it refuses a huge folder quickly. Only a build context has a filter.
 */
export async function listTree(
  { files, platform }: Pick<Machine, 'files' | 'platform'>,
  start: string,
  name: string,
  filter?: PathFilter,
): Promise<readonly ListedEntry[]> {
  const entries: ListedEntry[] = [];
  let bytes = 0;
  const visit = async (path: string, name: string): Promise<void> => {
    const isIgnored = name !== '' && filter?.isIgnored(name) === true;
    if (isIgnored && !filter?.mayKeepInside(name)) return;
    const target = name === '' ? undefined : await files.linkTarget(path);
    const facts = target === undefined ? await files.stat(path) : undefined;
    const size = facts?.isFolder === false ? facts.sizeBytes : 0;
    if (name !== '' && !isIgnored)
      entries.push({
        name,
        ...(target === undefined
          ? { type: facts?.isFolder ? 'folder' : 'file' }
          : { type: 'link', target: target.replaceAll('\\', '/') }),
        mode: platform === 'win32' ? 0o755 : (facts?.mode ?? 0o777), // Windows has no right to execute
        modifiedMs: facts?.modifiedMs ?? 0,
        data: new Uint8Array(),
        ...(facts && size > 0 && { unread: { path, facts } }), // reading a pipe or a socket would wait forever
      });
    bytes += entryHeadBytes + size;
    if (bytes > archiveBytesMax) throw tooManyBytes(start, filter && entries);
    if (filter && entries.length > contextFilesMax) throw tooManyFiles(start, entries);
    if (facts?.isFolder)
      for (const child of await files.list(path))
        await visit(files.join(path, child), name === '' ? child : `${name}/${child}`);
  };
  await visit(start, name);
  return entries;
}

/** Reads the data of listed entries. */
export async function readEntries(files: Files, listed: readonly ListedEntry[]): Promise<readonly TarEntry[]> {
  const entries: TarEntry[] = [];
  for (const { unread, ...entry } of listed)
    entries.push(unread === undefined ? entry : { ...entry, data: await files.read(unread.path) });
  return entries;
}

/** The bytes of a tar archive. */
export function packEntries(entries: readonly TarEntry[]): Uint8Array {
  return concatBytes([...entries.map(writeEntry), tarEnd]);
}

function tooManyBytes(start: string, context: readonly ListedEntry[] | undefined): MessageError {
  const mebibytes = archiveBytesMax / 2 ** 20;
  if (context === undefined)
    return new MessageError(
      message("{0} has more than {1} MiB, the most that Drydock's docker sends", start, mebibytes),
    );
  return new MessageError(
    message(
      "{0} has more than {1} MiB, the most that Drydock's docker sends. Is it the right folder? If the image does not need {2}, add that line to a file .dockerignore there.",
      start,
      mebibytes,
      largestPart(context, ({ unread }) => unread?.facts.sizeBytes ?? 0),
    ),
  );
}

const tooManyFiles = (start: string, context: readonly ListedEntry[]): MessageError =>
  new MessageError(
    message(
      "{0} has more than {1} files, the most that Drydock's docker sends. Is it the right folder? If the image does not need {2}, add that line to a file .dockerignore there.",
      start,
      contextFilesMax,
      largestPart(context, () => 1),
    ),
  );

/** The largest of the top folders and files. A folder of packages counts by itself, at any depth. */
function largestPart(entries: readonly ListedEntry[], sizeOf: (entry: ListedEntry) => number): string {
  const sizes = new Map<string, number>();
  for (const entry of entries) {
    const [part = ''] = /^(?:.*?\/)??(?:node_modules|\.?venv)(?=\/)|^[^/]*/.exec(entry.name) ?? [];
    sizes.set(part, (sizes.get(part) ?? 0) + sizeOf(entry));
  }
  return [...sizes].sort(([, one], [, other]) => other - one)[0]?.[0] ?? '';
}
