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
}

const flags = { file: '0', link: '2', folder: '5' } as const;
const types: Readonly<Record<string, TarEntry['type']>> = { '0': 'file', '2': 'link', '5': 'folder' };

/**
 * The bytes of an entry. Long names and names with other characters than ASCII get an extra record. POSIX: pax, ustar.
 */
export function writeEntry({ name, type, mode, modifiedMs, data, target = '' }: TarEntry): Uint8Array {
  const path = type === 'folder' ? `${name}/` : name;
  const header = { name: path, flag: flags[type], sizeBytes: data.length, mode, modifiedMs, target };
  return concatBytes([writeTarHeader(header, 'pax'), data, tarPadding(data.length)]);
}

/** Reads an archive that arrives in pieces. Calls onEntry for each entry in turn. Rejects if the data is no archive. */
export function createTarReader(onEntry: (entry: TarEntry) => Promise<void>) {
  const parse = createTarParser();
  return {
    async write(chunk: Uint8Array): Promise<void> {
      for (const entry of parse(chunk)) await onEntry(entry);
    },
  };
}

/** Returns a function that takes the next piece of an archive and yields the entries that it completes. */
export function createTarParser(): (chunk: Uint8Array) => Iterable<TarEntry> {
  let parts: Uint8Array[] = [];
  let length = 0;
  let needed = tarBlockBytes;
  let header: TarHeader | undefined;
  let longNames: TarLongNames = {};
  let isOver = false;
  const take = (count: number): Uint8Array => {
    const all = concatBytes(parts);
    parts = [all.subarray(count)];
    length -= count;
    return all.subarray(0, count);
  };

  function* finish(head: TarHeader, data: Uint8Array): Iterable<TarEntry> {
    if (isTarExtension(head)) {
      longNames = { ...longNames, ...readTarLongNames(head, data) };
      return;
    }
    const { name, flag, mode, modifiedMs, target } = { ...head, ...longNames };
    longNames = {};
    const type = types[flag];
    if (type !== undefined) yield { name, type, mode, modifiedMs, data, target };
  }

  return function* (chunk) {
    parts.push(chunk);
    length += chunk.length;
    while (!isOver && length >= needed) {
      const bytes = take(needed);
      if (header === undefined) {
        if (bytes.every((byte) => byte === 0)) {
          isOver = true;
          return;
        }
        header = readTarHeader(bytes);
        if (header === undefined) throw new Error('archive/tar: invalid tar header');
        needed = Math.ceil(header.sizeBytes / tarBlockBytes) * tarBlockBytes;
        if (needed > 0) continue;
      }
      const head = header;
      header = undefined;
      needed = tarBlockBytes;
      yield* finish(head, head.sizeBytes === 0 ? new Uint8Array() : bytes.subarray(0, head.sizeBytes));
    }
  };
}
