import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import {
  concatBytes,
  messageOf,
  serverText,
  streamTar,
  tarBlockBytes,
  tarEnd,
  tarFlags,
  tarPadding,
  writeTarHeader,
} from '../../../base/index.ts';
import {
  baseName,
  createFileNode,
  createFolderNode,
  fileBytes,
  FileError,
  type FileSystem,
  type FileSystemNode,
  folderName,
  joinPath,
  resolvePath,
  Volume,
} from '../../../linux/kernel/index.ts';
import { DockerError, refuse } from '../docker-error.ts';
import type { Pause } from '../engine-options.ts';
import { type Chunks, putNode, removeAll, slicesOf, type TreeEntry, treeBytesMax, trialOf } from './file-tree.ts';

/** In a layer, a file with this beginning stands for a deleted one. OCI: image-spec, layer. */
const whiteout = '.wh.';
const opaque = '.wh..wh..opq';
const chunkBytes = 128 * 1024;

/** Makes a tar archive. */
export async function* writeTar(entries: Iterable<TreeEntry>, pause: Pause): AsyncGenerator<Uint8Array> {
  let parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of blocksOf(entries, pause))
    for (const slice of slicesOf(chunk)) {
      parts.push(slice);
      length += slice.length;
      if (length < chunkBytes) continue;
      yield concatBytes(parts);
      [parts, length] = [[], 0];
      await pause();
    }
  yield concatBytes(parts);
}

async function* blocksOf(entries: Iterable<TreeEntry>, pause: Pause): AsyncGenerator<Uint8Array> {
  for (const { path, node } of entries) {
    const item = node ?? createFileNode(undefined);
    if (item.kind === 'device') continue;
    const at = path.lastIndexOf('/') + 1;
    const bytes = item.kind === 'file' ? fileBytes(item) : new Uint8Array();
    const header = {
      name: node === undefined ? path.slice(0, at) + whiteout + path.slice(at) : path,
      flag: tarFlags[item.kind],
      sizeBytes: bytes.length,
      mode: item.kind === 'link' ? 0o777 : item.mode & 0o7777,
      modifiedMs: item.modifiedAtMs,
      target: item.kind === 'link' ? item.target : '',
      owner: { uid: item.uid ?? 0, gid: item.gid ?? 0 },
    };
    yield* [writeTarHeader(header, 'layer'), bytes, tarPadding(bytes.length)];
    await pause();
  }
  yield tarEnd;
}

interface Unpacking {
  readonly folder?: string;
  /** A layer can delete files too. */
  readonly isLayer?: boolean;
  /** Refuses to replace a folder by something else, and something else by a folder. */
  readonly keepsKinds?: boolean;
  /** Refuses an archive whose last block is not full. */
  readonly needsFullBlocks?: boolean;
  /** Refuses an archive that does not end as writeTar ends it: with exactly two empty blocks after the last entry. */
  readonly needsExactEnd?: boolean;
}

/** What has arrived of an archive, after decompression. */
interface ReadSoFar {
  lengthBytes: number;
}

/** Unpacks a tar archive, also a compressed one, into a folder. Throws DockerError. */
export async function readTar(
  chunks: Chunks,
  files: FileSystem,
  pause: Pause,
  { folder = '/', isLayer = false, keepsKinds = false, needsFullBlocks = false, needsExactEnd = false }: Unpacking = {},
): Promise<void> {
  const put = async (path: string, node: FileSystemNode, bytes?: AsyncIterable<Uint8Array>) => {
    const there = keepsKinds ? files.find(path, node.kind === 'folder')?.node : undefined; // a link to a folder is as good as one
    if (there !== undefined && (there.kind === 'folder') !== (node.kind === 'folder'))
      refuse(400, `cannot overwrite ${kindText(there)} "${path}" with ${kindText(node)} "${folder}"`);
    await putNode(files, path, node, pause, bytes);
  };
  const read: ReadSoFar = { lengthBytes: 0 };
  let entriesEnd = 0;
  try {
    for await (const entry of streamTar(unzipped(chunks, !needsFullBlocks, pause, read))) {
      const { name, flag, sizeBytes: size, mode, owner, modifiedMs, target } = entry;
      entriesEnd = entry.dataOffset + size;
      const inside = (relative: string) => resolvePath(folder, `.${resolvePath('/', relative)}`);
      const path = inside(name);
      const [parent, base] = [folderName(path), baseName(path)];
      const facts = { mode: mode & 0o7777, uid: owner?.uid ?? 0, gid: owner?.gid ?? 0, modifiedAtMs: modifiedMs || 0 };
      if (isLayer && base.startsWith(whiteout)) {
        files.makeFolders(parent);
        for (const gone of base === opaque ? files.list(parent) : [base.slice(whiteout.length)])
          await removeAll(files, joinPath(parent, gone), pause);
      } else if (flag === tarFlags.file) {
        if (size > Volume.fileBytesMax) fileTooLarge(name, size);
        const node = { ...createFileNode(undefined), ...facts, lengthBytes: size };
        await put(path, node, entry.content);
      } else if (flag === tarFlags.folder) await put(path, { ...createFolderNode(undefined), ...facts });
      else if (flag === tarFlags.link) await put(path, { kind: 'link', target, ...facts });
      else if (flag === tarFlags.hardLink) await put(path, files.get(inside(target), false).node);
    }
    if (read.lengthBytes < entriesEnd) throw new Error('unexpected EOF'); // in the block that we have filled
    if (needsExactEnd && read.lengthBytes !== (Math.ceil(entriesEnd / tarBlockBytes) + 2) * tarBlockBytes)
      throw new Error('its end is zeroed or cut off');
  } catch (error) {
    if (error instanceof FileError && error.code === 'ENOSPC') tooLarge();
    throw error instanceof DockerError ? error : new DockerError(400, `can't unpack the archive: ${messageOf(error)}`);
  }
}

/** Like readTar, but tries the whole archive first. So one that is cut off or refused changes nothing. */
export async function readWholeTar(chunks: Chunks, files: FileSystem, pause: Pause, how: Unpacking): Promise<void> {
  const kept: Uint8Array[] = [];
  const keep = async function* () {
    for await (const chunk of chunks) {
      kept.push(chunk);
      await pause(); // checks the memory
      yield chunk;
    }
  };
  await readTar(keep(), trialOf(files), pause, { ...how, needsFullBlocks: true });
  await readTar(kept, files, pause, how);
}

const kindText = ({ kind }: FileSystemNode) => (kind === 'folder' ? 'directory' : 'non-directory');

const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

const fileTooLarge = (name: string, sizeBytes: number) =>
  refuse(
    413,
    serverText(
      '{0} has {1} MiB, but the lab takes at most {2} MiB in one file. For a build, list it in .dockerignore',
      JSON.stringify(name),
      Math.ceil(sizeBytes / 2 ** 20),
      Volume.fileBytesMax / 2 ** 20,
    ),
  );

const tooLarge = () =>
  refuse(
    413,
    serverText(
      'the lab takes at most {0} MiB and 50,000 files at once. For a build, list large folders such as node_modules and .git in .dockerignore',
      treeBytesMax / 2 ** 20,
    ),
  );

async function* unzipped(
  chunks: Chunks,
  fillsLastBlock: boolean,
  pause: Pause,
  read: ReadSoFar,
): AsyncGenerator<Uint8Array> {
  const rest = Readable.from(chunks)[Symbol.asyncIterator]();
  const first = await rest.next();
  if (first.done === true) return;
  const all = async function* () {
    yield first.value as Uint8Array;
    yield* rest;
  };
  const gunzip = isGzip(first.value) ? createGunzip() : undefined;
  if (gunzip !== undefined) pipeline(all, gunzip).catch(() => undefined); // the loop gets the error
  for await (const chunk of gunzip ?? all()) {
    read.lengthBytes += chunk.length;
    if (read.lengthBytes > 1.25 * treeBytesMax) tooLarge(); // with room for the headers
    yield chunk;
    await pause();
  }
  // docker does not fill the last block when it adds a Dockerfile from outside the context.
  const padding = tarPadding(read.lengthBytes);
  if (fillsLastBlock && padding.length > 0) yield padding;
}
