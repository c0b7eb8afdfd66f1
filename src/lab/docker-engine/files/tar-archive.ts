import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { concatBytes, messageOf, serverText } from '../../../base/index.ts';
import { tarPadding } from '../../../formats/index.ts';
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
const blockBytes = 512;
const chunkBytes = 128 * 1024;
const types = { file: 'file', folder: 'directory', link: 'symlink' } as const;

/** Makes a tar archive. */
export async function* writeTar(entries: Iterable<TreeEntry>, pause: Pause): AsyncGenerator<Uint8Array> {
  const archive = pack();
  const write = async () => {
    for (const { path, node } of entries) {
      const item = node ?? createFileNode(undefined);
      if (item.kind === 'device') continue;
      const at = path.lastIndexOf('/') + 1;
      const header = {
        name: node === undefined ? path.slice(0, at) + whiteout + path.slice(at) : path,
        type: types[item.kind],
        mtime: new Date(item.modifiedAtMs),
        uid: item.uid ?? 0,
        gid: item.gid ?? 0,
        ...(item.kind === 'link' ? { linkname: item.target, mode: 0o777 } : { mode: item.mode }),
      };
      const bytes = item.kind === 'file' ? fileBytes(item) : new Uint8Array();
      await new Promise<void>((resolve, reject) =>
        archive.entry(header, bytes, (error) => (error ? reject(error) : resolve())).on('error', reject),
      );
      await pause();
    }
    archive.finalize();
  };
  write().catch((error: Error) => archive.destroy(error));
  let parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of archive)
    for (const slice of slicesOf(chunk as Uint8Array)) {
      parts.push(slice);
      length += slice.length;
      if (length < chunkBytes) continue;
      yield concatBytes(parts);
      [parts, length] = [[], 0];
      await pause();
    }
  yield concatBytes(parts);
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
  /** Gets the files that are written and the folders that are made. */
  readonly copied?: Set<FileSystemNode> | undefined;
}

/** What has arrived of an archive, after decompression. Zeros are counted only as far as one block needs. */
interface ReadSoFar {
  lengthBytes: number;
  zerosAtEnd: number;
}

/** Unpacks a tar archive, also a compressed one, into a folder. Throws DockerError. */
export async function readTar(
  chunks: Chunks,
  files: FileSystem,
  pause: Pause,
  {
    folder = '/',
    isLayer = false,
    keepsKinds = false,
    needsFullBlocks = false,
    needsExactEnd = false,
    copied,
  }: Unpacking = {},
): Promise<void> {
  const put = async (path: string, node: FileSystemNode, bytes?: AsyncIterable<Uint8Array>) => {
    const before = copied && files.find(path, false)?.node;
    const there = keepsKinds ? files.find(path, node.kind === 'folder')?.node : undefined; // a link to a folder is as good as one
    if (there !== undefined && (there.kind === 'folder') !== (node.kind === 'folder'))
      refuse(400, `cannot overwrite ${kindText(there)} "${path}" with ${kindText(node)} "${folder}"`);
    await putNode(files, path, node, pause, bytes);
    const after = copied && files.find(path, false)?.node;
    if (after !== undefined && (after.kind !== 'folder' || after !== before)) copied?.add(after);
  };
  const archive = extract();
  const read: ReadSoFar = { lengthBytes: 0, zerosAtEnd: 0 };
  let entriesEnd = 0;
  // An error of the pipeline also ends the loop below, which reports it.
  pipeline(unzipped(chunks, !needsFullBlocks, pause, read), archive as unknown as NodeJS.WritableStream).catch(
    () => undefined,
  );
  try {
    for await (const entry of archive) {
      const { name, type, size = 0, mode = 0o644, uid = 0, gid = 0, mtime, linkname } = entry.header;
      entriesEnd = entry.offset + blockBytes + (type === 'directory' ? 0 : size);
      const inside = (relative: string) => resolvePath(folder, `.${resolvePath('/', relative)}`);
      const path = inside(name);
      const [parent, base] = [folderName(path), baseName(path)];
      const facts = { mode: mode & 0o7777, uid, gid, modifiedAtMs: mtime?.getTime() || 0 };
      if (isLayer && base.startsWith(whiteout)) {
        files.makeFolders(parent);
        for (const gone of base === opaque ? files.list(parent) : [base.slice(whiteout.length)])
          await removeAll(files, joinPath(parent, gone), pause);
      } else if (type === 'file') {
        if (size > Volume.fileBytesMax) fileTooLarge(name, size);
        const node = { ...createFileNode(undefined), ...facts, lengthBytes: size };
        await put(path, node, entry as AsyncIterable<Uint8Array>);
      } else if (type === 'directory') await put(path, { ...createFolderNode(undefined), ...facts });
      else if (type === 'symlink') await put(path, { kind: 'link', target: linkname ?? '', ...facts });
      else if (type === 'link') await put(path, files.get(inside(linkname ?? ''), false).node);
      entry.resume();
    }
    if (isCutOff(read, entriesEnd)) throw new Error('unexpected EOF');
    if (needsExactEnd && read.lengthBytes !== (Math.ceil(entriesEnd / blockBytes) + 2) * blockBytes)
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
  await readTar(keep(), trialOf(files), pause, { ...how, needsFullBlocks: true, copied: undefined });
  await readTar(kept, files, pause, how);
}

/** tar-stream does not notice if an archive ends in a block that we have filled, or after a long name. */
function isCutOff({ lengthBytes, zerosAtEnd }: ReadSoFar, entriesEnd: number): boolean {
  const hasMoreBlocks = lengthBytes > Math.ceil(entriesEnd / blockBytes) * blockBytes;
  return lengthBytes < entriesEnd || (hasMoreBlocks && zerosAtEnd < blockBytes);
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
    const tail: Uint8Array = chunk.subarray(-blockBytes);
    const last = tail.findLastIndex((byte) => byte !== 0);
    read.zerosAtEnd = last < 0 ? read.zerosAtEnd + tail.length : tail.length - 1 - last;
    read.lengthBytes += chunk.length;
    if (read.lengthBytes > 1.25 * treeBytesMax) tooLarge(); // with room for the headers
    yield chunk;
    await pause();
  }
  // docker does not fill the last block when it adds a Dockerfile from outside the context.
  const padding = tarPadding(read.lengthBytes);
  if (fillsLastBlock && padding.length > 0) yield padding;
}
