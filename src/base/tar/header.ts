import { concatBytes } from '../bytes.ts';
import { decodeEscaped, encodeEscaped } from '../escaped-bytes.ts';

/** The header of an entry of a tar archive. */
export interface TarHeader {
  readonly name: string;
  /** The type flag: `0` file, `2` symbolic link, `5` folder, and others. */
  readonly flag: string;
  readonly sizeBytes: number;
  readonly mode: number;
  readonly modifiedMs: number;
  /** The target of a link, or an empty string. */
  readonly target: string;
  /** Default: root. The names may be empty. */
  readonly owner?:
    | { readonly uid: number; readonly gid: number; readonly user?: string; readonly group?: string }
    | undefined;
}

/**
 * How long names and numbers are stored. Go's archive/tar writes pax; GNU tar and BusyBox write gnu. Docker's engine
 * writes layer, the form of pax that npm's tar-stream has. Its bytes must not change: the ids of images depend on them.
 */
export type TarFormat = 'pax' | 'gnu' | 'layer';

/** Headers and data fill whole blocks of this size. */
export const tarBlockBytes = 512;

/** The bytes at the end of an archive. */
export const tarEnd = new Uint8Array(2 * tarBlockBytes);

/** The offset and the length of each field in a header block. POSIX: ustar. */
const fields = {
  name: [0, 100],
  mode: [100, 8],
  uid: [108, 8],
  gid: [116, 8],
  size: [124, 12],
  modified: [136, 12],
  checksum: [148, 8],
  flag: [156, 1],
  target: [157, 100],
  magic: [257, 8],
  user: [265, 32],
  group: [297, 32],
  deviceMajor: [329, 8],
  deviceMinor: [337, 8],
  prefix: [345, 155],
} as const;

type Field = keyof typeof fields;

const nameBytesMax = fields.name[1];

/** Reads a header block. Returns undefined if a number or the checksum is wrong. */
export function readTarHeader(block: Uint8Array): TarHeader | undefined {
  const text = (field: Field): string => readText(block, field);
  const number = (field: Field, ifEmpty = '0'): number =>
    readBase256(block, field) ?? Number.parseInt(text(field).trim() || ifEmpty, 8);
  const flag = text('flag') || '0';
  const sizeBytes = flag === '5' ? 0 : number('size'); // a folder has no data, whatever its size
  if (!(sizeBytes >= 0) || number('checksum') !== checksumOf(block)) return undefined;
  const prefix = text('magic') === 'ustar' ? text('prefix') : ''; // GNU's magic ends with spaces, and it has no prefix
  return {
    name: prefix === '' ? text('name') : `${prefix}/${text('name')}`,
    flag,
    sizeBytes,
    mode: number('mode', '644'),
    modifiedMs: number('modified') * 1000,
    target: text('target'),
    owner: { uid: number('uid'), gid: number('gid'), user: text('user'), group: text('group') },
  };
}

/** True for a record of GNU or pax that describes other entries, and is not an entry itself. */
export function isTarExtension({ flag }: TarHeader): boolean {
  return 'LKxg'.includes(flag);
}

/** Reads what an extension record gives to the next entry, in place of the values in its header. */
export function readTarExtension({ flag }: TarHeader, data: Uint8Array): Partial<TarHeader> {
  if (flag === 'L') return { name: untilNul(data) };
  if (flag === 'K') return { target: untilNul(data) };
  const values: { name?: string; target?: string; sizeBytes?: number } = {};
  for (let rest = data; flag === 'x' && rest.length > 0;) {
    const space = rest.indexOf(0x20);
    const length = Number(decodeEscaped(rest.subarray(0, space)));
    if (space < 0 || !(length > space)) break;
    const [, key, value = ''] = /^\d+ (\w+)=(.+)\n$/s.exec(decodeEscaped(rest.subarray(0, length))) ?? [];
    if (key === 'path') values.name = value;
    if (key === 'linkpath') values.target = value;
    if (key === 'size' && /^\d+$/.test(value)) values.sizeBytes = Number(value);
    rest = rest.subarray(length);
  }
  return values;
}

/** The blocks before the data of an entry: extension records if its names need them, then its header. */
export function writeTarHeader(header: TarHeader, format: TarFormat): Uint8Array {
  return concatBytes({ pax: paxBlocks, gnu: gnuBlocks, layer: layerBlocks }[format](header));
}

/** The zeros that fill the last block of data of this length. */
export function tarPadding(lengthBytes: number): Uint8Array {
  return new Uint8Array(-lengthBytes & (tarBlockBytes - 1));
}

function paxBlocks(header: TarHeader): readonly Uint8Array[] {
  const { name, target, modifiedMs } = header;
  const fits = (text: string): boolean => text.length <= nameBytesMax && /^[\x20-\x7e]*$/.test(text);
  const lines = (fits(name) ? '' : paxLine('path', name)) + (fits(target) ? '' : paxLine('linkpath', target));
  return [
    ...(lines === '' ? [] : extensionBlocks({ name: 'pax', flag: 'x', mode: 0o644, modifiedMs }, lines, 'pax')),
    headerBlock({ ...header, name: fits(name) ? name : 'long', target: fits(target) ? target : 'long' }, 'pax'),
  ];
}

function layerBlocks(header: TarHeader): readonly Uint8Array[] {
  const { name, target } = header;
  // Splits an ASCII name at the first slash after which it fits.
  const [, prefix, rest] = /^(?:([\x00-\x7f]{1,155}?)\/)??([\x00-\x7f]{0,100})$/.exec(name) ?? [];
  if (rest !== undefined && encodeEscaped(target).length <= nameBytesMax)
    return [headerBlock({ ...header, name: rest }, 'layer', prefix)];
  const short = { ...header, name: 'PaxHeader', target: target && 'PaxHeader' };
  const lines = paxLine('path', name) + (target && paxLine('linkpath', target));
  return [...extensionBlocks({ ...short, flag: 'x' }, lines, 'layer'), headerBlock(short, 'layer')];
}

/** A line such as `30 path=…`. The number is the length of the line, including itself. */
function paxLine(key: string, value: string): string {
  const rest = ` ${key}=${value}\n`;
  const { length } = encodeEscaped(rest);
  const digits = String(length + String(length).length).length;
  return `${length + digits}${rest}`;
}

function gnuBlocks(header: TarHeader): readonly Uint8Array[] {
  const longName = (flag: string, text: string): readonly Uint8Array[] =>
    encodeEscaped(text).length <= nameBytesMax
      ? []
      : extensionBlocks({ name: '././@LongLink', flag, mode: 0, modifiedMs: 0 }, `${text}\0`, 'gnu');
  return [...longName('K', header.target), ...longName('L', header.name), headerBlock(header, 'gnu')];
}

function extensionBlocks(
  header: Omit<TarHeader, 'sizeBytes' | 'target'>,
  content: string,
  format: TarFormat,
): readonly Uint8Array[] {
  const data = encodeEscaped(content);
  return [headerBlock({ target: '', ...header, sizeBytes: data.length }, format), data, tarPadding(data.length)];
}

function headerBlock(header: TarHeader, format: TarFormat, prefix = ''): Uint8Array {
  const { name, flag, sizeBytes, mode, modifiedMs, target, owner } = header;
  const block = new Uint8Array(tarBlockBytes);
  const put = (field: Field, text: string): void => {
    const [offset, length] = fields[field];
    // The encoder is slow for short texts, so ASCII is copied.
    if (/[^\x00-\x7f]/.test(text)) block.set(encodeEscaped(text).subarray(0, length), offset);
    else for (let at = 0; at < text.length && at < length; at++) block[offset + at] = text.charCodeAt(at);
  };
  const putNumber = (field: Field, value: number): void => {
    const [, length] = fields[field];
    if (format !== 'layer') put(field, octal(Math.max(0, value), length - 1));
    else if (length === 8) put(field, `${octal(Math.min(value, 0o777777), 6)} `);
    else if (value < 0 || value >= 8 ** 11) writeBase256(fieldBytes(block, field), value);
    else put(field, `${octal(value || 0, 11)} `);
  };
  put('prefix', prefix);
  put('name', name);
  putNumber('mode', mode);
  putNumber('uid', owner?.uid ?? 0);
  putNumber('gid', owner?.gid ?? 0);
  putNumber('size', sizeBytes);
  putNumber('modified', Math.floor(modifiedMs / 1000));
  put('flag', flag);
  put('target', target);
  put('magic', format === 'gnu' ? 'ustar  ' : 'ustar\x0000');
  if (format === 'gnu') for (const field of ['user', 'group'] as const) put(field, owner?.[field] ?? 'root');
  if (format === 'layer') for (const field of ['deviceMajor', 'deviceMinor'] as const) putNumber(field, 0);
  put('checksum', octal(checksumOf(block), 6) + (format === 'layer' ? ' ' : '\0 '));
  return block;
}

const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0');

function fieldBytes(block: Uint8Array, field: Field): Uint8Array {
  const [offset, length] = fields[field];
  return block.subarray(offset, offset + length);
}

/** Reads GNU's form of a number that is negative or too large for octal digits. Undefined for any other form. */
function readBase256(block: Uint8Array, field: Field): number | undefined {
  const first = block[fields[field][0]];
  if (first !== 0x80 && first !== 0xff) return undefined;
  const digits = fieldBytes(block, field).subarray(1);
  return digits.reduce((sum, byte) => sum * 256 + byte, first === 0xff ? -1 : 0);
}

/** The decoder is slow for short texts, so ASCII is copied. */
function readText(block: Uint8Array, field: Field): string {
  const [offset, length] = fields[field];
  let text = '';
  for (let at = offset; at < offset + length; at++) {
    const byte = block[at] ?? 0;
    if (byte === 0) break;
    if (byte > 0x7f) return untilNul(fieldBytes(block, field));
    text += String.fromCharCode(byte);
  }
  return text;
}

function writeBase256(bytes: Uint8Array, value: number): void {
  bytes.set(bytes.map((_, index) => Math.floor(value / 256 ** (bytes.length - 1 - index))));
  bytes[0] = value < 0 ? 0xff : 0x80;
}

/** The sum of a header's bytes. The checksum's own field counts as spaces. */
function checksumOf(block: Uint8Array): number {
  const [offset, length] = fields.checksum;
  let sum = length * 0x20;
  for (let at = 0; at < offset; at++) sum += block[at] as number;
  for (let at = offset + length; at < tarBlockBytes; at++) sum += block[at] as number;
  return sum;
}

function untilNul(bytes: Uint8Array): string {
  const end = bytes.indexOf(0);
  return decodeEscaped(end < 0 ? bytes : bytes.subarray(0, end));
}
