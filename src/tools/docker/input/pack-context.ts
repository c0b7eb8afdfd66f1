import { decodeText, encodeText, messageOf, type TarEntry } from '../../../base/index.ts';
import type { Machine } from '../../shared/index.ts';
import { decodeTextFile, lineComments, readDockerignore, refuseDamagedText } from '../../../formats/index.ts';
import type { Docker } from '../docker-command.ts';
import { type ListedEntry, listTree, packEntries, readEntries } from './pack-files.ts';

/** What a build sends: a tar archive, and the path of the Dockerfile in it. */
export interface PackedContext {
  readonly archive: Uint8Array;
  readonly dockerfile: string;
  /** Its real path. Absent for the standard input. */
  readonly folder?: string;
}

/** The same before its files are read. */
export interface ListedContext extends Omit<PackedContext, 'archive'> {
  readonly entries: readonly ListedEntry[];
}

type ContextHost = Pick<Docker, 'userFiles' | 'warn' | 'prefersContainerfile'> & { readonly machine: Machine };

/** The name in the archive for a Dockerfile from elsewhere. */
const addedName = '.dockerfile.added';

/** Packs a folder for a build. `-` as folder or as file is the standard input; an empty file is the usual one. */
export async function packContext(docker: ContextHost, folder: string, file: string): Promise<PackedContext> {
  const { machine, userFiles } = docker;
  const { files, input } = machine;
  if (folder === '-') {
    const data = await input.readAll();
    const isArchive = data[0] === 0x1f || decodeText(data.subarray(257, 262)) === 'ustar';
    return {
      archive: isArchive ? data : packEntries([fileEntry('Dockerfile', userFiles.remember(data, 'the Dockerfile'))]),
      dockerfile: file || 'Dockerfile',
    };
  }
  const { entries, ...names } = await listContext(docker, folder, file);
  return { ...names, archive: packEntries(await readEntries(files, entries)) };
}

/** Lists what a build of a folder sends. */
export async function listContext(
  { machine, userFiles, warn, prefersContainerfile }: ContextHost,
  folder: string,
  file: string,
): Promise<ListedContext> {
  const { files, input } = machine;
  if (/^(https?:\/\/|git@|git:\/\/)/.test(folder))
    throw unprepared(machine.errors.t('the lab has no internet; download the files and name their folder'));
  if ((await files.stat(folder))?.isFolder !== true) throw unprepared(`path "${folder}" not found`);
  const root = await files.realPath(folder);
  const preferred = async (name: string) =>
    prefersContainerfile && (await files.stat(files.join(root, name))) ? files.join(root, name) : '';
  const path = file === '-' ? file : await findDockerfile(machine, root, file || (await preferred('Containerfile')));
  const content = path === '-' ? await input.readAll() : await files.read(path);
  userFiles.remember(content, path === '-' ? 'the Dockerfile' : path);
  // Docker builds such a line, and takes it for a shell's command. Only the container fails.
  for (const [list] of decodeTextFile(content).matchAll(/^[ \t]*(?:CMD|ENTRYPOINT)[ \t]*\[.*/gim))
    if (/[[,] ?[\u2018-\u201f]/.test(list))
      await warn(
        machine.errors.t('WARNING: this list has curly quotes. Type a plain " in their place: {0}', list.trim()),
      );
  const ignoreFile = await preferred('.containerignore');
  if (ignoreFile !== '') {
    const patterns = readPatterns(await files.read(ignoreFile), '.containerignore');
    return { ...(await listWithAddedDockerfile(machine, root, content, `${patterns}\n.dockerignore`)), folder: root };
  }
  const rules = await files.read(files.join(root, '.dockerignore')).catch(() => undefined);
  const ignored = rules && readPatterns(rules, '.dockerignore');
  const inside = files.join(root, '/');
  if (path.startsWith(inside)) {
    const dockerfile = path.slice(inside.length).replaceAll('\\', '/');
    // The engine needs these two. It leaves them out itself if they are ignored.
    const filter = readDockerignore(`${ignored ?? ''}\n!.dockerignore\n!${dockerfile}`);
    return { entries: await listTree(machine, root, '', filter), dockerfile, folder: root };
  }
  return { ...(await listWithAddedDockerfile(machine, root, content, ignored)), folder: root };
}

/** Sends the Dockerfile under another name, with a .dockerignore that hides it from COPY. */
async function listWithAddedDockerfile(
  machine: Machine,
  root: string,
  content: Uint8Array,
  ignored: string | undefined,
): Promise<ListedContext> {
  const entries = [
    ...(await listTree(machine, root, '', readDockerignore(`${ignored ?? ''}\n.dockerignore`))),
    fileEntry(addedName, content),
    fileEntry('.dockerignore', encodeText(`${ignored ?? '.dockerignore'}\n${addedName}\n`)),
  ];
  return { entries, dockerfile: addedName };
}

/** The path as the disk spells it. So `DockerFile` is found on Windows and macOS, and not on Linux. */
async function findDockerfile({ files }: Machine, root: string, file: string): Promise<string> {
  const usual = files.join(root, 'Dockerfile');
  const small = files.join(root, 'dockerfile');
  try {
    return await files.realPath(file || (!(await files.stat(usual)) && (await files.stat(small)) ? small : usual));
  } catch (error) {
    throw unprepared(`unable to evaluate symlinks in Dockerfile path: ${messageOf(error)}`);
  }
}

const unprepared = (reason: string) => new Error(`unable to prepare context: ${reason}`);
const fileEntry = (name: string, data: Uint8Array): TarEntry => ({
  name,
  type: 'file',
  mode: 0o600,
  modifiedMs: 0,
  data,
});

const readPatterns = (bytes: Uint8Array, file: string): string =>
  refuseDamagedText(decodeTextFile(bytes), { file, comments: lineComments });
