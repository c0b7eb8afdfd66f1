import { concatBytes } from '../base/index.ts';
import {
  isTarExtension,
  readTarHeader,
  readTarLongNames,
  tarBlockBytes,
  type TarHeader,
  type TarLongNames,
  tarPadding,
  writeTarHeader,
} from './tar-header.ts';

/** A file, a folder or a link in an archive. */
export interface TarEntry {
  /** The path with slashes, on Windows too. */
  readonly name: string;
  readonly type: 'file' | 'folder' | 'link';
  readonly mode: number;
  readonly modifiedMs: number;
  readonly data: Uint8Array;
  /** The target of a link. */
  readonly target?: string;
  readonly owner?: TarHeader['owner'];
}

/** An entry of any type, with its long names. Its data is in parts, so that the caller can pause while it joins them. */
export interface TarMember extends TarHeader {
  readonly parts: readonly Uint8Array[];
}

/** The data is no archive, or it is cut off. The message is Go's. */
export class TarError extends Error {
  declare readonly message: 'archive/tar: invalid tar header' | 'unexpected EOF';
}

const flags = { file: '0', link: '2', folder: '5' } as const;
const types: Readonly<Record<string, TarEntry['type']>> = { '0': 'file', '2': 'link', '5': 'folder' };

/**
 * The bytes of an entry. Long names and names with other characters than ASCII get an extra record. POSIX: pax, ustar.
 */
export function writeEntry({ name, type, mode, modifiedMs, data, target = '', owner }: TarEntry): Uint8Array {
  const path = type === 'folder' ? `${name}/` : name;
  const header = { name: path, flag: flags[type], sizeBytes: data.length, mode, modifiedMs, target, owner };
  return concatBytes([writeTarHeader(header, 'pax'), data, tarPadding(data.length)]);
}

/**
 * Reads an archive that arrives in pieces. Calls onEntry for each entry in turn. The caller must call `end` after the
 * last piece. Both methods fail with TarError.
 */
export function createTarReader(onEntry: (entry: TarEntry) => Promise<void>) {
  const parser = createTarParser();
  return {
    async write(chunk: Uint8Array): Promise<void> {
      for (const entry of entriesOf(parser.write(chunk))) await onEntry(entry);
    },
    end: parser.end,
  };
}

/** The entries of a whole archive. Throws TarError. */
export function readTarEntries(archive: Uint8Array): readonly TarEntry[] {
  const parser = createTarParser();
  const entries = [...entriesOf(parser.write(archive))];
  parser.end();
  return entries;
}

/** Splits an archive that arrives in pieces into its members. Both methods throw TarError. */
export function createTarParser() {
  let parts: Uint8Array[] = [];
  let missingBytes = tarBlockBytes;
  let header: TarHeader | undefined;
  let longNames: TarLongNames | undefined;
  let isOver = false;

  /** Takes the parts of a whole header, or of the whole data after a header. */
  function* complete(taken: readonly Uint8Array[]): Iterable<TarMember> {
    if (header === undefined) {
      const block = concatBytes(taken);
      isOver = block.every((byte) => byte === 0);
      if (isOver) return;
      header = readTarHeader(block);
      if (header === undefined) throw new TarError('archive/tar: invalid tar header');
      missingBytes = Math.ceil(header.sizeBytes / tarBlockBytes) * tarBlockBytes;
      if (missingBytes > 0) return;
    }
    const member = { ...header, ...longNames, parts: firstBytes(taken, header.sizeBytes) };
    header = undefined;
    missingBytes = tarBlockBytes;
    if (isTarExtension(member)) longNames = { ...longNames, ...readTarLongNames(member, concatBytes(member.parts)) };
    else {
      longNames = undefined;
      yield member;
    }
  }

  return {
    /** Takes the next piece, and yields the members that it completes. They share its bytes. */
    *write(chunk: Uint8Array): Iterable<TarMember> {
      for (let offset = 0; !isOver && offset < chunk.length; ) {
        const part = chunk.subarray(offset, offset + missingBytes);
        parts.push(part);
        offset += part.length;
        missingBytes -= part.length;
        if (missingBytes > 0) return;
        const taken = parts;
        parts = [];
        yield* complete(taken);
      }
    },
    /** Throws if the archive ends inside a member. As in Go and GNU tar, the zeros at the end may be missing. */
    end(): void {
      if (!isOver && (parts.length > 0 || header !== undefined || longNames !== undefined))
        throw new TarError('unexpected EOF');
    },
  };
}

function* entriesOf(members: Iterable<TarMember>): Iterable<TarEntry> {
  for (const { name, flag, mode, modifiedMs, target, parts } of members) {
    const type = types[flag];
    if (type !== undefined) yield { name, type, mode, modifiedMs, data: concatBytes(parts), target };
  }
}

function firstBytes(parts: readonly Uint8Array[], count: number): readonly Uint8Array[] {
  let left = count;
  return parts.map((part) => {
    const kept = part.subarray(0, left);
    left -= kept.length;
    return kept;
  });
}
