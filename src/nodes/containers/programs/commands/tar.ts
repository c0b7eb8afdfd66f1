import {
  createTarParser,
  tarEnd,
  TarError,
  type TarMember,
  tarPadding,
  writeTarHeader,
} from '../../../../formats/index.ts';
import { concatBytes } from '../../../../base/index.ts';
import { FileError, fileBytes } from '../../files/inodes.ts';
import { baseName, folderName, joinPath } from '../../files/path.ts';
import type { Process, Program } from '../../process/process.ts';
import { matchesPattern } from '../../shell/glob-pattern.ts';
import { modeOf } from '../file-operands.ts';
import { chunksOf } from '../input.ts';
import { joinChunks, partsOfBytes, writeInParts } from '../long-bytes.ts';
import { openOutput, writeTo } from '../output.ts';
import { doWork, giveWay } from '../cpu-and-memory.ts';
import { GzipError, compressor, recoded } from '../zlib.ts';

const withoutEffect = /^--(?:no-same-owner|no-same-permissions|warning=no-unknown-keyword|numeric-owner|overwrite)$/;

const complaints: Readonly<Record<TarError['message'], string>> = {
  'archive/tar: invalid tar header': 'This does not look like a tar archive',
  'unexpected EOF': 'Unexpected EOF in archive',
};

/** tar with c, x and t, for ustar, GNU long names and pax paths. This is what kubectl cp and most people need. */
export const tar: Program = async (process) => {
  const parsed = parseArguments(process.args.slice(1));
  if (typeof parsed === 'string') return process.complain(`tar: ${parsed}`);
  if (/[jJ]/.test(parsed.letters)) return process.complain('tar: this lab has gzip (-z) and no other compression');
  if (!/[cxt]/.test(parsed.letters)) return process.complain('tar: need at least one option');
  try {
    return await (parsed.letters.includes('c') ? create : extract)(process, parsed);
  } catch (error) {
    if (error instanceof GzipError) return process.complain('tar: invalid magic');
    if (error instanceof TarError) return process.complain(`tar: ${complaints[error.message]}`, 2);
    if (!(error instanceof FileError)) throw error;
    return process.complain(`tar: ${error.message}`);
  }
};

interface TarArguments {
  readonly letters: string;
  readonly archive: string;
  readonly folder: string | undefined;
  readonly operands: readonly string[];
  readonly excludes: readonly string[];
  readonly stripped: number;
}

function parseArguments(args: readonly string[]): TarArguments | string {
  let letters = '';
  let archive = '-';
  let folder: string | undefined;
  let stripped = 0;
  const operands: string[] = [];
  const excludes: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string;
    const long = /^--(exclude|strip-components|directory|file)(?:=(.*))?$/.exec(arg);
    if (long !== null) {
      const value = long[2] ?? args[++index] ?? '';
      if (long[1] === 'exclude') excludes.push(value);
      else if (long[1] === 'directory') folder = value;
      else if (long[1] === 'file') archive = value;
      else stripped = Number(value);
    } else if (arg === '--') {
      operands.push(...args.slice(index + 1));
      break;
    } else if (arg.startsWith('--')) {
      if (!withoutEffect.test(arg)) return `unrecognized option '${arg}'`;
    } else if ((arg.startsWith('-') && arg !== '-') || index === 0) {
      for (const letter of arg.replace(/^-/, '')) {
        letters += letter;
        if (letter === 'f') archive = args[++index] ?? '';
        else if (letter === 'C') folder = args[++index] ?? '';
        else if (!'cxtvmpzjJOPkhoS'.includes(letter)) return `invalid option -- '${letter}'`;
      }
    } else operands.push(arg);
  }
  return { letters, archive, folder, operands, excludes, stripped };
}

async function create(
  process: Process,
  { letters, archive, folder, operands, excludes }: TarArguments,
): Promise<number> {
  const tells = letters.includes('v');
  const base = folder === undefined ? process.workingFolder : process.path(folder);
  const output = openOutput(process, archive);
  let status = 0;
  let hasToldOfSlash = false;
  const isBusybox = process.system.files.find('/bin/busybox') !== undefined;
  const emit = async (bytes: Uint8Array) => {
    const pause = process.step(bytes.length) ?? giveWay(process);
    if (pause !== undefined) await pause;
    await writeTo(process, output, bytes);
  };
  const zipped = letters.includes('z') ? compressor(process, emit) : undefined;
  const write = zipped === undefined ? emit : zipped.write;
  const add = async (path: string, name: string): Promise<void> => {
    for (const pattern of excludes)
      for (const text of [name, baseName(name)]) if (await doWork(process, matchesPattern(pattern, text))) return;
    const { node } = process.system.files.get(path, false);
    if (node.kind === 'device') return;
    if (tells) await process.write(archive === '-' ? 2 : 1, `${name}\n`);
    const inArchive = name.replace(/^\/+/, '');
    if (inArchive !== name && !hasToldOfSlash) {
      hasToldOfSlash = true;
      await process.write(
        2,
        isBusybox ? "tar: removing leading '/' from member names\n" : "tar: Removing leading `/' from member names\n",
      );
    }
    const shown = node.kind === 'folder' ? (inArchive === '' ? './' : `${inArchive.replace(/\/$/, '')}/`) : inArchive;
    const bytes = node.kind === 'file' ? fileBytes(node) : new Uint8Array(0);
    const header = {
      name: shown,
      flag: { folder: '5', link: '2', file: '0' }[node.kind],
      sizeBytes: bytes.length,
      mode: modeOf(node),
      modifiedMs: node.modifiedAtMs,
      target: node.kind === 'link' ? node.target : '',
    };
    await write(writeTarHeader(header, 'gnu'));
    for (const part of partsOfBytes(bytes)) await write(concatBytes([part, tarPadding(part.length)]));
    if (node.kind === 'folder')
      for (const child of process.system.files.list(path))
        await add(joinPath(path, child), joinPath(name.replace(/\/$/, ''), child));
  };
  for (const operand of operands) {
    try {
      await add(operand.startsWith('/') ? operand : joinPath(base, operand), operand);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      status = await process.complain(
        `tar: ${operand}: ${error.code === 'ENOENT' && !isBusybox ? 'Cannot stat: ' : ''}${error.message}`,
        isBusybox ? 1 : 2,
      );
    }
  }
  await write(tarEnd.slice()); // the receiver may keep and change its bytes
  await zipped?.end();
  output?.release();
  if (status !== 0)
    await process.complain(
      isBusybox
        ? 'tar: error exit delayed from previous errors'
        : 'tar: Exiting with failure status due to previous errors',
    );
  return status;
}

async function extract(process: Process, options: TarArguments): Promise<number> {
  const has = (letter: string) => options.letters.includes(letter);
  const base = options.folder === undefined ? process.workingFolder : process.path(options.folder);
  const { files } = process.system;
  if (files.get(base).node.kind !== 'folder') throw new FileError('ENOTDIR');
  const archive = chunksOf(process, options.archive);
  const source = has('z') ? recoded(process, archive, 'decompress') : archive;
  for await (const { name, flag, target, parts, ...header } of membersOf(source)) {
    const content = await doWork(process, joinChunks(parts));
    const relative = name
      .split('/')
      .filter((part) => part !== '' && part !== '.')
      .slice(options.stripped)
      .join('/');
    if (relative.split('/').includes('..')) {
      await process.complain(`tar: ${name}: Member name contains '..'`);
      continue;
    }
    const isWanted =
      options.operands.length === 0 ||
      options.operands.some((operand) =>
        `${name.replace(/\/$/, '')}/`.startsWith(`${operand.replace(/^\.?\//, '').replace(/\/$/, '')}/`),
      );
    if (!isWanted || relative === '') continue;
    if (has('t') || has('v')) await process.write(has('O') ? 2 : 1, `${name}\n`);
    if (has('t')) continue;
    if (has('O')) {
      await process.write(1, content);
      continue;
    }
    const path = joinPath(base, relative);
    const mode = header.mode & 0o7777;
    if (flag === '5') files.makeFolders(path);
    else {
      files.makeFolders(folderName(path));
      const existing = files.find(path, false);
      if (flag === '2') {
        files.replaceByLink(path, (at) => files.makeLink(target, at));
        continue;
      }
      if (existing !== undefined && existing.node.kind === 'link') files.remove(path);
      await doWork(process, writeInParts(process, path, content, mode));
      files.changeMode(path, mode);
    }
    if (!has('m')) files.setModified(path, header.modifiedMs);
  }
  return 0;
}

/** Reads to the end of the source, because the sender would fail otherwise. Throws TarError. */
async function* membersOf(source: AsyncIterable<Uint8Array>): AsyncGenerator<TarMember> {
  const parser = createTarParser();
  for await (const chunk of source) yield* parser.write(chunk);
  parser.end();
}
