import { concatBytes } from '../bytes.ts';
import { type TarHeader, tarPadding, writeTarHeader } from './header.ts';
import { type TarEvent, TarScanner } from './scanner.ts';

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

/** A member whose data is still to come. What the caller has not read before it asks for the next one is skipped. */
interface StreamedMember extends TarHeader {
  readonly dataOffset: number;
  readonly content: AsyncIterable<Uint8Array>;
}

/** The type flags of headers. */
export const tarFlags = { file: '0', hardLink: '1', link: '2', folder: '5', namedPipe: '6' } as const;
const types: Readonly<Record<string, TarEntry['type']>> = { '0': 'file', '2': 'link', '5': 'folder' };

/**
 * The bytes of an entry. Long names and names with other characters than ASCII get an extra record. POSIX: pax, ustar.
 */
export function writeEntry({ name, type, mode, modifiedMs, data, target = '', owner }: TarEntry): Uint8Array {
  const path = type === 'folder' ? `${name}/` : name;
  const header = { name: path, flag: tarFlags[type], sizeBytes: data.length, mode, modifiedMs, target, owner };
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
  const scanner = new TarScanner();
  const parts: Uint8Array[] = [];
  return {
    /** Takes the next piece, and yields the members that it completes. They share its bytes. */
    *write(chunk: Uint8Array): Iterable<TarMember> {
      for (const event of scanner.write(chunk)) {
        if (event.kind === 'data') parts.push(event.bytes);
        if (event.kind === 'end') yield { ...event.header, parts: parts.splice(0) };
      }
    },
    end: (): void => scanner.end(),
  };
}

/** Yields each member before its data has arrived, also those that follow empty blocks. Throws TarError. */
export async function* streamTar(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<StreamedMember> {
  const events = scanAll(chunks);
  async function* readContent(): AsyncGenerator<Uint8Array> {
    for (let next = await events.next(); next.value?.kind === 'data'; next = await events.next())
      yield next.value.bytes;
  }
  for await (const event of events)
    if (event.kind === 'start') yield { ...event.header, dataOffset: event.dataOffset, content: readContent() };
}

async function* scanAll(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<TarEvent, undefined> {
  const scanner = new TarScanner({ ignoresZeros: true });
  for await (const chunk of chunks) yield* scanner.write(chunk);
  scanner.end();
}

function* entriesOf(members: Iterable<TarMember>): Iterable<TarEntry> {
  for (const { name, flag, mode, modifiedMs, target, parts } of members) {
    const type = types[flag];
    if (type !== undefined) yield { name, type, mode, modifiedMs, data: concatBytes(parts), target };
  }
}
