import { encodeText, globBase, serverText } from '../../../base/index.ts';
import { type HereDocument, type Instruction, jsonForm, withVariables, wordsOf } from '../../../formats/index.ts';
import {
  baseName,
  containerUser,
  fileBytes,
  type FileSystem,
  type FileSystemNode,
  joinPath,
  resolvePath,
} from '../../../linux/kernel/index.ts';
import { hasPattern, matchesPattern } from '../../../linux/shell/index.ts';
import { refuse } from '../docker-error.ts';
import { digestOf } from '../files/blobs.ts';
import { changesOf, copyOf, putNode, slicesOf } from '../files/file-tree.ts';
import { readTar } from '../files/tar-archive.ts';
import type { Pause } from '../engine-options.ts';

/** What a COPY or ADD will do. */
export interface Copy {
  readonly digest: string;
  /** The copies share their bytes with the source: only read them. */
  into(files: FileSystem, workingFolder: string): Promise<void>;
}

/** Finds the files that an instruction names. Throws DockerError if one is missing. */
export async function planCopy(
  { name, rest, flags, documents }: Instruction,
  variables: ReadonlyMap<string, string>,
  source: FileSystem,
  pause: Pause,
): Promise<Copy> {
  const expand = (text: string) => wordsOf(text, variables).join(' ');
  const from = documents.length === 0 ? source : withDocuments(source, documents, variables);
  const words = jsonForm(rest)?.map(expand) ?? wordsOf(rest, variables);
  const patterns = words.map((word) => (documents.length === 0 ? word : word.replace(/^<<-?/, '')));
  const target = patterns.pop() ?? '';
  const fail = (words: string) => refuse(400, `${name} failed: ${words}`);
  if (patterns.length === 0)
    refuse(
      400,
      `${name} requires at least two arguments, but only one was provided. Destination could not be determined`,
    );
  const paths = new Set<string>();
  for (const pattern of patterns) {
    if (pattern.includes('://'))
      fail(serverText('the lab is offline. Put the file beside the Dockerfile, and name it there'));
    if (/^\.\.(\/|$)/.test(pattern)) fail(`forbidden path outside the build context: ${pattern} ()`);
    const found = await matching(from, pattern, pause);
    const where = flags.has('from') ? '' : 'file not found in build context or excluded by .dockerignore: ';
    if (found.length === 0 && !hasPattern(pattern))
      fail(`${where}stat ${resolvePath('/', pattern).slice(1)}: file does not exist`);
    for (const path of found) paths.add(path);
  }
  // BuildKit accepts a pattern that matches nothing, such as yarn.lock*, if its folder exists.
  const folders = patterns.map((pattern) => resolvePath('/', globBase(pattern) || '.'));
  const missingFolder = paths.size === 0 ? folders.find((folder) => from.find(folder) === undefined) : undefined;
  if (missingFolder !== undefined) fail(`lstat ${missingFolder}: no such file or directory`);
  const isIntoFolder = /(^|\/)\.?$/.test(target);

  return {
    digest: await digestOfFiles(from, paths, pause),
    async into(files, workingFolder) {
      const place = resolvePath(workingFolder, target);
      const { uid, gid } = containerUser(files.rootVolume.root, expand(flags.get('chown') ?? 'root'), undefined);
      const owner = flags.has('from') && !flags.has('chown') ? {} : { uid, gid };
      const mode = flags.has('chmod')
        ? { mode: Number.parseInt(flags.get('chmod') ?? '', 8) || fail('--chmod needs a number like 755') }
        : {};
      const put = (path: string, node: FileSystemNode) => {
        const bytes = node.kind === 'file' ? fileBytes(node) : undefined;
        return putNode(files, path, { ...node, ...owner, ...mode } as FileSystemNode, pause, bytes);
      };
      let hasWrittenPlace = false;
      for (const path of paths) {
        const { node } = from.get(path);
        const isFolderThere = files.find(place)?.node.kind === 'folder';
        if (name === 'ADD' && node.kind === 'file' && /\.(tar|tgz|tar\.gz)$/.test(path)) {
          await readTar(slicesOf(fileBytes(node)), files, pause, { folder: place });
          continue;
        }
        if (paths.size > 1 && node.kind === 'folder' && files.find(place)?.node.kind === 'file')
          fail(`cannot copy to non-directory: ${place}`);
        if (!isFolderThere && (node.kind === 'folder' || !isIntoFolder)) {
          // BuildKit keeps the last file without a word. The classic builder refuses too.
          if (hasWrittenPlace)
            fail(
              serverText('{0} is not a folder, so only the last of these files would be kept. End it with a /', target),
            );
          await put(place, node);
          hasWrittenPlace = true;
        }
        if (isFolderThere || node.kind === 'folder' || isIntoFolder)
          for (const entry of entriesOf(from, path)) if (entry.node) await put(joinPath(place, entry.path), entry.node);
      }
    },
  };
}

/** Changes if a name, a mode or a byte at these paths changes, but not with their dates. */
export function digestOfFiles(from: FileSystem, paths: Iterable<string>, pause: Pause): Promise<string> {
  const parts = function* () {
    for (const source of paths)
      for (const { path, node } of entriesOf(from, source)) {
        yield path + JSON.stringify(node, ['kind', 'mode', 'target', 'lengthBytes']);
        if (node?.kind === 'file') yield* slicesOf(fileBytes(node));
      }
  };
  return digestOf(parts(), pause);
}

function entriesOf(from: FileSystem, path: string) {
  const { node } = from.get(path);
  return node.kind === 'folder' ? changesOf(node) : [{ path: baseName(path), node }];
}

/** The files with one more for each here-document. */
function withDocuments(
  source: FileSystem,
  documents: readonly HereDocument[],
  variables: ReadonlyMap<string, string>,
): FileSystem {
  const files = copyOf(source.rootVolume.root);
  for (const { name, text, isLiteral } of documents)
    files.writeFile(`/${name}`, encodeText(isLiteral ? text : withVariables(text, variables)));
  return files;
}

/** The paths that a pattern like src/*.js names. */
async function matching(files: FileSystem, pattern: string, pause: Pause): Promise<readonly string[]> {
  let paths = ['/'];
  for (const part of resolvePath('/', pattern).split('/').filter(Boolean)) {
    const next: string[] = [];
    // Links could lead to the same folder again and again.
    const folders = new Set(
      paths.map((path) => files.find(path)).flatMap((found) => (found?.node.kind === 'folder' ? found.path : [])),
    );
    for (const folder of folders)
      for (const name of files.list(folder)) {
        const work = matchesPattern(part, name);
        let step = work.next();
        for (await pause(); step.done !== true; await pause()) step = work.next();
        if (step.value) next.push(joinPath(folder, name));
      }
    paths = next;
  }
  return paths;
}
