import { concatBytes, decodeText, encodeText } from '../base/index.ts';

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

const block = 512;
const flags = { file: '0', link: '2', folder: '5' } as const;
const types: Readonly<Record<string, TarEntry['type']>> = { '\0': 'file', '0': 'file', '2': 'link', '5': 'folder' };

/** The bytes at the end of an archive. */
export const tarEnd = new Uint8Array(2 * block);

/**
 * The bytes of an entry. Long names and names with other characters than ASCII get an extra record. POSIX: pax, ustar.
 */
export function writeEntry({ name, type, mode, modifiedMs, data, target = '' }: TarEntry): Uint8Array {
  const path = type === 'folder' ? `${name}/` : name;
  const isPlain = (text: string) => text.length <= 100 && /^[\x20-\x7e]*$/.test(text);
  const lines = `${isPlain(path) ? '' : paxLine('path', path)}${isPlain(target) ? '' : paxLine('linkpath', target)}`;
  const seconds = Math.floor(modifiedMs / 1000);
  const header = { path: isPlain(path) ? path : 'long', target: isPlain(target) ? target : 'long', mode, seconds };
  return concatBytes([
    ...(lines === '' ? [] : record('x', { path: 'pax', target: '', mode: 0o644, seconds }, encodeText(lines))),
    ...record(flags[type], header, data),
  ]);
}

interface Header {
  readonly path: string;
  readonly target: string;
  readonly mode: number;
  readonly seconds: number;
}

function record(flag: string, { path, target, mode, seconds }: Header, data: Uint8Array): readonly Uint8Array[] {
  const octal = (value: number, length: number) => `${value.toString(8).padStart(length - 1, '0')}\0`;
  const start = `${path.padEnd(100, '\0')}${octal(mode, 8)}${octal(0, 8)}${octal(0, 8)}${octal(data.length, 12)}${octal(seconds, 12)}`;
  const end = `${flag}${target.padEnd(100, '\0')}ustar\x0000`.padEnd(block - 156, '\0');
  let sum = 8 * 32; // while summing up, the checksum's own field counts as eight spaces
  for (const byte of encodeText(start + end)) sum += byte;
  return [encodeText(`${start}${octal(sum, 7)} ${end}`), data, new Uint8Array(-data.length & (block - 1))];
}

/** A line such as `30 path=…`. The number is the length of the line, including itself. */
function paxLine(key: string, value: string): string {
  const rest = ` ${key}=${value}\n`;
  const { length } = encodeText(rest);
  const digits = String(length + String(length).length).length;
  return `${length + digits}${rest}`;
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
  let needed = block;
  let header: Uint8Array | undefined;
  let longer: { readonly path?: string; readonly linkpath?: string } = {};
  let isOver = false;
  const take = (count: number): Uint8Array => {
    const all = concatBytes(parts);
    parts = [all.subarray(count)];
    length -= count;
    return all.subarray(0, count);
  };
  const text = (bytes: Uint8Array, start: number, size: number) =>
    decodeText(bytes.subarray(start, start + size)).replace(/\0[^]*/, '');

  function* finish(head: Uint8Array, data: Uint8Array): Iterable<TarEntry> {
    const flag = String.fromCharCode(head[156] ?? 0);
    if (flag === 'x')
      longer = Object.fromEntries(
        [...decodeText(data).matchAll(/^\d+ ([^=]+)=(.*)$/gm)].map(([, key, value]) => [key, value]),
      );
    else if (flag === 'L') longer = { ...longer, path: text(data, 0, data.length) };
    else if (flag === 'K') longer = { ...longer, linkpath: text(data, 0, data.length) };
    else {
      const type = types[flag];
      const prefix = text(head, 257, 8) === 'ustar' ? text(head, 345, 155) : '';
      const name = longer.path ?? `${prefix === '' ? '' : `${prefix}/`}${text(head, 0, 100)}`;
      const target = longer.linkpath ?? text(head, 157, 100);
      longer = {};
      if (type === undefined) return;
      const mode = Number.parseInt(text(head, 100, 8), 8);
      yield { name, type, mode, modifiedMs: Number.parseInt(text(head, 136, 12), 8) * 1000, data, target };
    }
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
        const size = Number.parseInt(text(bytes, 124, 12).trim(), 8);
        if (Number.isNaN(size)) throw new Error('archive/tar: invalid tar header');
        header = bytes.slice();
        needed = Math.ceil(size / block) * block;
        if (needed > 0) continue;
      }
      const size = Number.parseInt(text(header, 124, 12).trim(), 8);
      const head = header;
      header = undefined;
      needed = block;
      yield* finish(head, size === 0 ? new Uint8Array() : bytes.subarray(0, size));
    }
  };
}
